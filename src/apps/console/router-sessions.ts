/** Asks the speakers for their BGP sessions while a page is open. */
import type { Access } from '../../adapters/kube/index.ts'
import type { PodResource } from '../../api/index.ts'
import type { RouterSessions } from '../../inspect/console/index.ts'
import { readSessions } from '../cli/speaker-answers.ts'
import { askSpeakers, type SpeakerAccess } from '../cli/speakers.ts'

export interface SessionSources {
  readonly pods: () => readonly PodResource[]
  readonly access: Access
  readonly speakers: SpeakerAccess
}

export async function readRouterSessions({ pods, access, speakers }: SessionSources): Promise<RouterSessions[]> {
  const answers = await askSpeakers(pods(), access, speakers, readSessions)
  const at = Date.now()
  return answers.map(({ node, state }) => ({
    node,
    at,
    neighbors: state instanceof Error ? state : state.bgp.neighbors,
  }))
}
