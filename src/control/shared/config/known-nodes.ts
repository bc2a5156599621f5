import type { NodeResource } from '../../../api/index.ts'
import type { Change, Informer } from '../../../ports/index.ts'

/** How many deleted Nodes are remembered. A cluster hardly loses more while their speakers still run. */
const MAX_DELETED_NODES = 1000

/** What is remembered of deleted Nodes after this change, by name. The given map is not modified. */
export function rememberDeleted<T>(
  deleted: ReadonlyMap<string, T>,
  { kind, object }: Change<NodeResource>,
  parse: (node: NodeResource) => T,
): ReadonlyMap<string, T> {
  const { name } = object.metadata
  if (kind !== 'deleted' && !deleted.has(name)) return deleted
  const entries = [...deleted].filter(([other]) => other !== name)
  if (kind === 'deleted') entries.push([name, parse(object)])
  return new Map(entries.slice(-MAX_DELETED_NODES))
}

/**
 * Nodes, including deleted ones. A Node object may be deleted while the machine and its speaker still run. Selectors
 * then use its last labels, and the election prefers other nodes.
 */
export class KnownNodes {
  readonly #nodes: Informer<NodeResource>
  #deleted: ReadonlyMap<string, NodeResource> = new Map()

  constructor(nodes: Informer<NodeResource>) {
    this.#nodes = nodes
  }

  /** Starts to remember deleted Nodes. Returns a function that stops it. */
  follow(): () => void {
    return this.#nodes.subscribe(change => {
      this.#deleted = rememberDeleted(this.#deleted, change, node => node)
    })
  }

  list(): NodeResource[] {
    return [...this.#nodes.list(), ...this.#deleted.values()]
  }
}
