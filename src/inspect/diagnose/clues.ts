/** What is read only to say why something is broken. Each is absent if it was not needed, or may not be read. */
import {
  type DaemonSetResource,
  daemonSets,
  deployments,
  events,
  networkPolicies,
  type PodResource,
  pods,
  type ServiceResource,
} from '../../api/index.ts'
import { type Labels, selectorMatches } from '../../core/labels.ts'
import { objectKey } from '../../core/object.ts'
import type { RefusedCertificate } from '../../speaker-api/index.ts'
import { membersOf, whyIdle } from '../explain/index.ts'
import { type Answers, type Cluster, type Component, factOf, type LiveCluster, podsOf } from '../source/index.ts'
import { complaintsOf, logOf, oneLine } from './logs.ts'
import type { Placement } from './placement.ts'

export interface Clues {
  /** Warning events of MetalLB's Pods and workloads, the newest last. */
  readonly warnings?: readonly Warning[]
  /** The controller's Deployment, if it asks for no Pod. */
  readonly scaledToZero?: string
  /** By Pod of MetalLB that is not ready: the end of the log of the container at fault. */
  readonly logs?: Readonly<Record<string, readonly string[]>>
  /** By Pod of MetalLB that is ready, and does not answer or act: its last errors. */
  readonly complaints?: Readonly<Record<string, readonly string[]>>
  /** From the speakers' DaemonSet, if it has no Pod. */
  readonly placement?: Placement
  /** If the Service selects no Pod: the one whose labels come nearest. */
  readonly nearestPod?: { readonly name: string; readonly labels: Labels }
  /** By Pod that the Service selects. */
  readonly backends?: Readonly<Record<string, Backend>>
  /** By node: why its speaker does not accept the API server's certificate. */
  readonly refusedCertificates?: Readonly<Record<string, RefusedCertificate>>
  /** How long the API server took for a request that needs no work, if that was long. */
  readonly slowApiServerMs?: number
}

export interface Warning {
  readonly kind: string
  readonly name: string
  readonly message: string
}

interface Backend {
  /** Its newest warning event. Read only if no Pod of the Service is ready. */
  readonly warning?: Warning
  /** What its containers declare. */
  readonly ports: readonly { readonly name?: string; readonly containerPort?: number }[]
  /** The NetworkPolicies that limit who may connect to it. Absent if they are not known. */
  readonly policies?: readonly string[]
}

type Reading = Pick<LiveCluster, 'kube' | 'http' | 'namespace'>

/** A clue that cannot be read must not end the diagnosis. */
async function tried<T>(request: Promise<T>): Promise<T | undefined> {
  return (await factOf(request)).value
}

/** Reads nothing while the controller and a speaker on every node are ready. */
export async function cluesAboutPods(live: Reading, cluster: Cluster): Promise<Clues> {
  const { kube, namespace } = live
  const [controllers, speakers] = [podsOf('controller', cluster.pods), podsOf('speaker', cluster.pods)]
  const idle = [...controllers, ...speakers].filter(pod => whyIdle(pod) !== undefined)
  const isComplete = controllers.length > 0 && speakers.length >= (cluster.snapshot.nodes?.length ?? 1)
  if (isComplete && idle.length === 0) return {}
  const [warnings, sets, owners, logs] = await Promise.all([
    warningsIn(namespace, live),
    speakers.length === 0 ? tried(kube.list(daemonSets, { namespace })) : undefined,
    controllers.length === 0 ? tried(kube.list(deployments, { namespace })) : undefined,
    logsOf(idle, live, cluster),
  ])
  const scaledToZero = owners?.find(({ spec }) => spec?.replicas === 0 && runs('controller', spec))?.metadata.name
  return { warnings, placement: placementIn(sets), ...(scaledToZero && { scaledToZero }), logs }
}

async function warningsIn(namespace: string | undefined, { kube }: Pick<LiveCluster, 'kube'>) {
  return (await tried(kube.list(events, { namespace })))
    ?.filter(({ type, involvedObject: { kind = '' } }) => type === 'Warning' && WORKLOADS.includes(kind))
    .sort((a, b) => (a.lastTimestamp ?? '').localeCompare(b.lastTimestamp ?? ''))
    .map(
      ({ involvedObject: { kind = '', name = '' }, message = '' }): Warning => ({
        kind,
        name,
        message: oneLine(message),
      }),
    )
}

function runs(container: string, { template }: Pick<DaemonSetResource['spec'], 'template'>): boolean {
  return template.spec.containers.some(({ name }) => name === container)
}

const WORKLOADS = ['Pod', 'DaemonSet', 'ReplicaSet']
/** Pods that fail together mostly fail alike. */
const MOST_LOGS = 4

function placementIn(sets: readonly DaemonSetResource[] = []): Placement | undefined {
  const found = sets.find(({ spec }) => runs('speaker', spec))
  if (found === undefined) return undefined
  const { nodeSelector, tolerations, affinity } = found.spec.template.spec
  return { nodeSelector, tolerations, affinity }
}

/** The kubelet of a node that is down would keep the request waiting. */
async function logsOf(idle: readonly PodResource[], live: Reading, cluster: Cluster): Promise<Clues['logs']> {
  const { absent } = membersOf(cluster)
  const readable = idle.filter(({ spec }) => absent.get(spec?.nodeName ?? '')?.code !== 'nodeNotReady')
  const read = async (pod: PodResource) => [pod.metadata.name, await logOf(pod, live)] as const
  return Object.fromEntries(await Promise.all(readable.slice(0, MOST_LOGS).map(read)))
}

