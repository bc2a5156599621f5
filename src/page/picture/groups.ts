/** Sorts nodes into groups with the same routers. In most clusters these are the racks. */

/** With more groups the picture would be a list, as when each node has a router of its own. */
const MAX_GROUPS = 16

export interface Group<N, R> {
  readonly nodes: readonly N[]
  readonly routers: readonly R[]
}

/** The groups are in the order of their first nodes. Routers without a node are in the last one, which has no nodes. */
export function groupsOf<N extends { readonly id: string }, R extends { readonly nodes: readonly string[] }>(
  nodes: readonly N[],
  routers: readonly R[],
): Group<N, R>[] {
  const selected = routers.map(router => new Set(router.nodes))
  const groups = new Map<string, { nodes: N[]; routers: R[] }>()
  for (const node of nodes) {
    const own = selected.flatMap((names, index) => (names.has(node.id) ? index : []))
    const group = groups.get(own.join()) ?? { nodes: [], routers: own.map(index => routers[index]!) }
    group.nodes.push(node)
    groups.set(own.join(), group)
  }
  if (groups.size > MAX_GROUPS) return [{ nodes, routers }]
  const connected = new Set([...groups.values()].flatMap(group => group.routers))
  const alone = routers.filter(router => !connected.has(router))
  return [...groups.values(), ...(alone.length > 0 ? [{ nodes: [], routers: alone }] : [])]
}
