/**
 * The webhook gets one object at a time, so it refuses a valid change of two that conflict in between. These are the
 * sequences in which it admits them.
 */
import type { Problem } from '../../../core/config/index.ts'
import type { KubeObject } from '../../../core/kubernetes/object.ts'

/** Undefined if the object is not refused for a conflict with others of its kind. */
export function sequenceFor({ kind, metadata }: KubeObject, refusals: readonly Problem[]): string | undefined {
  const { name } = metadata
  const pairs = refusals
    .filter(problem => problem.kind === kind && problem.conflictsWith !== undefined)
    .map(problem => [problem.name, problem.conflictsWith!])
  const others = new Set(pairs.filter(pair => pair.includes(name)).flat())
  others.delete(name)
  if (others.size === 0) return undefined
  const names = [...others].slice(0, MAX_NAMES).join(', ') + (others.size > MAX_NAMES ? ' and the others' : '')
  if (kind === 'IPAddressPool') return poolSequence(name, names)
  return kind === 'BGPAdvertisement' ? advertisementSequence(name, names) : undefined
}

const MAX_NAMES = 20

/** Services keep the addresses of a deleted pool for a while, but lose at once those that a pool gives up. */
export function poolSequence(name: string, others: string): string {
  return (
    `To move addresses from ${others} to ${name} while Services keep them: ` +
    `1. make the advertisements of ${others} select ${name} too; 2. delete ${others}; ` +
    `3. within --pool-return-grace (default 1m) apply ${name}, and after it ${others} without these addresses`
  )
}

/** The webhook admits an undefined community alias, for which speakers keep their last valid configuration. */
function advertisementSequence(name: string, others: string): string {
  return (
    `To change ${others} too without withdrawing a route: ` +
    '1. create a BGPAdvertisement "hold" with ipAddressPools: [no-such-pool] and communities: [no-such-alias], ' +
    `so that running speakers keep their configuration; 2. delete ${others}; ` +
    `3. apply ${name} and ${others} with the new value; 4. delete "hold"`
  )
}
