/** One trace on the probing nodes, and the test packets that they send during it. */
import { type PodResource, parseEndpoints } from '../../../api/index.ts'
import { KubeError } from '../../../ports/index.ts'
import {
  type ClientAnswer,
  IDS_OF_A_NODE,
  IDS_OF_SERIES,
  LAST_FIRST_ID,
  type TraceAnswer,
} from '../../../speaker-api/index.ts'
import {
  answeredAmong,
  type PacketQuery,
  podsOf,
  type Silent,
  type SpeakerAnswer,
  type SpeakerClient,
  silentAmong,
} from '../../source/index.ts'
import { announcingNodes, type PathFacts, slicesOf } from '../facts.ts'
import { follow, type Sent, type Traced } from '../path/follow.ts'
import { MAX_PROBERS, nodeWith } from './probers.ts'

export interface PathTests {
  readonly speakers: SpeakerClient
  /** The speakers that may test. */
  readonly pods: readonly PodResource[]
  /** The endpoints that speakers may connect to, besides those on nodes and in their Pod ranges. */
  readonly endpoints: readonly string[]
  /** Tells these traces from those of other users. */
  readonly id: number
  readonly onStep?: (what: string) => void
}

export class Round {
  readonly subject: PathFacts
  readonly speakers: SpeakerClient
  readonly request: { readonly service: string; readonly endpoints: string }
  /** Requests that were refused or late. What they would have tested is not known. */
  readonly unfinished: Silent[] = []
  /** Packets in another host's name need a further permission. */
  spoofingRefused: string | undefined
  readonly #pods: readonly PodResource[]
  readonly #id: number
  #nodes: readonly string[] = []
  #tracers: readonly string[] = []

  /**
   * Each `index` has other packet numbers, because replies of an earlier round may still be repeated. `earlier` are the
   * speakers that failed in those rounds: one that timed out would do so again at every request.
   */
  constructor(
    subject: PathFacts,
    { speakers, pods, endpoints, id }: PathTests,
    index: number,
    earlier: readonly Silent[] = [],
  ) {
    this.subject = subject
    this.speakers = speakers
    this.request = { service: subject.key, endpoints: endpoints.join(',') }
    this.#pods = podsOf('speaker', pods).filter(
      ({ spec }) => !earlier.some(({ node, isUnreachable }) => isUnreachable && node === spec?.nodeName),
    )
    this.#id = id + index * MAX_PROBERS * IDS_OF_A_NODE
  }

  podsOn(nodes: readonly string[]): PodResource[] {
    return this.#pods.filter(({ spec }) => nodes.includes(spec?.nodeName ?? ''))
  }

  /** Returns the nodes that trace. Without the others, a loss is only located less exactly. */
  async start(nodes: readonly string[]): Promise<readonly string[]> {
    const isNeeded = announcingNodes(this.subject).length + this.subject.answers.silent.length > 0
    const replies = await this.speakers.startTrace(this.podsOn(isNeeded ? nodes : []), this.#trace)
    this.#note(
      replies.filter(({ state }) => state instanceof KubeError && (state.code === 'NETWORK' || state.status === 429)),
    )
    this.#nodes = nodes
    this.#tracers = replies.flatMap(({ node, state }) => (state instanceof Error ? [] : node))
    return this.#tracers
  }

  /** Pings have the last of the node's numbers. */
  async send(node: string, packets: PacketQuery): Promise<Partial<ClientAnswer>> {
    if (!packets.via && !packets.as && !packets.ping) return {}
    const base = 1 + (this.#id % (LAST_FIRST_ID - MAX_PROBERS * IDS_OF_A_NODE))
    const first = `${base + this.#nodes.indexOf(node) * IDS_OF_A_NODE + (packets.ping ? IDS_OF_SERIES : 0)}`
    const replies = await this.speakers.tryAsClient(this.podsOn([node]), {
      ...this.request,
      ...packets,
      id: this.#trace.id,
      first,
    })
    const state = replies[0]?.state
    if (packets.as && state instanceof KubeError && state.code === 'FORBIDDEN') this.spoofingRefused = state.message
    else this.#note(replies)
    return answeredAmong(replies)[0] ?? {}
  }

  async stop(): Promise<TraceAnswer[]> {
    const replies = await this.speakers.stopTrace(this.podsOn(this.#tracers), this.#trace)
    const traces = answeredAmong(replies)
    this.#note(replies)
    this.unfinished.push(
      ...traces.filter(one => one.isIncomplete).map(({ node }) => ({ node, error: 'its trace has missed packets' })),
    )
    return traces
  }

  follow(series: readonly Sent[], traces: readonly TraceAnswer[]): Traced[] {
    const hostOf = (address: string) => nodeWith(address, this.subject.cluster.snapshot.nodes)
    const endpoints = slicesOf(this.subject).flatMap(slice =>
      parseEndpoints(slice)
        .filter(({ canServe }) => canServe)
        .flatMap(({ addresses: [address = ''], nodeName }) => {
          const place = { address, node: hostOf(address) ?? nodeName, isOnHost: hostOf(address) !== undefined }
          return (slice.ports ?? []).flatMap(({ port }) => (port === undefined ? [] : { ...place, port }))
        }),
    )
    return follow(series, traces, { endpoints, announcing: announcingNodes(this.subject), nodeWith: hostOf })
  }

  get #trace() {
    return { trace: this.subject.key, id: `${this.#id}` }
  }

  #note(replies: readonly SpeakerAnswer<unknown>[]): void {
    this.unfinished.push(...silentAmong(replies))
  }
}
