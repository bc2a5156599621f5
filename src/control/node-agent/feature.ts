import type { NodeResource, ServiceResource } from '../../api/index.ts'
import type { Listeners } from '../../core/collections/listeners.ts'
import type { Clock, Informer } from '../../ports/index.ts'
import type { DataPlaneSource } from '../shared/data-plane/index.ts'
import type { NodeProblems, ReportOptions } from './problems.ts'

/** What every feature of the node agent is built from. */
export interface FeatureOptions extends ReportOptions {
  readonly problems: NodeProblems
  readonly dataPlane: DataPlaneSource
  readonly clock: Clock
  readonly lbClass: string
  readonly services: Informer<ServiceResource>
  /** Has only this node. */
  readonly nodes: Informer<NodeResource>
  /** Notified when this node's speaker says that another node has failed, or is back. */
  readonly verdictChanges: Listeners
}
