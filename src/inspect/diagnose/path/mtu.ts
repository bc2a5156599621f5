/** The words for a path that loses large packets. */
import { groupBy } from '../../../core/collections/group-by.ts'
import { MTU_ADVICE } from '../causes/advice.ts'
import type { PathFacts } from '../facts.ts'
import type { Details } from '../finding.ts'
import { interfacesOnLink } from './entry-nodes.ts'
import type { Loss } from './model.ts'

export function aboutSizes({ passes, loses }: Loss, subject: PathFacts): Details {
  const sizes = differingMtus(subject)
  return {
    cause: `${passes ? `those of ${passes} bytes` : 'short ones'} pass, and those of ${loses} bytes do not`,
    fix: sizes === undefined ? MTU_ADVICE : `give the nodes the same MTU: it is ${sizes}`,
  }
}

/** A node with a larger MTU sends packets that the others drop: small requests work, and large answers stop. */
export function differingMtus(subject: PathFacts): string | undefined {
  const known = interfacesOnLink(subject).filter(({ mtu }) => mtu !== undefined)
  const sizes = [...groupBy(known, ({ mtu }) => mtu)].map(
    ([mtu, group]) => `${mtu} on ${group.map(({ name, node }) => `${name} of ${node}`).join(', ')}`,
  )
  return sizes.length < 2 ? undefined : sizes.join('; ')
}
