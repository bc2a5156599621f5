/** What is different after the run. */
import type { KubeObject } from '../../../core/kubernetes/object.ts'
import type { DeployedImages } from '../../images.ts'
import type { Change } from '../change.ts'
import type { Observation } from '../observation.ts'
import { type ObjectChanges, objectChanges } from './objects.ts'
import { type ValueChange, valueChanges } from './values.ts'
import { runningImages, runningVersion } from './version.ts'

export interface Difference extends ObjectChanges {
  /** Undefined if no MetalLB runs. */
  readonly former: { readonly version: string; readonly images: DeployedImages } | undefined
  readonly values: readonly ValueChange[]
  /** Helm's last run has failed, perhaps only in its Job. */
  readonly followsFailure: boolean
  /** The objects as they are now. */
  readonly live: readonly KubeObject[]
}

export function differenceOf({ situation: { running, release }, trial }: Observation, change: Change): Difference {
  return {
    ...objectChanges(trial),
    former: running && { version: runningVersion(running), images: runningImages(running) },
    values: change.verb === 'install' ? [] : valueChanges(change.values),
    followsFailure: release?.hasFailed ?? false,
    live: trial.live,
  }
}

export function isEmpty(difference: Difference): boolean {
  const { values, created, restarted, unfinished, updated, deleted, followsFailure } = difference
  return !followsFailure && [values, created, restarted, unfinished, updated, deleted].flat().length === 0
}
