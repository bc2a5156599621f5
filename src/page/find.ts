/** What the search field finds. */
import type { Model } from '../inspect/console/index.ts'

export interface Found {
  readonly kind: 'services' | 'nodes' | 'pools' | 'bgp'
  readonly name: string
  /** What it is. */
  readonly title: string
  readonly addresses: readonly string[]
}

type Searched = {
  readonly services: readonly Pick<Model['services'][number], 'id' | 'addresses'>[]
  readonly pools: readonly Pick<Model['pools'][number], 'id' | 'entries'>[]
  readonly nodes: readonly Pick<Model['nodes'][number], 'id' | 'address'>[]
  readonly routers: readonly Pick<Model['routers'][number], 'id' | 'address'>[]
}

/** Whole names and addresses come first, then those that begin with the text, then those that contain it. */
export function find({ services, nodes, pools, routers }: Searched, typed: string): Found[] {
  const text = typed.trim().toLowerCase()
  if (text === '') return []
  // Services are last: there may be thousands, which would hide the others.
  const all = [
    ...pools.map(({ id, entries }): Found => ({ kind: 'pools', title: 'Pool', name: id, addresses: entries })),
    ...routers.map(({ id, address }): Found => ({ kind: 'bgp', title: 'Router', name: id, addresses: [address] })),
    ...nodes.map(({ id, address }): Found => ({ kind: 'nodes', title: 'Node', name: id, addresses: [address] })),
    ...services.map(({ id, addresses }): Found => ({ kind: 'services', title: 'Service', name: id, addresses })),
  ]
  const [whole, beginning, containing]: [Found[], Found[], Found[]] = [[], [], []]
  for (const one of all) {
    const words = [one.name, one.name.slice(one.name.indexOf('/') + 1), ...one.addresses]
    if (words.includes(text)) whole.push(one)
    else if (words.some(word => word.startsWith(text))) beginning.push(one)
    else if (words.some(word => word.includes(text))) containing.push(one)
  }
  return [...whole, ...beginning, ...containing]
}
