/** Compares what a Service would hold with what others already hold on the same address. */
import type { Pool } from '../config/index.ts'
import type { Address } from '../ip/index.ts'
import type { Service } from '../kubernetes/service.ts'
import type { Reason } from '../reasons/reason.ts'
import { AllocationRefusal } from './refusal.ts'
import {
  namespaceReason,
  portClashText,
  portNames,
  portReason,
  shareKeyOf,
  sharesWith,
  sharingReason,
} from './share.ts'
import type { Holding, Use } from './space.ts'
import type { Place } from './table.ts'
import { nameForTenant } from './tenants.ts'
import { quote } from './text.ts'
import { inTurn } from './turns.ts'

export function holdingOf(service: Service): Holding {
  const { key, namespace, created } = service
  return { key, namespace, created, ports: portNames(service), share: shareKeyOf(service) }
}

export function sameHolding(a: Holding, b: Holding): boolean {
  if (a.share.group !== b.share.group) return false
  return a.ports.length === b.ports.length && a.ports.every((port, index) => port === b.ports[index])
}

export function useAt({ state, family, rank }: Place): Use | undefined {
  return state.spaces[family].uses.get(rank)
}

/** The other Services on an address that cannot share it with a Service. */
interface Conflicts {
  /** The Service has to yield to these holders. */
  readonly staying: readonly Holding[]
  /** These holders have to yield to the Service. */
  readonly yielding: readonly Holding[]
}

/**
 * A Service whose own edit causes a conflict yields, so that the others keep their address. After a change of its key,
 * and if no edit is known, the later Service yields: so the first holder can get rid of the others. A Service that does
 * not hold the address yet comes last. `restored` is as in `sharesWith`.
 */
export function conflictsAt(place: Place, holding: Holding, restored: boolean): Conflicts {
  const use = useAt(place)
  const { pool } = place.state
  const inConflict = (a: Holding, b: Holding) => a.key !== b.key && !canShare(pool, a, b, restored)
  const hasConflict = use !== undefined && [...use.holders.values()].some(other => inConflict(other, holding))
  if (!hasConflict) return { staying: [], yielding: [] }
  const holders = inTurn(use, place.family)
  const own = holders.findIndex(({ key }) => key === holding.key)
  const conflicting = holders.filter(other => inConflict(other, holding))
  if (own < 0) return { staying: conflicting, yielding: [] }
  // A holder in conflict with the first one is about to leave, and pushes no other Service out.
  const earlier = holders.slice(0, own).filter(other => !inConflict(other, holders[0]!))
  const later = holders.slice(own + 1)
  const unedited = holders[own]!
  const keepsKey = unedited.share.sharing === holding.share.sharing
  const protectedFromEdit = keepsKey ? later.filter(other => !inConflict(other, unedited)) : []
  const stays = new Set([...earlier, ...protectedFromEdit])
  return {
    staying: conflicting.filter(other => stays.has(other)),
    yielding: later.filter(other => !stays.has(other) && inConflict(other, holding)),
  }
}

function canShare(pool: Pool, a: Holding, b: Holding, restored: boolean): boolean {
  return !keepsApart(pool, a, b) && sharesWith(pool, a.share, b.share, restored) && commonPort(a, b) === undefined
}

function keepsApart({ shareWithinNamespace }: Pool, a: Holding, b: Holding): boolean {
  return shareWithinNamespace === true && a.namespace !== b.namespace
}

function commonPort(a: Holding, b: Holding): string | undefined {
  return a.ports.find(port => b.ports.includes(port))
}

/**
 * The pool's limit to one namespace is reported first, so that the answer does not tell whether a key is right. Ports
 * are last.
 */
export function sharingObjection(
  service: Service,
  holding: Holding,
  place: Place,
  address: Address,
  restored: boolean,
): AllocationRefusal | undefined {
  const { staying } = conflictsAt(place, holding, restored)
  if (staying.length === 0) return undefined
  const { pool } = place.state
  const needs = [{ kind: 'address', ...address } as const]
  const refusal = (reasons: readonly Reason[]) => {
    const names = [...useAt(place)!.holders.keys()].filter(key => key !== service.key).sort()
    const shown = [...new Set(names.map(key => nameForTenant(key, service)))].sort()
    const inUseBy = `can't change sharing key for ${quote(service.key)}, address also in use by`
    return new AllocationRefusal(`${inUseBy} ${names.join(',')}`, reasons, needs, `${inUseBy} ${shown.join(',')}`)
  }
  if (staying.some(other => keepsApart(pool, other, holding))) return refusal([namespaceReason(pool)])
  const others = staying.filter(({ share }) => !sharesWith(pool, share, holding.share, restored))
  if (others.length > 0)
    return refusal(others.map(({ key, share }) => sharingReason(service, holding.share, key, share)))
  const holder = staying[0]!
  const port = commonPort(holding, holder)!
  return new AllocationRefusal(portClashText(port, address), [portReason(service, port, holder.key)], needs)
}
