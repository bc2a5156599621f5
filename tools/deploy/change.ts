/** What the command does once the images are in place: `helm-change.ts` or `manifest-change.ts`. */
import type { Loss } from '../../src/control/configure/index.ts'
import type { KubeObject } from '../../src/core/kubernetes/object.ts'
import type { Finding } from './checks.ts'
import type { Cluster, ClusterState } from './cluster.ts'
import type { DeployedImages } from './images.ts'
import type { Options } from './options.ts'
import type { Running } from './running.ts'

export interface Situation {
  readonly cluster: Cluster
  readonly state: ClusterState
  readonly running: Running | undefined
  readonly options: Options
}

export interface Change {
  readonly verb: 'install' | 'upgrade' | 'take over'
  /** Such as `the Helm release metallb`. */
  readonly target: string
  /** Those of this command's last run. */
  readonly installedImages: DeployedImages | undefined
  readonly objects: readonly KubeObject[]
  /** What happens to pools, advertisements and peers, and which other objects are deleted. */
  readonly edits: readonly string[]
  readonly acceptedLosses: readonly Loss[]
  readonly findings: readonly Finding[]
  /** The commands that undo a switch. Empty in other runs. */
  readonly undo: readonly string[]
  /** The arguments of the run that turns high availability on. Empty unless this is a switch without it. */
  readonly highAvailabilityArgs: readonly string[]
  /** The command for the user to read. */
  commandLine?(images: DeployedImages): string
  /** Returns notes for the user. */
  apply(images: DeployedImages): Promise<string>
}
