import { type NodeResource, parseNode } from '../../../api/kubernetes/index.ts'
import { canonicalText } from '../../../core/config/index.ts'
import type { Node } from '../../../core/kubernetes/service.ts'
import type { Change } from '../../../ports/index.ts'
import { rememberDeleted } from '../../shared/config/index.ts'

/** Present Node objects, and the last state of deleted ones. */
export class NodeIndex {
  readonly nodes = new Map<string, Node>()
  deleted: ReadonlyMap<string, Node> = new Map()

  /** Returns whether the parsed Node differs. Most status updates leave it alone. */
  apply(change: Change<NodeResource>): boolean {
    const { kind, object } = change
    const { name } = object.metadata
    const before = this.nodes.get(name)
    this.deleted = rememberDeleted(this.deleted, change, parseNode)
    if (kind === 'deleted') return this.nodes.delete(name)
    if (before !== undefined && kind === 'updated' && textOf(change.before) === textOf(object)) return false
    const node = parseNode(object)
    if (before !== undefined && canonicalText(before) === canonicalText(node)) return false
    this.nodes.set(name, node)
    return true
  }
}

/** Much cheaper than parsing, and the same after a heartbeat: the cache keeps no times. */
const textOf = ({ metadata, spec, status }: NodeResource) => JSON.stringify([metadata.labels, spec, status])
