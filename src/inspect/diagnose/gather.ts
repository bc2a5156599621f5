/** Gathers from a running cluster what is needed to explain and diagnose a Service. */
import { type PodResource, pods } from '../../api/index.ts'
import { ANY_ENDPOINT } from '../../control/speaker/probe/index.ts'
import { objectKey } from '../../core/object.ts'
import {
  type Cluster,
  ifReadable,
  type LiveCluster,
  listCluster,
  readHealth,
  type WebhookTest,
} from '../source/index.ts'
import type { Gathered } from './facts.ts'
import { podEndpoints } from './pod-endpoints.ts'
import { probePath } from './probe-path.ts'

export interface ProbeOptions {
  /** A client that cannot connect. */
  readonly client?: string
  /** Speakers may also connect to endpoints that are neither Pods nor nodes. */
  readonly anyEndpoint?: boolean
}

/** `key` is the Service. Without `probe`, speakers send nothing. @throws KubeError, CredentialsError */
export async function gatherAbout(
  live: LiveCluster,
  key: string,
  webhook: WebhookTest,
  probe?: ProbeOptions,
): Promise<Gathered> {
  const listing = listCluster(live.kube, { namespace: live.namespace, own: key.split('/')[0] })
  const [gathered, health] = await Promise.all([
    listing.then(cluster => askAbout(live, cluster, key, probe)),
    readHealth(live, webhook),
  ])
  return { ...gathered, cluster: { ...gathered.cluster, ...health } }
}

/** Adds to the cluster the Pods of the Service, and what the speakers say. @throws KubeError, CredentialsError */
export async function askAbout(
  live: LiveCluster,
  cluster: Cluster,
  key: string,
  probe?: ProbeOptions,
): Promise<Gathered> {
  const { kube, speakers } = live
  const { pods = [], snapshot } = cluster
  const [backends, answers] = await Promise.all([backendsOf(key, cluster, live), speakers.aboutService(key, pods)])
  const gathered = { cluster: { ...cluster, backends }, answers, isLive: true }
  if (probe === undefined) return gathered
  const endpoints = probe.anyEndpoint ? [ANY_ENDPOINT] : await podEndpoints(key, cluster, kube)
  const probes = await probePath(key, probe.client, answers, { speakers, pods, nodes: snapshot.nodes, endpoints })
  return { ...gathered, probes }
}

/** The Pods that the Service selects. Undefined if it has no selector, or if the user may not list them. */
async function backendsOf(
  key: string,
  { services }: Cluster,
  { kube }: LiveCluster,
): Promise<PodResource[] | undefined> {
  const service = services.find(({ metadata }) => objectKey(metadata) === key)
  const labels = Object.entries(service?.spec?.selector ?? {}).map(([name, value]) => `${name}=${value}`)
  if (labels.length === 0) return undefined
  return await ifReadable(kube.list(pods, { namespace: key.split('/')[0], labelSelector: labels.join(',') }))
}
