/** Records where this node sees the test packets of all speakers, so that `metallbctl diagnose` can follow them. */
import { type NodeResource, parseEndpoints, parseService } from '../../../api/index.ts'
import {
  type Address,
  formatAddress,
  parseAddress,
  parsePrefix,
  prefixRange,
  rangeContains,
  sameAddress,
} from '../../../core/ip/index.ts'
import type { Capture, NeighborEntry, PacketTrace, Timer, TracedPacket, Tracing } from '../../../ports/index.ts'
import type { NeighborRequest, PacketObservation, TraceAnswer } from '../../../speaker-api/index.ts'
import type { DataPlaneSource } from '../../shared/data-plane/index.ts'
import type { CaptureOptions } from './capture.ts'
import { type Counters, countersOf, lossesSince } from './counters.ts'
import { Recordings } from './limit.ts'
import { type Destinations, entryOf, type Kernel, obstacleTo } from './obstacle.ts'
import type { ProbeSubject } from './options.ts'

export interface TraceOptions extends Omit<CaptureOptions, 'membership'>, Kernel {
  readonly tracing: Tracing
  readonly dataPlane: DataPlaneSource
}

export interface TraceSubject extends Pick<ProbeSubject, 'service' | 'endpointSlices'> {
  readonly nodes: readonly NodeResource[]
}

export const LOOPBACK_INDEX = 1
const READ_MS = 20
/** Each returns only a part of what waits. */
const READS = 4
/** A trace ends by itself, as after Ctrl-C. */
const MAX_TRACE_MS = 40_000
const MAX_PACKETS = 2048
/** In, out, and both again for the answer and the client's reset, on each of two passages through the node. */
const MAX_OBSERVATIONS = 16
const MAX_REQUESTS = 64
/** Each costs a query to the kernel. */
const MAX_ENDPOINTS = 64

export class Traces extends Recordings<TraceSubject, Trace, TraceAnswer> {
  constructor(options: TraceOptions) {
    super((subject, expire) => new Trace(subject, options, expire))
  }
}

interface Seen extends TracedPacket, Pick<PacketObservation, 'obstacle' | 'nextHop' | 'hasForeignSource' | 'isHeld'> {}

export class Trace {
  readonly #subject: TraceSubject
  readonly #options: TraceOptions
  readonly #addresses: readonly Address[]
  readonly #packets: PacketTrace
  readonly #neighbors: Capture
  readonly #before: Counters
  readonly #seen = new Map<number, Seen[]>()
  readonly #requests = new Map<string, NeighborRequest>()
  readonly #found = new Map<string, TraceAnswer['found'][number]>()
  /** Finding the route that drops packets takes a listing of all routes, so it is done once. */
  readonly #obstacles = new Map<string, PacketObservation['obstacle']>()
  /** The numbers of the packets of the last reading. By the next one they have left the node, or are stuck in it. */
  #fresh = new Set<number>()
  #isIncomplete = false
  #timer: Timer | undefined

  constructor(subject: TraceSubject, options: TraceOptions, expire: () => void) {
    const { clock, tracing, openCapture } = options
    this.#subject = subject
    this.#options = options
    this.#addresses = parseService(subject.service).ingress.flatMap(({ address }) => address ?? [])
    this.#before = countersOf(tracing)
    this.#neighbors = openCapture({ addresses: this.#addresses, ports: { TCP: [], UDP: [] } })
    this.#packets = tracing.open()
    const endMs = clock.monotonic() + MAX_TRACE_MS
    const tick = () => {
      if (clock.monotonic() >= endMs) return expire()
      this.#timer = clock.after(READ_MS, tick)
      this.#read()
    }
    this.#timer = clock.after(READ_MS, tick)
  }

  /** A data path on tc hooks into at least two interfaces: that of the node, and that of a Pod. */
  get isBypassed(): boolean {
    const hooks = this.#before.queues.filter(({ kind }) => kind === 'clsact')
    return hooks.length > 1 || this.#options.dataPlane.current().cni !== undefined
  }

