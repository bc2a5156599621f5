/** Finds what is wrong with the values before anything is written. */
import { checkSchema, groupObjects, parseConfig } from '../../api/index.ts'
import { formatProblem, formatWithHint, type Pool, type Problem } from '../../core/config/index.ts'
import { type Address, rangeContains } from '../../core/ip/index.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { recordOf } from '../../core/kubernetes/service-records.ts'
import { isProtected, losersOf, lossRefusal, poolSequence } from '../controller/webhooks/index.ts'
import { type Change, ENTRY_LABEL, isFromValues, isSameObject } from './change.ts'
import { editsOf } from './edits.ts'

export class InvalidValues extends Error {
  constructor(problems: readonly Problem[]) {
    super([...new Set(problems.map(formatWithHint))].join('\n'))
  }
}

/** Each check relies on those before it. @throws InvalidValues */
export function checkValues(change: Change): void {
  for (const check of [schemaProblems, takenNames, configurationProblems, movedAddresses, protectedPools]) {
    const problems = check(change)
    if (problems.length > 0) throw new InvalidValues(problems)
  }
}

function errorIn({ kind, metadata: { namespace, name } }: KubeObject) {
  return { kind: kind!, namespace, name, severity: 'error' as const }
}

/** An unknown field is an error too, as it is for kubectl. */
function schemaProblems({ wanted }: Change): Problem[] {
  return wanted.flatMap(object => checkSchema(object).map(finding => ({ ...finding, ...errorIn(object) })))
}

function takenNames({ wanted, stored }: Change): Problem[] {
  return stored
    .filter(object => !isFromValues(object) && wanted.some(other => isSameObject(object, other)))
    .map(object => ({
      ...errorIn(object),
      path: 'metadata.name',
      message: 'it exists already, and the chart has not made it',
      hint: `choose another name, or hand it over with the label ${ENTRY_LABEL}=${object.metadata.name}`,
    }))
}

/** An error that others' objects had before must not block an upgrade of MetalLB. */
function configurationProblems({ wanted, stored, nodes, parse }: Change): Problem[] {
  const errorsIn = (objects: readonly KubeObject[]) => {
    // The Job may not read the Secrets of peers, so references to them are not checked.
    const { secrets: _, ...snapshot } = groupObjects([...objects, ...nodes])
    const parsed = parseConfig(snapshot, parse)
    return 'problems' in parsed ? parsed.problems.filter(({ severity }) => severity === 'error') : []
  }
  const before = new Set(errorsIn(stored).map(formatProblem))
  const others = stored.filter(object => !isFromValues(object))
  return errorsIn([...others, ...wanted]).filter(problem => !before.has(formatProblem(problem)))
}

/**
 * Pools must not overlap, so one gives an address up before another gets it, and a Service would lose it in between.
 * That does not happen if the first pool is deleted: its Services keep their addresses for a while.
 */
function movedAddresses({ wanted, stored, services }: Change): Problem[] {
  const after = poolsIn(wanted)
  const staying = poolsIn(stored).filter(({ name }) => after.some(pool => pool.name === name))
  return services
    .flatMap(({ ingress }) => ingress.map(({ address }) => address))
    .filter(address => address !== undefined)
    .flatMap((address): Problem[] => {
      const from = poolWith(address, staying)
      const to = poolWith(address, after)
      if (from === undefined || to === undefined || from.name === to.name) return []
      const message = `it takes addresses from the pool ${from.name}, and their Services would lose them`
      const hint = poolSequence(to.name, from.name)
      return [{ ...errorIn({ kind: 'IPAddressPool', metadata: to }), path: 'spec.addresses', message, hint }]
    })
}

/** The webhook would refuse these edits whatever `acceptLoss` says, and by then other objects could be written. */
function protectedPools(change: Change): Problem[] {
  return editsOf(change, []).flatMap(({ before, after }): Problem | [] => {
    if (before?.kind !== 'IPAddressPool' || !isProtected({ before, after })) return []
    const { name } = before.metadata
    const users = change.services.filter(service => service.ingress.length > 0 && recordOf(service, 'pool') === name)
    const losers = losersOf({ before, after }, users, change.namespaces)
    if (losers.length === 0) return []
    return { ...errorIn(before), path: 'metadata.labels', message: lossRefusal({ before, after }, losers) }
  })
}

function poolsIn(objects: readonly KubeObject[]): readonly Pool[] {
  const parsed = parseConfig({ pools: groupObjects(objects).pools })
  return 'config' in parsed ? parsed.config.pools : []
}

function poolWith(address: Address, pools: readonly Pool[]): Pool | undefined {
  return pools.find(({ ranges }) => ranges.some(range => rangeContains(range, address)))
}
