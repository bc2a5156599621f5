/** The words for a path that loses large packets. */
import { groupBy } from '../../../core/collections/sets.ts'
import { MTU_ADVICE } from '../causes/advice.ts'
import type { Tests } from '../facts.ts'
import type { Details } from '../finding.ts'
import type { Loss } from './model.ts'

export function aboutSizes({ passes, loses }: Loss, subject: Tests): Details {
  const sizes = differingMtus(subject)
  return {
    cause: `${passes ? `those of ${passes} bytes` : 'short ones'} pass, and those of ${loses} bytes do not`,
    fix: sizes === undefined ? MTU_ADVICE : `give the nodes the same MTU: it is ${sizes}`,
  }
}

/** A node with a larger MTU sends packets that the others drop: small requests work, and large answers stop. */
export function differingMtus({ probes }: Tests): string | undefined {
  const onLink = (probes?.answers ?? []).flatMap(({ node, neighbors, interfaces }) => {
    const on = neighbors.find(({ onLink }) => onLink)?.interface
    const mtu = interfaces.find(({ name }) => name === on)?.mtu
    return mtu === undefined ? [] : { mtu, name: `${on} of ${node}` }
  })
  const sizes = [...groupBy(onLink, ({ mtu }) => mtu)].map(
    ([mtu, group]) => `${mtu} on ${group.map(({ name }) => name).join(', ')}`,
  )
  return sizes.length < 2 ? undefined : sizes.join('; ')
}
