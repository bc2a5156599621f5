import { type Mac, macBytes, parseAddress } from '../../core/ip/index.ts'
import type { NetworkInterface, Random } from '../../ports/index.ts'
import { ArpProtocol, decodeArp, encodeArp, REPLY, REQUEST } from '../../protocols/arp/index.ts'
import {
  decodeFrame,
  ETHERTYPE_ARP,
  ETHERTYPE_IPV6,
  encodeFrame,
  type NeighborProtocol,
} from '../../protocols/ethernet/index.ts'
import {
  encodePacket,
  groupMac,
  type NdpMessage,
  NdpProtocol,
  readFrame,
  solicitedNode,
} from '../../protocols/ndp/index.ts'
import {
  arpTakeoverMessages,
  ndpTakeoverMessages,
  type TakeoverMessages,
} from '../../protocols/quiet-takeover/index.ts'
import { COUNTERS, NeighborResponder } from '../../protocols/responder/index.ts'
import { FakeLink } from '../network/fake-link.ts'

interface Host {
  readonly mac: Mac
  /** The address of the node itself, for which its kernel replies. */
  readonly ip: string
}

/** The meaning of a frame for the tests. */
interface ReceivedFrame {
  readonly destination: Mac
  readonly source: Mac
  /** The number of the client, if the frame is a reply to it for the Service address. */
  readonly answers?: number
  readonly isGratuitous?: boolean
  /** The MAC in the ARP or NDP message. */
  readonly names: Mac | undefined
  /** The frame is a takeover request, or the release in reply to one. */
  readonly isRequest?: boolean
  readonly isRelease?: boolean
  /** The address that an ARP or neighbor request asks for. */
  readonly asksFor?: bigint
}

/** Address resolution by ARP or NDP, as hosts without a speaker do it. */
export interface Dialect<K> {
  readonly name: string
  readonly vip: string
  readonly old: Host
  readonly new: Host
  readonly takeoverMessages: TakeoverMessages<K>
  protocol(): NeighborProtocol<K>
  key(ip: string): K
  /** The request of a client for the Service address. */
  ask(client: number): Uint8Array
  /** The reply of a host's kernel for the host's own address. */
  own(host: Host, to: Mac): Uint8Array
  read(frame: Uint8Array): ReceivedFrame
}

const numberOf = (ip: string) => parseAddress(ip)!.value
const clientMac = (client: number) => `02:00:00:00:01:${client.toString(16).padStart(2, '0')}` as Mac
const answered = (destination: Mac) =>
  destination.startsWith('02:00:00:00:01') ? { answers: Number.parseInt(destination.slice(-2), 16) } : {}
const OLD: Mac = '02:00:00:00:00:0a' as Mac
const NEW: Mac = '02:00:00:00:00:0b' as Mac
const BROADCAST: Mac = 'ff:ff:ff:ff:ff:ff' as Mac

export const ARP: Dialect<number> = {
  name: 'ARP',
  vip: '192.168.1.240',
  old: { mac: OLD, ip: '192.168.1.10' },
  new: { mac: NEW, ip: '192.168.1.11' },
  protocol: () => new ArpProtocol(),
  takeoverMessages: arpTakeoverMessages,
  key: ip => Number(numberOf(ip)) | 0,
  ask: client => arp(REQUEST, { mac: clientMac(client), ip: '192.168.1.35' }, ARP.vip, BROADCAST),
  own: (host, to) => arp(REPLY, host, '192.168.1.11', to),
  read: frame => {
    const { destination, source, payload } = decodeFrame(frame)
    const { operation, senderIp, senderMac, targetIp, targetMac } = decodeArp(payload)
    const isMarked = targetMac.startsWith('4d:48')
    return {
      destination,
      source,
      names: senderMac,
      ...(senderIp.value === numberOf(ARP.vip) && answered(destination)),
      isGratuitous: senderIp.value === numberOf(ARP.vip) && destination === BROADCAST,
      isRequest: isMarked && operation === REQUEST,
      isRelease: isMarked && operation === REPLY,
      ...(operation === REQUEST && { asksFor: targetIp.value }),
    }
  },
}

export const NDP: Dialect<bigint> = {
  name: 'NDP',
  vip: '2001:db8::f',
  old: { mac: OLD, ip: '2001:db8::a' },
  new: { mac: NEW, ip: '2001:db8::b' },
  protocol: () => new NdpProtocol(),
  takeoverMessages: ndpTakeoverMessages,
  key: numberOf,
  ask: client => {
    const message = { kind: 'solicitation', target: numberOf(NDP.vip), linkLayer: clientMac(client) } as const
    const group = solicitedNode(message.target)
    return ndp(message, linkLocalOf(clientMac(client)), group, clientMac(client), groupMac(group))
  },
  own: (host, to) => {
    const flags = { router: false, solicited: true, override: true }
    const message = { kind: 'advertisement', target: numberOf(host.ip), ...flags, linkLayer: host.mac } as const
    return ndp(message, message.target, linkLocalOf(to), host.mac, to)
  },
  read: frame => {
    const received = readFrame(frame)!
    const { destination, source } = received.frame
    const { message } = received.packet
    const isAdvertised = message.kind === 'advertisement' && message.target === numberOf(NDP.vip)
    const hasOption = (units: number) => frame[86] === 253 && frame[87] === units
    return {
      destination,
      source,
      names: message.linkLayer,
      ...(isAdvertised && answered(destination)),
      isGratuitous: isAdvertised && destination === '33:33:00:00:00:01',
      isRequest: hasOption(1),
      isRelease: hasOption(3),
      ...(message.kind === 'solicitation' && { asksFor: message.target }),
    }
  },
}