  /** Does nothing after the end. */
  send(interfaceIndex: number, frame: Uint8Array): void {
    if (this.#timer !== undefined) this.#packets.send(interfaceIndex, frame)
  }

  observationsOf(id: number): readonly TracedPacket[] {
    return this.#seen.get(id) ?? []
  }

  close(): TraceAnswer {
    const { node, interfaces } = this.#options
    this.#timer?.cancel()
    this.#timer = undefined
    this.#read()
    this.#read()
    const isIncomplete = this.#isIncomplete || this.#packets.hasDropped()
    this.#packets.close()
    this.#neighbors.close()
    return {
      node,
      sightings: [...this.#seen.values()]
        .flatMap(withoutOwnAborts)
        .map(({ interfaceIndex, source, destination, ...rest }) => ({
          ...rest,
          interface: this.#nameOf(interfaceIndex),
          source: formatAddress(source),
          destination: formatAddress(destination),
        })),
      requests: [...this.#requests.values()],
      found: [...this.#found.values()],
      ...lossesSince(this.#before, this.#options.tracing, index => this.#nameOf(index)),
      macs: [...new Set(interfaces.current().flatMap(({ mac }) => mac ?? []))],
      ...(this.isBypassed && { isBypassed: true }),
      ...(isIncomplete && { isIncomplete }),
    }
  }

  #read(): void {
    const settled = this.#fresh
    this.#fresh = new Set()
    for (let round = 0; round < READS; round++) for (const packet of this.#packets.read()) this.#record(packet)
    this.#recordRequests()
    if (settled.size === 0) return
    try {
      const neighbors = this.#options.tracing.neighbors()
      for (const id of settled) this.#seen.set(id, this.#explained(this.#seen.get(id)!, neighbors))
    } catch {
      // The kernel has refused a socket. In a timer that would end the speaker.
      this.#isIncomplete = true
    }
  }

  /** A packet arrives on the port of a bridge or bond first, and leaves by it last. The port is not named. */
  #record(packet: TracedPacket): void {
    const { id, kind, isOutgoing, source, destination, port } = packet
    const seen = this.#seen.get(id) ?? []
    const isSame = (other: TracedPacket) =>
      [other.kind, other.isOutgoing, other.port].join() === [kind, isOutgoing, port].join() &&
      sameAddress(other.source, source) &&
      sameAddress(other.destination, destination)
    this.#isIncomplete ||= this.#seen.size >= MAX_PACKETS
    // What a speaker gives to its own kernel first leaves by the loopback interface.
    if (this.#isIncomplete || (isOutgoing && packet.interfaceIndex === LOOPBACK_INDEX)) return
    if (!isOutgoing && seen.length > 0 && isSame(seen.at(-1)!)) seen.pop()
    const known = seen.findIndex(isSame)
    if (known >= 0) seen[known] = { ...seen[known]!, isHeld: undefined }
    if (known >= 0 || seen.length >= MAX_OBSERVATIONS) return
    const hasPorts = this.#options.interfaces.current().some(({ master }) => master === packet.interfaceIndex)
    this.#seen.set(id, [...seen, isOutgoing && hasPorts ? { ...packet, isHeld: true } : packet])
    this.#fresh.add(id)
  }

  #recordRequests(): void {
    for (const packet of this.#neighbors.read()) {
      const ip = formatAddress(packet.address)
      const key = `${ip} ${formatAddress(packet.remote)}`
      const known = this.#requests.get(key)
      if (packet.kind === 'neighborFound' && this.#found.size < MAX_REQUESTS)
        this.#found.set(`${ip} ${packet.mac}`, { ip, mac: packet.mac })
      if (packet.kind === 'neighborReply' && known) this.#requests.set(key, { ...known, isAnswered: true })
      if (packet.kind !== 'neighborRequest' || known?.isAnswered || this.#requests.size >= MAX_REQUESTS) continue
      this.#requests.set(key, {
        ip,
        mac: packet.mac,
        arrivedOn: this.#nameOf(packet.interfaceIndex),
        isAnswered: false,
      })
    }
  }

  /** Adds the next hop to what was forwarded, and the obstacle to what was not. */
  #explained(seen: readonly Seen[], neighbors: readonly NeighborEntry[]): Seen[] {
    const ofKind = (kind: Seen['kind']) => seen.filter(one => one.kind === kind)
    return seen.map(one => {
      if (one.kind !== 'request' && one.kind !== 'answer') return one
      const same = ofKind(one.kind)
      const before = same[same.indexOf(one) - 1]
      if (one.isOutgoing)
        return one.nextHop || !before || before.isOutgoing ? one : this.#withNextHop(one, before, neighbors)
      if (one !== same.at(-1) || one.obstacle || (one.kind === 'request' && ofKind('answer').length > 0)) return one
      const destinations = this.#destinationsOf(one, ofKind('request'))
      const path = [
        one.kind,
        one.source.value,
        one.destination.value,
        one.interfaceIndex,
        destinations.expected[0]?.value,
      ].join()
      const obstacle = this.#obstacles.get(path) ?? obstacleTo(one, destinations, neighbors, this.#options)
      if (obstacle?.why === 'noRoute') this.#obstacles.set(path, obstacle)
      return { ...one, obstacle }
    })
  }

  /** Rules that look at marks may have chosen another route than the kernel names here. */
  #withNextHop(left: Seen, arrived: Seen, neighbors: readonly NeighborEntry[]): Seen {
    const route = this.#options.tracing.forwardRoute(arrived.source, left.destination, arrived.interfaceIndex)
    if (route?.interfaceIndex !== left.interfaceIndex) return left
    const { mac, isPermanent } = entryOf(route.nextHop, route.interfaceIndex, neighbors) ?? {}
    const isOwn = this.#options.interfaces
      .current()
      .some(link => link.addresses.some(own => sameAddress(own.address, left.source)))
    const hasForeignSource = left.kind === 'request' && !isOwn && !sameAddress(left.source, arrived.source)
    return {
      ...left,
      ...(hasForeignSource && { hasForeignSource }),
      nextHop: { address: formatAddress(route.nextHop), mac, ...(isPermanent && { isPermanent }) },
    }
  }

  #destinationsOf({ kind, source, destination }: Seen, requests: readonly Seen[]): Destinations {
    const isOwn = (address: Address) => this.#addresses.some(one => sameAddress(one, address))
    if (kind === 'answer') {
      const request = requests.findLast(({ isOutgoing }) => !isOutgoing)
      return { expected: request && !isOwn(source) ? [request.source] : [] }
    }
    if (!isOwn(destination)) return { expected: [destination] }
    const { service, endpointSlices, nodes } = this.#subject
    const { node } = this.#options
    const endpoints = endpointSlices
      .flatMap(parseEndpoints)
      .filter(({ canServe }) => canServe)
      .filter(({ nodeName }) => service.spec?.externalTrafficPolicy !== 'Local' || nodeName === node)
      .flatMap(({ addresses }) => parseAddress(addresses[0]!) ?? [])
    const cidrs = nodes.find(({ metadata }) => metadata.name === node)?.spec?.podCIDRs ?? []
    const pods = cidrs.flatMap(cidr => parsePrefix(cidr) ?? []).map(prefixRange)
    return {
      expected: endpoints.filter(({ family }) => family === destination.family).slice(0, MAX_ENDPOINTS),
      isPossible: address => sameAddress(address, destination) || pods.some(range => rangeContains(range, address)),
    }
  }

  #nameOf(interfaceIndex: number): string {
    const found = this.#options.interfaces.current().find(({ index }) => index === interfaceIndex)
    return found?.name ?? `interface ${interfaceIndex}`
  }
}

/** Speakers reset what they have sent over a link. That says nothing, and would be a third of the answer. */
function withoutOwnAborts(seen: readonly Seen[]): readonly Seen[] {
  const request = seen.find(({ kind }) => kind === 'request')
  const isOverLink = request !== undefined && request.interfaceIndex !== LOOPBACK_INDEX
  return isOverLink ? seen.filter(({ kind }) => kind !== 'abort') : seen
}
