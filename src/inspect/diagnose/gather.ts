/** Gathers from a running cluster what is needed to explain and diagnose a Service. */
import { bgpAdvertisements, bgpPeers, l2Advertisements, pods } from '../../api/index.ts'
import { ANY_ENDPOINT } from '../../control/speaker/probe/index.ts'
import { objectKey, type ResourceType } from '../../core/object.ts'
import {
  type Answers,
  type Cluster,
  ifReadable,
  type LiveCluster,
  listCluster,
  misplacedIn,
  readHealth,
  type WebhookTest,
} from '../source/index.ts'
import {
  cluesAboutApiServer,
  cluesAboutBackends,
  cluesAboutCertificates,
  cluesAboutComplaints,
  cluesAboutPods,
} from './clues.ts'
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
  const apiServer = probe && (await cluesAboutApiServer(live))
  const listing = listCluster(live.kube, { namespace: live.namespace, own: key.split('/')[0] })
  const [gathered, health] = await Promise.all([
    listing.then(cluster => askAbout(live, cluster, key, probe)),
    readHealth(live, webhook),
  ])
  return { ...gathered, cluster: { ...gathered.cluster, ...health }, clues: { ...gathered.clues, ...apiServer } }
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
  const [{ backends, clues }, podClues, answers] = await Promise.all([
    backendsOf(key, cluster, live),
    cluesAboutPods(live, cluster),
    speakers.aboutService(key, pods, { generations: true, refresh: probe !== undefined }),
  ])
  const elsewhere = cluster.misplaced === undefined && isUnadvertised(answers) ? await misplaced(live) : {}
  const gathered = {
    cluster: { ...cluster, backends, ...elsewhere },
    clues: {
      ...clues,
      ...podClues,
      ...(await cluesAboutComplaints(live, cluster, key, answers)),
      ...(await cluesAboutCertificates(live, cluster, answers.silent)),
    },
    answers,
    isLive: true,
  }
  if (probe === undefined) return gathered
  const endpoints = probe.anyEndpoint ? [ANY_ENDPOINT] : await podEndpoints(key, cluster, kube)
  const { nodes, peers } = snapshot
  const probes = await probePath(key, probe.client, answers, { speakers, pods, nodes, peers, endpoints })
  return { ...gathered, probes }
}

/** The Pods that the Service selects. Absent if it has no selector, or if the user may not list them. */
async function backendsOf(key: string, { services }: Cluster, live: LiveCluster) {
  const service = services.find(({ metadata }) => objectKey(metadata) === key)
  const labels = Object.entries(service?.spec?.selector ?? {}).map(([name, value]) => `${name}=${value}`)
  if (service === undefined || labels.length === 0) return {}
  const { namespace } = service.metadata
  const backends = await ifReadable(live.kube.list(pods, { namespace, labelSelector: labels.join(',') }))
  return { backends, clues: backends && (await cluesAboutBackends(live, service, backends)) }
}

/** The speakers announce the Service to nobody. */
function isUnadvertised({ views }: Answers): boolean {
  return views.length > 0 && views.every(({ verdict, sessions }) => !verdict?.layer2.announces && sessions.length === 0)
}

/** Advertisements and peers that were created in another namespace. */
async function misplaced({ kube, namespace }: LiveCluster): Promise<Pick<Cluster, 'misplaced'>> {
  const kinds: ResourceType[] = [l2Advertisements, bgpAdvertisements, bgpPeers]
  const lists = await Promise.all(kinds.map(async type => (await ifReadable(kube.list(type))) ?? []))
  return misplacedIn(lists.flat(), namespace)
}
