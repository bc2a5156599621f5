/** Follows each test packet from node to node: where was it seen last, and where should it have been seen next? */
import { groupBy } from '../../../core/collections/group-by.ts'
import type { Rejection } from '../../../ports/index.ts'
import type { NextHop, PacketObservation, Series, TraceAnswer } from '../../../speaker-api/index.ts'
import type { Ending, Hop } from './model.ts'

export interface Endpoint {
  readonly address: string
  readonly port: number
  readonly node?: string
  /** The endpoint has the address of its node, so its packets pass no interface there. */
  readonly isOnHost: boolean
}

/** A series of test packets, and who has sent it. */
export interface Sent extends Series {
  readonly from: string
  /** The node that should forward the packets to the endpoints, or the name of a BGP peer. */
  readonly through: string
  /**
   * `node` and `router`: the packets went over the link to that host. The other kinds began within the node, with the
   * source address of `--client`, of the default gateway, or for comparison of another node.
   */
  readonly kind: 'node' | 'router' | 'client' | 'gateway' | 'comparison'
}

export interface Traced extends Omit<Sent, 'firstId'> {
  readonly fates: readonly Ending[]
}

export interface Context {
  readonly endpoints: readonly Endpoint[]
  readonly nodeWith: (address: string) => string | undefined
  readonly announcing: readonly string[]
}

type Seen = PacketObservation & { readonly node: string }
type OneEnding = Omit<Ending, 'count'>

export function follow(all: readonly Sent[], traces: readonly TraceAnswer[], context: Context): Traced[] {
  const sightings = traces.flatMap(({ node, sightings }) => sightings.map(seen => ({ ...seen, node })))
  const byId = groupBy(sightings, ({ id }) => id)
  const complete = traces.filter(trace => !trace.isBypassed && !trace.isIncomplete)
  const reliable = new Map(complete.map(trace => [trace.node, trace]))
  const packetsOf = ({ firstId, count }: Sent) => Array.from({ length: count }, (_, at) => byId.get(firstId + at) ?? [])
  const isTranslated = (sent: Sent) =>
    packetsOf(sent)
      .flat()
      .some(({ kind, destination }) => kind === 'request' && destination !== sent.address)
  const translating = all.filter(isTranslated)
  // Without the sender's trace, a reply may have come unseen.
  const watched = all.filter(({ from }) => traces.some(({ node, isIncomplete }) => node === from && !isIncomplete))
  return watched.map(sent => {
    const { firstId: _, ...series } = sent
    // Stray packets of connections that have ended also let a kernel ask who has the Service's address.
    const isStray = ({ obstacle }: Seen) =>
      obstacle?.to === sent.address && translating.some(other => entersAlike(other, sent))
    const fates = packetsOf(sent)
      .filter(raw => raw.length > 0)
      .map(raw => {
        const seen = raw.map(sighting => (isStray(sighting) ? { ...sighting, obstacle: undefined } : sighting))
        const packet = new Packet(sent, seen, reliable, context)
        return sent.kind === 'router' ? packet.endingAtRouter() : packet.ending()
      })
    const alike = [...groupBy(fates, ending => JSON.stringify(ending)).values()]
    return { ...series, fates: alike.map(same => ({ count: same.length, ...same[0] })) }
  })
}

/** A firewall rule may match an interface, which packets that begin within the node do not pass. */
function entersAlike(sent: Sent, other: Sent): boolean {
  const isSameEntrance = (sent.via === undefined) === (other.via === undefined)
  return isSameEntrance && sent.through === other.through && sent.address === other.address && sent.port === other.port
}

/** A place on the path: the node, and the sighting there if there is one. */
interface Step {
  readonly node: string | undefined
  readonly seen?: Seen
}

class Packet {
  readonly #sent: Sent
  readonly #seen: readonly Seen[]
  readonly #traces: ReadonlyMap<string, TraceAnswer>
  readonly #context: Context

  constructor(sent: Sent, seen: readonly Seen[], traces: ReadonlyMap<string, TraceAnswer>, context: Context) {
    this.#sent = sent
    this.#seen = seen
    this.#traces = traces
    this.#context = context
  }

