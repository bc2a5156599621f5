/** What is read only to say why something is broken. Each is absent if it was not needed, or may not be read. */
import {
  type DaemonSetResource,
  daemonSets,
  events,
  networkPolicies,
  type PodResource,
  pods,
  type ServiceResource,
} from '../../api/index.ts'
import { excerpt } from '../../core/excerpt.ts'
import { type Labels, selectorMatches } from '../../core/labels.ts'
import type { RefusedCertificate } from '../../speaker-api/index.ts'
import { membersOf, whyIdle } from '../explain/index.ts'
import { type Cluster, factOf, type LiveCluster, podsOf } from '../source/index.ts'
import type { Placement } from './placement.ts'

export interface Clues {
  /** Warning events of MetalLB's Pods and workloads, the newest last. */
  readonly warnings?: readonly { readonly kind: string; readonly name: string; readonly message: string }[]
  /** By Pod of MetalLB that is not ready: the end of the log of the container at fault. */
  readonly logs?: Readonly<Record<string, readonly string[]>>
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

interface Backend {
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
  const [warnings, sets, logs] = await Promise.all([
    tried(kube.list(events, { namespace })),
    speakers.length === 0 ? tried(kube.list(daemonSets, { namespace })) : undefined,
    logsOf(idle, live, cluster),
  ])
  return {
    warnings: warnings
      ?.filter(({ type, involvedObject: { kind = '' } }) => type === 'Warning' && WORKLOADS.includes(kind))
      .sort((a, b) => (a.lastTimestamp ?? '').localeCompare(b.lastTimestamp ?? ''))
      .map(({ involvedObject: { kind = '', name = '' }, message = '' }) => ({ kind, name, message: oneLine(message) })),
    placement: placementIn(sets),
    logs,
  }
}

const WORKLOADS = ['Pod', 'DaemonSet', 'ReplicaSet']
/** Pods that fail together mostly fail alike. */
const MOST_LOGS = 4
const LINES_READ = 100
const LINES_KEPT = 3

function placementIn(sets: readonly DaemonSetResource[] = []): Placement | undefined {
  const found = sets.find(({ spec }) => spec.template.spec.containers.some(({ name }) => name === 'speaker'))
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

async function logOf({ metadata, status }: PodResource, { http, namespace }: Reading): Promise<string[]> {
  const container = status?.containerStatuses?.find(({ ready }) => ready === false)
  if (container === undefined) return []
  const hasCrashed = container.state?.waiting !== undefined && container.restartCount > 0
  const query = `container=${encodeURIComponent(container.name)}&tailLines=${LINES_READ}&previous=${hasCrashed}`
  const path = `/api/v1/namespaces/${namespace}/pods/${metadata.name}/log?${query}`
  const answer = await tried(http.request({ method: 'GET', path, accept: '*/*' }))
  if (answer?.status !== 200) return []
  const lines = answer.text.split('\n').filter(line => line.trim() !== '')
  const errors = lines.flatMap(line => errorIn(line) ?? [])
  return [...new Set(errors.length > 0 ? errors : lines)].slice(-LINES_KEPT).map(oneLine)
}

/** The text of an error in the JSON of MetalLB's logs. */
function errorIn(line: string): string | undefined {
  try {
    const { level, msg, error } = JSON.parse(line) as Record<string, unknown>
    return level === 'error' ? [msg, error].filter(part => typeof part === 'string').join(': ') : undefined
  } catch {
    return undefined
  }
}

/** Without control characters, which a terminal would obey. */
function oneLine(text: string): string {
  return excerpt(text.replace(/\p{Cc}+/gu, ' ').trim())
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
  const backendOf = ({ metadata: { labels = {} }, spec }: PodResource): Backend => ({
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
