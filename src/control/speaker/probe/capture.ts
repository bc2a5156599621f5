/** Listens for the clients of one Service, for `metallbctl diagnose --wait-for-client`. */
import { type NodeResource, parseService, type ServiceResource } from '../../../api/index.ts'
import { type Address, formatAddress, rangeContains, sameAddress } from '../../../core/ip/index.ts'
import type {
  Capture,
  CapturedPacket,
  NeighborPacket,
  OpenCapture,
  Timer,
  TransportPacket,
} from '../../../ports/index.ts'
import {
  type CaptureAnswer,
  type ClientExchange,
  MAX_CAPTURE_MS,
  type NeighborExchange,
} from '../../../speaker-api/index.ts'
import { usedRanges } from '../../shared/cluster-use/index.ts'
import { Recordings } from './limit.ts'
import type { ProbeOptions } from './options.ts'

export interface CaptureOptions extends Pick<ProbeOptions, 'node' | 'clock' | 'interfaces' | 'membership'> {
  readonly openCapture: OpenCapture
}

export interface CaptureSubject {
  readonly service: ServiceResource
  /** Their packets and those of their Pods are not a client's. */
  readonly nodes: readonly NodeResource[]
  /** The only client that counts. ARP and NDP count from every host, because its router may be the one that asks. */
  readonly client?: Address
}

const READ_MS = 50
/** A capture ends if nobody has requested it in this time, as after Ctrl-C. */
const ABANDONED_MS = 30_000
const MAX_EXCHANGES = 32
/** Of each protocol. The kernel's filter has an instruction for each, and its jumps reach 255 instructions. */
const MAX_PORTS = 100

export class Captures extends Recordings<CaptureSubject, ServiceCapture, void> {
  constructor(options: CaptureOptions) {
    super((subject, expire) => new ServiceCapture(subject, options, expire))
  }

  /** Undefined if it does not run. */
  read(id: string): CaptureAnswer | undefined {
    return this.get(id)?.answer()
  }
}

type Recorded<T> = { -readonly [Field in keyof Omit<T, 'ageMs'>]: Omit<T, 'ageMs'>[Field] } & { sinceMs: number }

class ServiceCapture {
  readonly #options: CaptureOptions
  readonly #capture: Capture
  readonly #isFromCluster: (address: Address) => boolean
  readonly #neighbors = new Map<string, Recorded<NeighborExchange>>()
  readonly #clients = new Map<string, Recorded<ClientExchange>>()
  #isIncomplete: boolean
  #requestedMs: number
  #timer: Timer

  constructor({ service, nodes, client }: CaptureSubject, options: CaptureOptions, expire: () => void) {
    const { clock, openCapture } = options
    const { ingress, ports } = parseService(service)
    const portsOf = (wanted: string) => ports.filter(({ protocol }) => protocol === wanted).map(({ port }) => port)
    const [tcp, udp] = [portsOf('TCP'), portsOf('UDP')]
    const ranges = usedRanges({ nodes })
    this.#options = options
    this.#isFromCluster = address =>
      !(client && sameAddress(address, client)) && ranges.some(({ range }) => rangeContains(range, address))
    this.#isIncomplete = Math.max(tcp.length, udp.length) > MAX_PORTS
    this.#capture = openCapture({
      addresses: ingress.flatMap(({ address }) => address ?? []),
      ports: { TCP: tcp.slice(0, MAX_PORTS), UDP: udp.slice(0, MAX_PORTS) },
      client,
    })
    this.#requestedMs = clock.monotonic()
    const endMs = this.#requestedMs + MAX_CAPTURE_MS + ABANDONED_MS
    const tick = () => {
      if (clock.monotonic() >= Math.min(endMs, this.#requestedMs + ABANDONED_MS)) return expire()
      this.#timer = clock.after(READ_MS, tick)
      this.#record()
    }
    this.#timer = clock.after(READ_MS, tick)
  }

  answer(): CaptureAnswer {
    this.#record()
    this.#requestedMs = this.#options.clock.monotonic()
    this.#isIncomplete ||= this.#capture.hasDropped()
    const aged = <T extends { sinceMs: number }>({ sinceMs, ...rest }: T) => ({
      ...rest,
      ageMs: Math.round(this.#requestedMs - sinceMs),
    })
    return {
      node: this.#options.node,
      neighbors: [...this.#neighbors.values()].map(aged),
      clients: [...this.#clients.values()].map(aged),
      ...(this.#isIncomplete && { isIncomplete: true }),
    }
  }

  close(): void {
    this.#timer.cancel()
    this.#capture.close()
  }

  #record(): void {
    for (const packet of this.#capture.read()) {
      if (packet.kind === 'neighborFound' || this.#isFromCluster(packet.remote)) continue
      if ('mac' in packet) this.#recordNeighbor(packet)
      else this.#recordClient(packet)
    }
  }

  #recordNeighbor(packet: NeighborPacket): void {
    const { kind, mac } = packet
    const begun = this.#begin(packet)
    const key = `${begun.from} ${begun.ip}`
    if (kind === 'neighborReply') {
      const asked = this.#neighbors.get(key)
      if (asked !== undefined) asked.answeredOn ??= this.#interfaceOf(packet)
      return
    }
    // Nodes ask by NDP from link-local addresses, which their Node objects do not have.
    if (this.#options.membership.speakerOf?.(mac) !== undefined) return
    const exchange = this.#kept(this.#neighbors, key, { ...begun, mac })
    if (exchange.answeredOn === undefined) exchange.arrivedOn = this.#interfaceOf(packet)
  }

  /** A packet arrives on a bond's port before the bond, and leaves by the bond first. The bond is named both times. */
  #recordClient(packet: TransportPacket): void {
    const { kind, protocol, port, remotePort: fromPort } = packet
    const begun = { ...this.#begin(packet), protocol, port, fromPort, answers: 0 }
    const exchange = this.#kept(this.#clients, [protocol, begun.from, fromPort, begun.ip, port].join(), begun)
    const on = this.#interfaceOf(packet)
    if (kind === 'request') {
      exchange.arrivedOn = on
      return
    }
    if (kind === 'reset' && exchange.answeredOn === undefined) exchange.isRefused = true
    exchange.answeredOn ??= on
    if (kind === 'answer' && on === exchange.answeredOn) exchange.answers++
  }

  #begin({ address, remote }: CapturedPacket) {
    return { ip: formatAddress(address), from: formatAddress(remote), sinceMs: this.#options.clock.monotonic() }
  }

  /** The exchange that is known by this key, or else `fresh`, which is kept if there is room. */
  #kept<T>(table: Map<string, T>, key: string, fresh: NoInfer<T>): T {
    if (table.has(key)) return table.get(key)!
    if (table.size < MAX_EXCHANGES) table.set(key, fresh)
    else this.#isIncomplete = true
    return fresh
  }

  #interfaceOf({ interfaceIndex }: CapturedPacket): string {
    const found = this.#options.interfaces.current().find(({ index }) => index === interfaceIndex)
    return found?.name ?? `interface ${interfaceIndex}`
  }
}
