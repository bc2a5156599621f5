/** Reads a heap snapshot of V8. Taking one collects all garbage first. */
import { readFileSync } from 'node:fs'

/** `nodes` and `edges` are tables, row after row. The edges are in the order of the nodes that they leave. */
interface Snapshot {
  readonly snapshot: {
    readonly meta: {
      readonly node_fields: string[]
      readonly node_types: [string[]]
      readonly edge_fields: string[]
      readonly edge_types: [string[]]
    }
  }
  readonly nodes: number[]
  readonly edges: number[]
  readonly strings: string[]
}

/**
 * The bytes that the program can reach, without those that only objects of the given classes hold. Compiled code is
 * left out too: V8 adds to it for as long as functions get hot.
 */
export function reachableBytes(file: string, ignoredClasses: readonly string[]): number {
  const { snapshot, nodes, edges, strings }: Snapshot = JSON.parse(readFileSync(file, 'utf8'))
  const {
    node_fields: nodeFields,
    node_types: nodeTypes,
    edge_fields: edgeFields,
    edge_types: edgeTypes,
  } = snapshot.meta
  const ofNode = (node: number, field: string) => nodes[node + nodeFields.indexOf(field)]!
  const ofEdge = (edge: number, field: string) => edges[edge + edgeFields.indexOf(field)]!

  const firstEdges = new Map<number, number>()
  for (let node = 0, edge = 0; node < nodes.length; node += nodeFields.length) {
    firstEdges.set(node, edge)
    edge += ofNode(node, 'edge_count') * edgeFields.length
  }

  let bytes = 0
  const reached = new Set([0])
  for (const node of reached) {
    const type = nodeTypes[0][ofNode(node, 'type')]
    const name = strings[ofNode(node, 'name')]!
    if (type === 'code' || (type === 'object' && ignoredClasses.includes(name))) continue
    // V8's table of strings keeps none alive, but a snapshot does not mark its edges as weak.
    if (type === 'synthetic' && name === '(Internalized strings)') continue
    bytes += ofNode(node, 'self_size')
    for (let index = 0; index < ofNode(node, 'edge_count'); index++) {
      const edge = firstEdges.get(node)! + index * edgeFields.length
      if (edgeTypes[0][ofEdge(edge, 'type')] !== 'weak') reached.add(ofEdge(edge, 'to_node'))
    }
  }
  return bytes
}
