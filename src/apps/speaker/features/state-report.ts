/** Puts the speaker's state on its ConfigurationState, for `metallbctl get nodes`. */
import { SPEAKER_STATE_ANNOTATION } from '../../../api/index.ts'
import type { SpeakerStateName } from '../../../speaker-api/index.ts'
import type { SpeakerContext, SpeakerFeature } from './feature.ts'

/** The Pod shows the first two, and the third lasts a moment. So no ordinary start or stop costs a request. */
const UNREPORTED: readonly SpeakerStateName[] = ['Starting', 'Stopping', 'Rejoining', 'Active']

export function stateReport({ lifecycle, annotations }: SpeakerContext): SpeakerFeature {
  annotations.set(SPEAKER_STATE_ANNOTATION, undefined) // removes the report of the previous process
  lifecycle.subscribe(['name'], () => {
    const { name } = lifecycle.conduct
    const text = UNREPORTED.includes(name) ? undefined : name
    if (text !== annotations.current()[SPEAKER_STATE_ANNOTATION]) annotations.set(SPEAKER_STATE_ANNOTATION, text)
  })
  return {}
}
