/** What the command does once the images are in place: `helm-change.ts` or `manifest-change.ts`. */
import type { Loss } from '../../control/configure/index.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import type { Finding } from '../finding.ts'
import type { DeployedImages } from '../images.ts'
import type { ValueVersions } from './difference/values.ts'

export type Verb = 'install' | 'upgrade' | 'take over'

export interface Change {
  readonly verb: Verb
  /** Such as `the Helm release metallb`. */
  readonly target: string
  /** It is a switch, or continues one. */
  readonly isPartOfSwitch: boolean
  readonly values: ValueVersions
  readonly objects: readonly KubeObject[]
  /** What happens to pools, advertisements and peers, and which other objects are deleted. */
  readonly edits: readonly string[]
  readonly acceptedLosses: readonly Loss[]
  readonly findings: readonly Finding[]
  /** The commands that undo this run, or the whole switch. */
  readonly undo: readonly string[]
  /** It takes the images, because a build may still give them their tag. */
  actionWith(images: DeployedImages): HelmAction | KubectlAction
}

export interface HelmAction {
  readonly program: 'helm'
  /** Helm's arguments, for the chart in this folder. */
  argsFor(chart: string): string[]
  /** The typed addresses, which the pool must have afterwards. */
  readonly addresses: readonly string[]
}

export interface KubectlAction {
  readonly program: 'kubectl'
  readonly deletions: readonly string[]
  readonly objects: readonly KubeObject[]
}
