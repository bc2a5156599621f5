import type { L2Advertisement } from '../config/index.ts'
import type { Address } from '../ip/index.ts'
import { formatAddress } from '../ip/index.ts'
import type { Reason } from '../reasons/reason.ts'
import type { AnnouncedAs } from './diff.ts'

export interface LocalInterface {
  readonly name: string
  /** Whether it can carry packets now. */
  readonly usable: boolean
  /** The bridge or bond that has it as a port, and gets its packets. */
  readonly portOf?: string
}

/**
 * How each address is announced on this node. If none of the selected interfaces can be used, it is not announced, and
 * `failure` says why. Another node takes over if all speakers publish their interfaces.
 */
export function announceOn(
  addresses: readonly Address[],
  selected: ReadonlySet<string> | 'all',
  local: readonly LocalInterface[],
  node: string,
): AnnouncedAs[] {
  const problem = selected === 'all' ? undefined : whyUnusable(selected, local)
  return addresses.map(address => {
    if (problem === undefined) return { address, interfaces: selected }
    const text = `the interfaces specified by LB IP "${formatAddress(address)}" ${problem} in assigned node "${node}"`
    const failure: Reason = { code: 'announceFailed', message: `${text} with protocol "layer2"`, cause: problem }
    return { address, interfaces: selected, failure, localInterfaces: local.map(({ name }) => name).sort() }
  })
}

function whyUnusable(selected: ReadonlySet<string>, local: readonly LocalInterface[]): string | undefined {
  const present = local.filter(({ name }) => selected.has(name))
  if (present.length === 0) return "doesn't exist" // upstream's event text
  if (present.some(({ usable }) => usable)) return undefined
  const { portOf } = present[0]!
  if (portOf !== undefined) return `cannot be used (it is a port of ${portOf})`
  return 'cannot be used (down, without carrier, or its switch port does not forward yet)'
}

/** The selected interfaces that exist on this node, sorted. */
export function presentInterfaces(selected: ReadonlySet<string>, local: readonly LocalInterface[]): string[] {
  return local
    .map(({ name }) => name)
    .filter(name => selected.has(name))
    .sort()
}

/** Names that any advertisement selects, ascending. Speakers publish the state of these. */
export function namedInterfaces(ads: readonly L2Advertisement[]): string[] {
  return [...new Set(ads.flatMap(({ interfaces }) => (interfaces === 'all' ? [] : [...interfaces])))].sort()
}
