/** Reads what `drain`, `undrain` and `move` need. The number of requests does not depend on the number of Services. */

import type { Access, KubeClient } from '../../../adapters/kube/index.ts'
import type { Facts } from '../../../inspect/maintenance/index.ts'
import { silentAmong } from '../../../inspect/source/speakers.ts'
import { KubeError } from '../../../ports/index.ts'
import { readPermitted } from '../live.ts'
import { type SpeakerFlags, speakerClient } from '../speakers.ts'

/** So that a node that is down does not delay every round by 10 s. */
const GRACE_MS = 2000

/** Without them speakers cannot be asked, and ServiceL2Status objects are used instead. */
const FOR_ASKING = ['pods', 'configurationstates']
const STATUSES = 'servicel2statuses'

export interface Installation {
  readonly access: Access
  readonly kube: KubeClient
  /** The namespace of MetalLB. */
  readonly namespace: string
}

/** @throws KubeError, CredentialsError */
export async function readFacts({ access, kube, namespace }: Installation, trust: SpeakerFlags): Promise<Facts> {
  const cluster = await readPermitted(kube, namespace, namespace)
  const { pods = [], unread = [] } = cluster
  const client = speakerClient(access, { ...trust, graceMs: GRACE_MS })
  const [states, metrics] = await Promise.all([client.states(pods), client.ask(pods, '/metrics', layer2ServicesIn)])
  const announced = new Map(metrics.flatMap(({ node, state }) => (state instanceof KubeError ? [] : [[node, state]])))
  const optional = announced.size > 0 ? [...FOR_ASKING, STATUSES] : FOR_ASKING
  const needed = unread.filter(kind => !optional.includes(kind))
  if (needed.length > 0) throw new KubeError('FORBIDDEN', `the user needs the right to list ${needed.join(', ')}`)
  const speakers = states.flatMap(({ node, state }) => {
    if (state instanceof KubeError) return []
    return { node, speaker: state.speaker, neighbors: state.bgp.neighbors, layer2: announced.get(node) }
  })
  return { cluster, speakers, silent: silentAmong(states) }
}

/** The keys of the Services that a speaker announces by layer 2, from its metrics. */
export function layer2ServicesIn(metrics: string): Set<string> {
  const series = metrics.match(/^metallb_speaker_announced\{.*\} 1$/gm) ?? []
  const layer2 = series.filter(line => /[{,]protocol="layer2"/.test(line))
  return new Set(layer2.flatMap(line => /[{,]service="([^"]*)"/.exec(line)?.[1] ?? []))
}
