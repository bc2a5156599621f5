/** Problems of speakers that do not form one cluster. */
import { differingKeys } from '../diagnose/index.ts'
import type { Observed } from './observed.ts'
import type { Found } from './problem-row.ts'
import type { ServiceRow } from './services.ts'

export function keyProblems({ cluster, answers }: Observed): Found[] {
  const finding = differingKeys(answers?.views ?? [], cluster)
  if (finding === undefined) return []
  const { summary, fix } = finding
  return [{ status: 'fail', part: 'speakers', code: 'memberlistKeysDiffer', summary, fix }]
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