/** Asks the speakers that gave no answer, unless their node is down. */
export async function cluesAboutCertificates(
  { speakers }: Pick<LiveCluster, 'speakers'>,
  cluster: Cluster,
  silent: readonly { readonly node: string }[],
): Promise<Clues> {
  const { absent } = membersOf(cluster)
  const nodes = silent.map(({ node }) => node).filter(node => absent.get(node)?.code !== 'nodeNotReady')
  const asked = podsOf('speaker', cluster.pods).filter(({ spec }) => nodes.includes(spec?.nodeName ?? ''))
  const found = await Promise.all(
    asked.map(async pod => {
      const refused = (await speakers.contact(pod))?.refusedCertificate
      return refused === undefined ? [] : [[pod.spec!.nodeName!, refused] as const]
    }),
  )
  return found.flat().length === 0 ? {} : { refusedCertificates: Object.fromEntries(found.flat()) }
}

/** Reads the logs of the controllers if the Service waits for an address, and those of speakers that do not answer. */
export async function cluesAboutComplaints(
  live: Reading,
  cluster: Cluster,
  key: string,
  { silent }: Answers,
): Promise<Clues> {
  const { spec, status } = cluster.services.find(({ metadata }) => objectKey(metadata) === key) ?? {}
  const isWaiting = spec?.type === 'LoadBalancer' && !status?.loadBalancer?.ingress?.length
  const { absent } = membersOf(cluster)
  const read = (component: Component, isMeant: (node: string) => boolean) =>
    podsOf(component, cluster.pods)
      .filter(pod => whyIdle(pod) === undefined && isMeant(pod.spec?.nodeName ?? ''))
      .slice(0, MOST_LOGS)
      .map(async pod => [pod.metadata.name, await complaintsOf(pod, component, key, live)] as const)
  const found = await Promise.all([
    ...read('controller', node => isWaiting && absent.get(node)?.code !== 'nodeNotReady'),
    ...read('speaker', node => !absent.has(node) && silent.some(one => one.node === node)),
  ])
  const complaints = found.filter(([, lines]) => lines.length > 0)
  return complaints.length === 0 ? {} : { complaints: Object.fromEntries(complaints) }
}

/** `selected`: the Pods that the Service selects. */
export async function cluesAboutBackends(
  { kube }: Pick<LiveCluster, 'kube'>,
  { metadata: { namespace }, spec }: ServiceResource,
  selected: readonly PodResource[],
): Promise<Clues> {
  if (selected.length === 0)
    return { nearestPod: nearestTo(spec?.selector ?? {}, (await tried(kube.list(pods, { namespace }))) ?? []) }
  const policies = (await tried(kube.list(networkPolicies, { namespace })))?.filter(
    // Without policyTypes a policy limits ingress.
    ({ spec }) => spec?.policyTypes?.includes('Ingress') ?? true,
  )
  const warnings = selected.every(whyIdle) ? await warningsIn(namespace, { kube }) : undefined
  const backendOf = ({ metadata: { name: pod, labels = {} }, spec }: PodResource): Backend => ({
    ...(warnings && { warning: warnings.findLast(({ kind, name }) => kind === 'Pod' && name === pod) }),
    ports: (spec?.containers ?? []).flatMap(({ ports = [] }) =>
      ports.map(({ name, containerPort }) => ({ name, containerPort })),
    ),
    policies: policies
      ?.filter(policy => selectorMatches(policy.spec?.podSelector ?? {}, labels))
      .map(({ metadata }) => metadata.name),
  })
  return { backends: Object.fromEntries(selected.map(pod => [pod.metadata.name, backendOf(pod)])) }
}

/** A label of the right name counts, and more so the more letters its value has in common with the wanted one. */
function nearestTo(selector: Labels, all: readonly PodResource[]): Clues['nearestPod'] {
  const likeness = (wanted: string, value: string) =>
    [...wanted].filter(letter => value.includes(letter)).length / Math.max(wanted.length, value.length, 1)
  const scoreOf = (labels: Labels) =>
    Object.entries(selector).reduce((sum, [key, wanted]) => {
      if (Object.hasOwn(labels, key)) return sum + 1 + likeness(wanted, labels[key]!)
      return sum + Number(Object.values(labels).includes(wanted))
    }, 0)
  const [nearest] = all
    .map(({ metadata: { name, labels = {} } }) => ({ name, labels, score: scoreOf(labels) }))
    .sort((a, b) => b.score - a.score)
  return nearest?.score ? { name: nearest.name, labels: nearest.labels } : undefined
}

/** Controllers renew their Leases every 2 s, and give up after a few late answers. */
const SLOW_MS = 1000

/** The first request also pays for the handshake and for a credential plugin, so a slow one is repeated. */
export async function cluesAboutApiServer({ http, clock }: Pick<LiveCluster, 'http' | 'clock'>): Promise<Clues> {
  const measure = async () => {
    const start = clock.monotonic()
    const answer = await tried(http.request({ method: 'GET', path: '/version' }))
    return answer === undefined ? 0 : clock.monotonic() - start
  }
  if ((await measure()) < SLOW_MS) return {}
  const ms = await measure()
  return ms < SLOW_MS ? {} : { slowApiServerMs: Math.round(ms) }
}
