/** Queries the running speakers, with the permissions of the user. */
import {
  CERTIFICATE_ANNOTATION,
  type ConfigurationStateResource,
  configurationStates,
  POD_CERTIFICATE_PREFIX,
  type PodResource,
} from '../../api/index.ts'
import {
  type Clock,
  CONNECTIONS_PATH,
  CONTACT_PATH,
  type KubeApi,
  KubeError,
  type MetricsServer,
  type MetricsServers,
  ReviewForbidden,
} from '../../ports/index.ts'
import { type Contact, PROBE_PATH, STATE_PATH } from '../../speaker-api/index.ts'
import {
  readAddressProbe,
  readCaptureAnswer,
  readClientAnswer,
  readContact,
  readNodeFacts,
  readProbeAnswer,
  readRouterTests,
  readServiceView,
  readSessions,
  readSpeakerState,
  readTraceAnswer,
  ShapeError,
} from '../../speaker-api/read.ts'
import type { Answers, Silent } from './answers.ts'
import type { Cluster } from './cluster.ts'
import { factOf } from './fact.ts'
import { healthPortOf, metricsPortOf, podsOf, speakerNodes } from './pods.ts'

export interface SpeakerClientOptions {
  readonly kube: Pick<KubeApi, 'list'>
  readonly servers: MetricsServers
  readonly clock: Clock
  /** Replaces the `--port` in the arguments of the Pods. */
  readonly port?: number
  /** How much later than the first answer the others may come. Otherwise a dead node delays them all by 10 s. */
  readonly graceMs?: number
  /** These hold the certificates of the Pods. Without them they are listed before each query. */
  readonly published?: Published
}

export interface SpeakerAnswer<T> {
  readonly node: string
  readonly state: T | KubeError
}

/** The query about the path to a Service. Lists of addresses are separated by commas. */
type PathQuery = { readonly service: string; readonly endpoints?: string }

export type PacketQuery = Partial<Record<'via' | 'as' | 'ping' | 'id' | 'first' | 'syns' | 'udpPaths', string>>

/** What only `diagnose` needs. */
export interface StateQuery {
  /** Adds the objects that the speaker's configuration was made from. */
  readonly generations?: boolean
  /** Lets frr-k8s look at its sessions first. */
  readonly refresh?: boolean
}

type CaptureQuery = {
  /** The Service. */
  readonly capture: string
  readonly id: string
  readonly step: 'start' | 'read' | 'stop'
  readonly client?: string
}

/** `trace` is the Service. */
type TraceQuery = { readonly trace: string; readonly id: string }

const KUBE_PROXY_HEALTH_PORT = 10_256

type Pods = readonly PodResource[]

/**
 * Each method queries the running speakers among `pods`, and returns their answers in the order of the nodes' names.
 */
export class SpeakerClient {
  readonly #options: SpeakerClientOptions

  constructor(options: SpeakerClientOptions) {
    this.#options = options
  }

