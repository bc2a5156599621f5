/** Problems of speakers that do not form one cluster. */
import { checkCluster } from '../diagnose/index.ts'
import { NOT_QUERIED } from '../source/index.ts'
import type { Observed } from './observed.ts'
import { type Found, foundBy } from './problem-row.ts'
import type { ServiceRow } from './services.ts'

/**
 * Different keys fail, because they never heal. The other findings may pass with a rollout. None is laid to a node,
 * since the speaker that misses another may be the healthy one.
 */
export function memberProblems({ cluster, answers = NOT_QUERIED }: Observed): Found[] {
  return checkCluster('announcement', { cluster, answers, isLive: true })
    .filter(({ isEffect }) => !isEffect)
    .flatMap(check => foundBy({ ...check, node: undefined }, 'speakers'))
    .map(found => (found.code === 'memberlistKeysDiffer' ? { ...found, status: 'fail' } : found))
}

/** Compares by address, because Services may share one. */
export function ownerProblems(services: readonly ServiceRow[]): Found[] {
  const owners = new Map<string, string>()
  const contested = new Set<string>()
  for (const { addresses, layer2 } of services)
    for (const address of addresses)
      for (const node of layer2) {
        if ((owners.get(address) ?? node) !== node) contested.add(address)
        owners.set(address, node)
      }
  if (contested.size === 0) return []
  const affected = services.filter(({ addresses }) => addresses.some(address => contested.has(address)))
  return [
    {
      status: 'fail',
      part: 'services',
      code: 'twoOwners',
      summary: 'several nodes announce the same address by layer 2, so connections to it break',
      fix: `metallbctl diagnose service ${affected[0]!.id}`,
      services: affected.map(({ id }) => id),
      nodes: affected.flatMap(({ layer2 }) => layer2).sort(),
    },
  ]
}
