/** Asks the speakers for their BGP sessions while a page is open. */

import type { PodResource } from '../../api/index.ts'
import type { RouterSessions } from '../../inspect/console/index.ts'
import type { SpeakerClient } from '../../inspect/source/speakers.ts'

export async function readRouterSessions(
  speakers: SpeakerClient,
  pods: readonly PodResource[],
): Promise<RouterSessions[]> {
  const answers = await speakers.sessions(pods)
  const at = Date.now()
  return answers.map(({ node, state }) => ({
    node,
    at,
    neighbors: state instanceof Error ? state : state.bgp.neighbors,
  }))
}
