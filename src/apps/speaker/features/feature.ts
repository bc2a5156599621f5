import type { SyncResult } from '../../../control/shared/sync.ts'
import type { SpeakerOptions } from '../../../control/speaker/announce/index.ts'
import type { Config } from '../../../core/config/index.ts'
import type { SpeakerState } from '../../../speaker-api/index.ts'
import type { Composition } from '../../daemon.ts'
import type { Feature } from '../../feature.ts'
import type { SpeakerParts } from '../parts.ts'

/** What a feature is built from. */
export interface SpeakerContext extends SpeakerParts {
  /** Resolves after the first pass over all Services. */
  readonly loaded: Promise<void>
  /** Decides on all Services again. Must not be called before the tasks start. */
  readonly reprocessAll: () => void
}

export type ApplyConfig = (config: Config) => SyncResult

export interface SpeakerFeature extends Feature<'beforeBgp' | 'beforeAnnouncing' | 'beforeConfig' | 'afterConfig'> {
  /** What the decisions about announcements read from the feature. */
  readonly inputs?: Pick<SpeakerOptions, 'forwarding' | 'leases'>
  /** GET handlers of the metrics server, by path. */
  readonly routes?: Composition['routes']
  /** Fields of the speaker's state, for metallbctl. */
  state?(): Partial<SpeakerState>
  /** Changes the configuration on its way to the announcements. Called once, before the tasks start. */
  filterConfig?(next: ApplyConfig): ApplyConfig
}