  /** A client that waits only this long for the others once the first has answered. */
  withGrace(graceMs: number): SpeakerClient {
    return new SpeakerClient({ ...this.#options, graceMs })
  }

  /** A client for a few queries in a row, which saves a request to the API server before each of them. */
  withCertificatesOf({ configurationStates: published }: Pick<Cluster, 'configurationStates'>): SpeakerClient {
    return new SpeakerClient({ ...this.#options, published })
  }

  states(pods: Pods, query: StateQuery = {}) {
    return this.#queryJson(pods, withQuery(STATE_PATH, { ...query }), readSpeakerState)
  }

  sessions(pods: Pods) {
    return this.#queryJson(pods, STATE_PATH, readSessions)
  }

  /** What the speakers decide for the Service. */
  async aboutService(service: string, pods: Pods, query: StateQuery = {}): Promise<Answers> {
    const replies = await this.#queryJson(pods, withQuery(STATE_PATH, { service, ...query }), readServiceView)
    return { views: answeredAmong(replies), silent: silentAmong(replies) }
  }

  /** What the kernels of the nodes do with packets of clients. */
  nodeFacts(pods: Pods) {
    return this.#queryJson(pods, PROBE_PATH, readNodeFacts)
  }

  /** Who answers ARP or NDP for an address. */
  probeAddress(pods: Pods, query: { readonly ip: string; readonly interface?: string }) {
    return this.#queryJson(pods, withQuery(PROBE_PATH, query), readAddressProbe)
  }

  probeService(pods: Pods, query: PathQuery & Partial<Record<'client' | 'connect' | 'interfaces', string>>) {
    return this.#queryJson(pods, withQuery(PROBE_PATH, query), readProbeAnswer)
  }

  /** Lets the nodes send the first packet of a client, by the hosts with the addresses `via`. */
  tryAsClient(pods: Pods, query: PathQuery & PacketQuery) {
    return this.#queryJson(pods, withQuery(PROBE_PATH, query), readClientAnswer)
  }

  /** Lets the nodes record where they see test packets. */
  startTrace(pods: Pods, query: TraceQuery) {
    return this.texts(pods, withQuery(PROBE_PATH, { ...query, step: 'start' }))
  }

  stopTrace(pods: Pods, query: TraceQuery) {
    return this.#queryJson(pods, withQuery(PROBE_PATH, { ...query, step: 'stop' }), readTraceAnswer)
  }

  /** What the nodes have seen of the clients of a Service since the step `start`. */
  capture(pods: Pods, query: CaptureQuery) {
    return this.#queryJson(pods, withQuery(PROBE_PATH, query), readCaptureAnswer)
  }

  /** Lets the nodes connect to the routers with which they have no session. */
  testRouters(pods: Pods) {
    return this.#queryJson(pods, withQuery(PROBE_PATH, { routers: true }), readRouterTests)
  }

  /** What keeps one speaker from the API server. Undefined if it does not say. */
  async contact(pod: PodResource): Promise<Contact | undefined> {
    const { name, namespace = '' } = pod.metadata
    const answer = this.#options.servers.getPlain({ namespace, name, port: healthPortOf(pod) }, CONTACT_PATH)
    return await answer.then(text => readContact(JSON.parse(text))).catch(() => undefined)
  }

  /** Queries a node agent for the open connections of its node, by address. Undefined if it does not say. */
  async connections(pod: PodResource): Promise<ReadonlyMap<string, number> | { unknown: string } | undefined> {
    const { name, namespace = '' } = pod.metadata
    const answer = this.#options.servers.getPlain({ namespace, name, port: healthPortOf(pod) }, CONNECTIONS_PATH)
    const counts = await answer.then(text => Object.entries<number>(JSON.parse(text))).catch(() => undefined)
    const unknown = counts?.find(([key]) => key === 'unknown')
    if (unknown !== undefined) return { unknown: String(unknown[1]) }
    return counts?.every(([, count]) => Number.isInteger(count)) ? new Map(counts) : undefined
  }

  /** Speakers have the network of their node, so their Pods also lead to kube-proxy's usual health port. */
  async isProxyHealthy({ metadata: { name, namespace = '' } }: PodResource): Promise<boolean> {
    const answer = this.#options.servers.getPlain({ namespace, name, port: KUBE_PROXY_HEALTH_PORT }, '/healthz')
    return await answer.then(() => true).catch(() => false)
  }

  texts(pods: Pods, path: string) {
    return this.query(pods, path, text => text)
  }

  async query<T>(pods: Pods, path: string, read: (text: string) => T): Promise<SpeakerAnswer<T>[]> {
    const speakers = pods
      .filter(pod => speakerNodes([pod]) !== undefined)
      .sort((a, b) => (a.spec!.nodeName! < b.spec!.nodeName! ? -1 : 1))
    const answers = await this.queryEach(speakers, path, read)
    return answers.map(({ pod, state }) => ({ node: pod.spec!.nodeName!, state }))
  }

  /** Queries all of the Pods, which may also be controllers. @throws KubeError, CredentialsError */
  async queryEach<T>(pods: Pods, path: string, read: (text: string) => T) {
    const { kube, servers, clock, port, graceMs, published } = this.#options
    if (pods[0] === undefined) return []
    const { namespace } = pods[0].metadata
    const states = published ?? (await listPublished(kube, namespace))
    const requests = pods.map(async pod => read(await servers.get(serverOf(pod, states, port), path)))
    const answers = graceMs === undefined ? requests : together(requests, graceMs, clock)
    return Promise.all(pods.map(async (pod, index) => ({ pod, state: await answers[index]!.catch(refusal) })))
  }

  #queryJson<T>(pods: Pods, path: string, read: (answer: unknown) => T) {
    return this.query(pods, path, text => read(JSON.parse(text)))
  }
}

export function answeredAmong<T>(replies: readonly SpeakerAnswer<T>[]): T[] {
  return replies.flatMap(({ state }) => (state instanceof KubeError ? [] : [state]))
}

/** The speakers that did not answer, and why. */
export function silentAmong(replies: readonly SpeakerAnswer<unknown>[]): Silent[] {
  return replies.flatMap(({ node, state }): Silent | [] => {
    if (!(state instanceof KubeError)) return []
    return {
      node,
      error: state.message,
      ...(state.code === 'NETWORK' && { isUnreachable: true }),
      ...(state instanceof ReviewForbidden && { fix: state.fix }),
    }
  })
}

/** Leaves out empty values. */
function withQuery(path: string, query: Readonly<Record<string, string | boolean | undefined>>): string {
  const given = Object.entries(query).flatMap(([name, value]) => (value ? `${name}=${encodeURIComponent(value)}` : []))
  return given.length === 0 ? path : `${path}?${given.join('&')}`
}

/** The same promises, but those that are `graceMs` behind the first answer reject. */
function together<T>(answers: readonly Promise<T>[], graceMs: number, clock: Clock): Promise<T>[] {
  const late = new Promise<never>((_, reject) => {
    const giveUp = () => reject(new KubeError('NETWORK', `no answer within ${graceMs} ms after the first speaker`))
    const wait = async () => {
      await Promise.any(answers)
      const timer = clock.after(graceMs, giveUp)
      await Promise.allSettled(answers)
      timer.cancel()
    }
    wait().catch(() => {}) // every answer has failed
  })
  return answers.map(answer => Promise.race([answer, late]))
}

/** Undefined if the user may not list them, and `missing` if the cluster does not have their CRD. */
type Published = readonly ConfigurationStateResource[] | 'missing' | undefined

/** @throws KubeError if the API server is unreachable */
async function listPublished(kube: SpeakerClientOptions['kube'], namespace: string | undefined): Promise<Published> {
  const fact = await factOf(kube.list(configurationStates, { namespace }))
  if (fact.state === 'unreachable') throw fact.error
  return fact.state === 'missing' ? 'missing' : fact.value
}

function serverOf(pod: PodResource, states: Published, port: number | undefined): MetricsServer {
  const { name, namespace = '' } = pod.metadata
  return {
    namespace,
    name,
    serviceAccount: pod.spec?.serviceAccountName ?? 'default',
    address: pod.status?.podIP,
    port: port ?? metricsPortOf(pod),
    certificate: certificateOf(pod, states),
  }
}

/** From the ConfigurationState that the Pod owns. */
export function certificateOf(pod: PodResource, states: Published): MetricsServer['certificate'] {
  const { uid } = pod.metadata
  const component = podsOf('controller', [pod]).length > 0 ? 'controller' : 'speaker'
  if (states === undefined)
    return { whyUnknown: `the ${component}'s certificate is in its ConfigurationState, which the user may not list` }
  if (states === 'missing')
    return { whyUnknown: `the ${component} cannot publish its certificate without the CRD ConfigurationState` }
  const own = states.find(({ metadata }) => metadata.ownerReferences?.some(owner => owner.uid === uid))
  const { annotations = {} } = own?.metadata ?? {}
  const fingerprint = annotations[POD_CERTIFICATE_PREFIX + uid] ?? annotations[CERTIFICATE_ANNOTATION]
  if (fingerprint !== undefined) return { fingerprint }
  return { whyUnknown: `the ${component} has published no certificate in its ConfigurationState` }
}

function refusal(error: Error): KubeError {
  if (error instanceof KubeError) return error
  const isAnswer = error instanceof ShapeError || error instanceof SyntaxError
  return new KubeError(isAnswer ? 'MALFORMED' : 'NETWORK', messageOf(error))
}

function messageOf(error: Error): string {
  if (error instanceof ShapeError) return `this version cannot read the answer of the speaker: ${error.message}`
  if (error instanceof SyntaxError) return `the answer of the speaker is not JSON: ${error.message}`
  return error.message
}