function arp(operation: number, sender: Host, target: string, destination: Mac): Uint8Array {
  const ips = { senderIp: parseAddress(sender.ip)!, targetIp: parseAddress(target)! }
  const payload = encodeArp({ operation, senderMac: sender.mac, targetMac: '00:00:00:00:00:00' as Mac, ...ips })
  return encodeFrame({ destination, source: sender.mac, etherType: ETHERTYPE_ARP, payload })
}

function ndp(message: NdpMessage, source: bigint, destination: bigint, from: Mac, to: Mac): Uint8Array {
  const payload = encodePacket({ source, destination, message })
  return encodeFrame({ destination: to, source: from, etherType: ETHERTYPE_IPV6, payload })
}

/** A unique link-local address from the MAC. It is not EUI-64. */
function linkLocalOf(mac: Mac): bigint {
  return macBytes(mac).reduce((value, byte) => (value << 8n) | BigInt(byte), 0n) | (0xfe80n << 112n)
}

const middling: Random = { next: () => 0.5, bytes: length => new Uint8Array(length) }

/** An Ethernet segment with two speakers and clients. Frames are delivered synchronously. */
export class TakeoverSegment<K> {
  readonly dialect: Dialect<K>
  readonly key: K
  now = 0
  /** The replies to clients in order, as `CLIENT old` or `CLIENT new`. */
  readonly answers: string[] = []
  readonly old: ReturnType<TakeoverSegment<K>['node']>
  readonly new: ReturnType<TakeoverSegment<K>['node']>
  /** False while the speaker, or the kernel, of the old node does not run. */
  oldSpeaks = true
  oldForwards = true
  /** Returns true for frames to drop. */
  drops: (frame: ReceivedFrame) => boolean = () => false
  /** Numbers of gratuitous packets, takeover requests and client requests. */
  gratuitous = 0
  requests = 0
  asked = 0
  /** How often a speaker has reported that another host claims the address. */
  conflicts = 0

  /** The old node has announced the address for some time. */
  constructor(dialect: Dialect<K>) {
    this.dialect = dialect
    this.key = dialect.key(dialect.vip)
    this.old = this.node(dialect.old)
    this.new = this.node(dialect.new)
    this.old.responder.change([[this.key, { interfaces: 'all', slot: 0 }]], [], 0)
    this.run(5000)
    this.gratuitous = 0
  }

  node({ mac, ip }: Host) {
    const { left, right } = FakeLink.pair()
    const responder = new NeighborResponder<K, FakeLink>({
      protocol: this.dialect.protocol(),
      takeoverMessages: this.dialect.takeoverMessages,
      open: () => left,
      excluded: () => false,
      report: ({ kind }) => {
        if (kind === 'conflict') this.conflicts++
      },
      verbose: false,
      counts: new Uint32Array(COUNTERS),
      refreshMs: 0,
      random: middling,
    })
    const addresses = [
      { address: parseAddress(ip)!, length: 24 },
      { address: { family: 'ipv6' as const, value: linkLocalOf(mac) }, length: 64 },
    ]
    const flags = { up: true, carrier: true, broadcast: true, noArp: false }
    const link: NetworkInterface = { index: 1, name: 'eth0', mac, addresses, ...flags }
    responder.setInterfaces([link], 0)
    return { responder, wire: right, mac }
  }

  takeOver(previousMacs: readonly Mac[] = []): void {
    this.new.responder.takeovers.setPreviousOwners(new Map([['old', [this.dialect.key(this.dialect.old.ip)]]]))
    this.new.responder.change(
      [[this.key, { interfaces: 'all', slot: 0, previousOwners: ['old'], previousMacs }]],
      [],
      this.now,
    )
  }

  /** Sends a request each millisecond, from a different client each time. */
  stream(ms: number): void {
    for (let count = 0; count < ms; count++) {
      this.#deliver(this.dialect.ask(this.asked++ % 256))
      this.run(1)
    }
  }

  run(ms: number): void {
    for (const end = this.now + ms; this.now < end; this.now++) {
      for (const { responder } of [this.new, ...(this.oldSpeaks ? [this.old] : [])]) responder.announce(this.now, 32)
      this.#settle()
    }
  }

  by(who: string): number {
    return this.answers.filter(answer => answer.endsWith(who)).length
  }

  /** The clients that got a reply, sorted, with duplicates. */
  get answered(): number[] {
    return this.answers.map(answer => Number.parseInt(answer, 10)).sort((a, b) => a - b)
  }

  #settle(): void {
    const buffer = new Uint8Array(256)
    for (let moved = true; moved;) {
      moved = false
      for (const { wire } of [this.old, this.new]) {
        const length = wire.receive(buffer)
        if (length < 0) continue
        moved = true
        this.#deliver(buffer.slice(0, length))
      }
    }
  }

  #deliver(frame: Uint8Array): void {
    const received = this.dialect.read(frame)
    if (this.drops(received)) return
    const { destination, source, answers } = received
    if (received.isGratuitous) this.gratuitous++
    if (received.isRequest) this.requests++
    if (answers !== undefined) this.answers.push(`${answers} ${source === OLD ? 'old' : 'new'}`)
    const isToAll = destination === BROADCAST || destination.startsWith('33:33')
    for (const { responder, mac } of [this.old, this.new]) {
      if (source === mac || (destination !== mac && !isToAll)) continue
      if (mac === NEW || this.oldSpeaks) responder.receive(1, frame, frame.length)
      const isForKernel = mac === OLD && this.oldForwards && received.asksFor === numberOf(this.dialect.old.ip)
      if (isForKernel) this.#deliver(this.dialect.own(this.dialect.old, source))
    }
    this.#settle()
  }
}