  endingAtRouter(): OneEnding {
    const { from, address } = this.#sent
    const arrival = this.#seen.find(seen => seen.kind === 'request' && !seen.isOutgoing && seen.destination === address)
    if (arrival !== undefined) return { end: 'passed', node: arrival.node }
    const isSent = this.#step(from, 'request', 'out', address).seen !== undefined
    const isWatched = this.#context.announcing.every(node => this.#traces.has(node))
    return isSent && isWatched ? { end: 'network', node: from, rejection: this.#rejection() } : { end: 'unknown' }
  }

  ending(): OneEnding {
    const { through, address, port, protocol } = this.#sent
    const requests = this.#seen.filter(({ kind }) => kind === 'request')
    // eBPF hands a request to the Pod unseen, and then only the reply shows the endpoint.
    const serverOf = ({ kind, source, destination }: Seen) =>
      kind === 'request' ? destination : kind === 'answer' && source
    const endpoint = this.#context.endpoints.find(known =>
      this.#seen.some(seen => serverOf(seen) === known.address && seen.port === known.port),
    )
    const [there, back] = [this.#requestSteps(endpoint), this.#replySteps(endpoint)]
    const steps = protocol === 'TCP' ? [...there, ...back] : there
    const index = steps.findLastIndex(({ seen }) => seen !== undefined)
    const [last, next] = [steps[index]?.seen, steps[index + 1]]
    if (last === undefined) return { end: 'unknown' }
    const to = endpoint && { address: endpoint.address, port: endpoint.port }
    if (next === undefined && (endpoint !== undefined || protocol === 'UDP')) return this.#passed(last, to)
    const stray = requests.findLast(({ node, isOutgoing }) => node === through && isOutgoing)
    if (endpoint === undefined && stray !== undefined && (stray.destination !== address || stray.port !== port))
      return this.#diverted({ address: stray.destination, port: stray.port }, next === undefined)
    if (next === undefined) return stray === undefined ? this.#diverted(undefined, true) : { end: 'passed' }
    if (endpoint === undefined && stray !== undefined) return { end: 'untranslated', node: through }
    return this.#lost(last, next.node, endpoint)
  }

  #requestSteps(endpoint: Endpoint | undefined): Step[] {
    const { from, through, address, via } = this.#sent
    const entry = [
      ...(via === undefined ? [] : [this.#step(from, 'request', 'out', address)]),
      this.#step(through, 'request', 'in', address),
    ]
    if (endpoint === undefined) return [...entry, { node: through }]
    const step = (node: string | undefined, direction: 'in' | 'out') =>
      this.#step(node, 'request', direction, endpoint.address)
    if (endpoint.node === through) return [...entry, step(through, 'out')]
    const toPod = endpoint.isOnHost ? [] : [step(endpoint.node, 'out')]
    return [...entry, step(through, 'out'), step(endpoint.node, 'in'), ...toPod]
  }

  #replySteps(endpoint: Endpoint | undefined): Step[] {
    const { from, through, address, via } = this.#sent
    const exit = [
      this.#step(through, 'answer', 'out', address),
      ...(via === undefined ? [] : [this.#step(from, 'answer', 'in', address)]),
    ]
    if (endpoint === undefined) return exit
    const step = (node: string | undefined, direction: 'in' | 'out') =>
      this.#step(node, 'answer', direction, endpoint.address)
    if (endpoint.node === through) return [step(through, 'in'), ...exit]
    const fromPod = endpoint.isOnHost ? [] : [step(endpoint.node, 'in')]
    return [...fromPod, step(endpoint.node, 'out'), step(through, 'in'), ...exit]
  }

  #step(node: string | undefined, kind: 'request' | 'answer', direction: 'in' | 'out', server: string): Step {
    const isHere = (seen: Seen) => seen.node === node && seen.kind === kind && seen.isOutgoing === (direction === 'out')
    return {
      node,
      seen: this.#seen.find(seen => isHere(seen) && server === (kind === 'request' ? seen.destination : seen.source)),
    }
  }

  /** No trace follows an answer to a host outside, so the route by which it left is kept. */
  #passed(last: Seen, to: Ending['to']): OneEnding {
    const { through, via } = this.#sent
    const left = via === undefined ? last : undefined
    const aborts = this.#seen.filter(seen => seen.kind === 'abort' && via === undefined)
    const node = aborts.find(reset => !reset.isOutgoing && reset.interface !== 'lo' && this.#isFromSource(reset))?.node
    const isForwarded = aborts.some(reset => reset.node === through && reset.isOutgoing)
    const abort = node === undefined ? undefined : { node, isForwarded }
    return { end: 'passed', node: through, interface: left?.interface, to, nextHop: left?.nextHop, abort }
  }

  #isFromSource({ source, destination }: Seen): boolean {
    return source === this.#sent.source && destination === this.#sent.address
  }

  /** A reply proves that another host answers in place of the endpoints only if all endpoints were traced. */
  #diverted(to: Ending['to'], isAnswered: boolean): OneEnding {
    const { through } = this.#sent
    const isWatched = ({ node = '', isOnHost }: Endpoint) => this.#traces.has(node) && !(isOnHost && node === through)
    if (!this.#traces.has(through)) return { end: isAnswered ? 'passed' : 'unknown' }
    if (isAnswered && !this.#context.endpoints.every(isWatched)) return { end: 'passed' }
    return { end: 'diverted', node: through, to, ...(isAnswered && { isAnswer: true }) }
  }

  #lost(last: Seen, next: string | undefined, endpoint: Endpoint | undefined): OneEnding {
    const { through, address, source, protocol } = this.#sent
    const { node, isOutgoing, isHeld, nextHop } = last
    const to = endpoint && { address: endpoint.address, port: endpoint.port }
    if (!this.#traces.has(node) || !this.#traces.has(next ?? ''))
      return { end: 'unknown', to, reached: this.#hopOf(last, endpoint), rejection: this.#rejection() }
    const isAnswer = last.kind === 'answer'
    const request = this.#seen.findLast(seen => seen.kind === 'request' && seen.node === node)
    const arrival = this.#seen.findLast(seen => seen.kind === 'request' && seen.node === node && !seen.isOutgoing)
    const rejection = this.#rejection()
    // Other traffic may be why the kernel waits for a MAC. A packet that is rejected does not wait.
    const isRejected = rejection === 'reset' || rejection === 'prohibited' || rejection === 'portUnreachable'
    const obstacle = isRejected && last.obstacle?.why === 'noNeighbor' ? undefined : last.obstacle
    if (obstacle !== undefined && endpoint === undefined && !isAnswer) {
      if (obstacle.to === address) return { end: 'untranslated', node, isInferred: true }
      if (!this.#context.endpoints.some(known => known.address === obstacle.to))
        return this.#diverted({ address: obstacle.to }, false)
    }
    const own = this.#context.endpoints.filter(known => known.node === node && (endpoint ?? known) === known)
    const host = own.find(({ isOnHost }) => isOnHost)
    if (host !== undefined && !isOutgoing && !isAnswer && !obstacle)
      return protocol === 'UDP'
        ? { end: 'unknown' }
        : { end: 'pod', node, source: request?.source, to: { address: host.address, port: host.port }, rejection }
    const translated = this.#step(through, 'request', 'out', endpoint?.address ?? '').seen
    if (translated?.hasForeignSource) return { end: 'unmasqueraded', node: through, source: translated.source }
    const keepsSource = translated?.source === source
    if (keepsSource && node !== through && (isAnswer || node === this.#sent.from))
      return { end: 'unmasqueraded', node: through }
    const { counted } = this.#traces.get(node)!
    const end = !isOutgoing || isHeld ? 'node' : next === node ? 'pod' : 'network'
    return {
      end,
      node,
      interface: last.interface,
      ...(end === 'network' && { next }),
      ...(isAnswer && { isAnswer, arrivedOn: arrival?.interface }),
      source: request?.source,
      to,
      nextHop,
      ...(this.#isWrong(nextHop) && { hasWrongMac: true }),
      obstacle,
      isHeld,
      ...(end === 'node' && counted.length > 0 && { counted }),
      rejection,
    }
  }

  #hopOf({ kind, node, isOutgoing }: Seen, endpoint: Endpoint | undefined): Hop {
    if (kind === 'answer') return node === this.#sent.through && isOutgoing ? 'replySent' : 'podReply'
    if (endpoint === undefined) return isOutgoing ? 'link' : 'node'
    return node !== endpoint.node ? 'forwarded' : isOutgoing ? 'pod' : 'podNode'
  }

  #isWrong(nextHop: NextHop | undefined): boolean {
    const macs = this.#traces.get(this.#context.nodeWith(nextHop?.address ?? '') ?? '')?.macs
    return macs !== undefined && nextHop?.mac !== undefined && !macs.includes(nextHop.mac)
  }

  #rejection(): Rejection | undefined {
    return this.#seen.flatMap(({ kind }) =>
      kind === 'request' || kind === 'answer' || kind === 'abort' || kind === 'echoReply' ? [] : kind,
    )[0]
  }
}
