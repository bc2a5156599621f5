/** `metallbctl diagnose node|peer|config`: asks the cluster and the speakers that the question is about. */

import { type Diagnosis, diagnoseConfig, diagnoseNode, diagnosePeer } from '../../../inspect/diagnose/index.ts'
import type { Cluster } from '../../../inspect/explain/index.ts'
import type { SpeakerClient } from '../../../inspect/source/speakers.ts'
import { KubeError } from '../../../ports/index.ts'
import { UsageError } from '../command.ts'
import { Failed } from '../failure.ts'
import { installationIn } from '../installation.ts'
import { openCluster, readPermitted } from '../live.ts'
import { type SpeakerFlags, speakerClient } from '../speakers.ts'

export interface TopicValues extends SpeakerFlags {
  readonly kubeconfig?: string
  readonly context?: string
  readonly namespace?: string
  readonly 'metallb-namespace'?: string
  readonly passive: boolean
}

interface Installation {
  readonly cluster: Cluster
  readonly speakers: SpeakerClient
  readonly values: TopicValues
}

export const TOPICS = {
  node: async (name: string | undefined, values: TopicValues) => aboutNode(named('node', name), await open(values)),
  peer: async (name: string | undefined, values: TopicValues) => aboutPeer(named('peer', name), await open(values)),
  config: async (name: string | undefined, values: TopicValues) => {
    if (name !== undefined) throw new UsageError(`diagnose config ${name}: it takes no name`)
    return aboutConfig(await open(values))
  },
} as const satisfies Record<string, (name: string | undefined, values: TopicValues) => Promise<Diagnosis>>

function named(topic: string, name: string | undefined): string {
  if (name === undefined) throw new UsageError(`which ${topic}?`)
  return name
}

async function open(values: TopicValues): Promise<Installation> {
  const { access, kube } = await openCluster(values)
  const namespace = await installationIn(values['metallb-namespace'] ?? values.namespace, kube)
  return { speakers: speakerClient(access, values), values, cluster: await readPermitted(kube, namespace, namespace) }
}

async function aboutNode(name: string, installation: Installation): Promise<Diagnosis> {
  const { cluster, values } = installation
  const known = (cluster.snapshot.nodes ?? []).map(({ metadata }) => metadata.name)
  if (cluster.snapshot.nodes !== undefined && !known.includes(name))
    throw new Failed(`there is no node ${name}; there are: ${known.join(', ')}`)
  const pods = (cluster.pods ?? []).filter(({ spec }) => spec?.nodeName === name)
  const [state] = await installation.speakers.states(pods)
  const isSilent = state === undefined || state.state instanceof KubeError
  const [facts] = isSilent || values.passive ? [] : await installation.speakers.nodeFacts(pods)
  return diagnoseNode({ name, cluster, ...(state && { state: state.state }), ...(facts && { facts: facts.state }) })
}

async function aboutPeer(name: string, installation: Installation): Promise<Diagnosis> {
  const { cluster } = installation
  const known = (cluster.snapshot.peers ?? []).map(({ metadata }) => metadata.name)
  if (cluster.snapshot.peers !== undefined && !known.includes(name))
    throw new Failed(`there is no BGPPeer ${name}; there are: ${known.join(', ') || 'none'}`)
  const nodes = (await installation.speakers.states(cluster.pods ?? [])).map(({ node, state }) => ({
    node,
    neighbors: state instanceof KubeError ? state : state.bgp.neighbors,
  }))
  return diagnosePeer({ name, cluster, nodes })
}

async function aboutConfig(installation: Installation): Promise<Diagnosis> {
  const { cluster } = installation
  const speakers = (await installation.speakers.states(cluster.pods ?? [])).map(({ node, state }) => ({
    node,
    status: state instanceof KubeError ? state : state.configuration,
  }))
  return diagnoseConfig({ cluster, speakers })
}
