/** A controller, speakers and a DHCP server on one simulated network, in simulated time. */

import { sha256 } from '../../adapters/system/hash.ts'
import { dhcpLeases, nodes, type ServiceResource, services } from '../../api/index.ts'
import { LeaseController } from '../../control/controller/dhcp/index.ts'
import { ServiceController } from '../../control/controller/services/index.ts'
import { ADDRESS_SOURCES } from '../../control/shared/address-sources.ts'
import { DhcpClients } from '../../control/speaker/dhcp/index.ts'
import type { Pool } from '../../core/config/index.ts'
import { type Address, formatAddress, type Mac } from '../../core/ip/index.ts'
import {
  type Clock,
  type InterfaceAddress,
  type KubeApi,
  type Link,
  type NetworkInterface,
  silent,
  sleep,
} from '../../ports/index.ts'
import { decodeArp, encodeArp, REPLY } from '../../protocols/arp/index.ts'
import { decodeDhcpFrame, encodeDhcpFrame, type Message } from '../../protocols/dhcp/index.ts'
import { decodeFrame, encodeFrame } from '../../protocols/ethernet/index.ts'
import { FakeKube, FakeRecorder } from '../kubernetes/fake-kube.ts'
import { FakeLink } from '../network/fake-link.ts'
import { FakeClock } from '../system/fake-clock.ts'
import { FakeMetrics } from '../system/fake-metrics.ts'
import { FakeRandom } from '../system/fake-random.ts'
import { address, range } from './allocator.ts'

const NAMESPACE = 'metallb-system'
const SERVER = address('192.0.2.1')
const SERVER_MAC = '02:00:00:00:00:01' as Mac

export const macOf = (node: string): Mac => `02:00:00:00:01:0${node.at(-1)}` as Mac

export function dhcpPool(change: Partial<Pool> = {}, entries = ['192.0.2.10-192.0.2.99']): Pool {
  const common = { name: 'lan', namespace: NAMESPACE, autoAssign: true, avoidBuggyIPs: false }
  return { ...common, entries, ranges: entries.map(range), dhcp: { interface: 'eth0', usesNodeMac: false }, ...change }
}

/** Hands out its range from the top, so that its choice differs from the allocator's. Leases never end. */
class FakeDhcpServer {
  /** By client identifier. */
  readonly leases = new Map<string, string>()
  range = range('192.0.2.10-192.0.2.99')
  isUp = true
  /** Otherwise it ignores the renewal of a lease that it does not know. */
  isAuthoritative = true

  answer(message: Message): Message | undefined {
    const { type, xid, mac, clientId = '', requestedAddress } = message
    if (!this.isUp) return undefined
    if (type === 'release') this.leases.delete(clientId)
    const common = { xid, mac, clientId, broadcast: true, server: SERVER, leaseSeconds: 600 }
    if (type === 'discover') {
      const yourAddress = this.#offer(clientId, requestedAddress)
      return yourAddress && { type: 'offer', ...common, yourAddress }
    }
    if (type !== 'request' || requestedAddress === undefined) return undefined
    if (!this.isAuthoritative && message.server === undefined && !this.leases.has(clientId)) return undefined
    if (!this.#isFreeFor(clientId, requestedAddress)) return { type: 'nak', ...common }
    this.leases.set(clientId, formatAddress(requestedAddress))
    return { type: 'ack', ...common, yourAddress: requestedAddress }
  }

  #offer(clientId: string, suggested: Address | undefined): Address | undefined {
    const own = this.leases.get(clientId)
    const candidates = [own === undefined ? undefined : address(own), suggested]
    for (let value = this.range.last; value >= this.range.first; value--) candidates.push({ family: 'ipv4', value })
    return candidates.find(one => one !== undefined && this.#isFreeFor(clientId, one))
  }

  #isFreeFor(clientId: string, wanted: Address): boolean {
    const isTaken = [...this.leases].some(([other, text]) => other !== clientId && text === formatAddress(wanted))
    return !isTaken && this.range.first <= wanted.value && wanted.value <= this.range.last
  }
}

export class DhcpSetup {
  readonly clock = new FakeClock()
  readonly kube = new FakeKube()
  readonly recorder = new FakeRecorder()
  readonly metrics = new FakeMetrics()
  readonly server = new FakeDhcpServer()
  readonly speakers = new Map<string, DhcpClients>()
  /** Nodes whose messages do not reach the server. */
  readonly cutOff = new Set<string>()
  readonly sent: { readonly node: string; readonly atMs: number; readonly type: Message['type'] | 'probe' }[] = []
  /** By address: the MAC of a host that answers ARP probes for it. */
  readonly hosts = new Map<string, Mac>()
  /** On the interface of every speaker. */
  readonly ownAddresses: InterfaceAddress[] = []
  /** How long the limit of ARP frames holds each probe back. */
  probeDelayMs = 0
  /** By node, or for `controller` and `API server`: how far its wall clock is ahead. */
  readonly clockOffsetsMs = new Map<string, number>()
  #pools: readonly Pool[]
  #controller: { readonly allocation: ServiceController; readonly leases: LeaseController } | undefined

  constructor(pools: readonly Pool[] = [dhcpPool()], nodeNames = ['n1', 'n2']) {
    this.#pools = pools
    for (const node of nodeNames) this.startSpeaker(node)
    this.startController()
  }

  startController(): void {
    const { kube, recorder, metrics } = this
    const clock = this.#clockOf('controller')
    const common = { services: kube.informer(services), clock, recorder, metrics, log: silent }
    const allocation = new ServiceController({ ...common, api: kube, lbClass: '', sources: ADDRESS_SOURCES })
    const cache = kube.informer(dhcpLeases)
    const leases = new LeaseController({
      ...common,
      allocation,
      kube,
      leases: cache,
      namespace: NAMESPACE,
      hash: sha256,
    })
    allocation.start()
    allocation.setPools(this.#pools)
    leases.start()
    this.#controller = { allocation, leases }
  }

  async stopController(): Promise<void> {
    await Promise.all([this.#controller?.leases.stop(), this.#controller?.allocation.stop()])
  }

  setPools(pools: readonly Pool[]): void {
    this.#pools = pools
    this.#controller?.allocation.setPools(pools)
  }

  startSpeaker(node: string, interfaceName = 'eth0', kube: KubeApi = this.kube): void {
    const mac = macOf(node)
    const flags = { up: true, carrier: true, broadcast: true, noArp: false }
    const link: NetworkInterface = { index: 2, name: interfaceName, mac, addresses: this.ownAddresses, ...flags }
    const clients = new DhcpClients({
      node,
      namespace: NAMESPACE,
      kube,
      leases: this.kube.informer(dhcpLeases),
      nodes: this.kube.informer(nodes),
      interfaces: { current: () => [link], subscribe: () => () => {} },
      membership: {
        members: () => new Set([...this.speakers.keys()]),
        subscribe: () => () => {},
        speakerOf: mac => [...this.speakers.keys()].find(name => macOf(name) === mac),
      },
      openLinks: () => ({ dhcp: this.#linkToServer(node), arp: this.#linkToHosts(node) }),
      probes: { sendProbe: () => sleep(this.clock, this.probeDelayMs).then(() => false) },
      pools: () => this.#pools,
      onLeasedChange: () => {},
      clock: this.#clockOf(node),
      serverClock: this.#clockOf('API server'),
      random: new FakeRandom(this.speakers.size + 1),
      metrics: this.metrics,
      log: silent,
    })
    this.speakers.set(node, clients)
    clients.start()
  }

  async stopSpeaker(node: string): Promise<void> {
    await this.speakers.get(node)?.stop()
    this.speakers.delete(node)
  }

  #clockOf(machine: string): Clock {
    return {
      now: () => this.clock.now() + (this.clockOffsetsMs.get(machine) ?? 0),
      monotonic: () => this.clock.monotonic(),
      after: (ms, callback) => this.clock.after(ms, callback),
    }
  }

  #linkToServer(node: string): Link {
    return answeredLink(frame => {
      const { message } = decodeDhcpFrame(frame)
      this.sent.push({ node, atMs: this.clock.monotonic(), type: message.type })
      const answer = this.cutOff.has(node) ? undefined : this.server.answer(message)
      return answer && encodeDhcpFrame(answer, SERVER_MAC)
    })
  }

  #linkToHosts(node: string): Link {
    return answeredLink(bytes => {
      this.sent.push({ node, atMs: this.clock.monotonic(), type: 'probe' })
      const frame = decodeFrame(bytes)
      const { senderIp: targetIp, senderMac: targetMac, targetIp: senderIp } = decodeArp(frame.payload)
      const senderMac = this.hosts.get(formatAddress(senderIp))
      if (senderMac === undefined) return undefined
      const payload = encodeArp({ operation: REPLY, senderMac, senderIp, targetMac, targetIp })
      return encodeFrame({ ...frame, source: senderMac, destination: targetMac, payload })
    })
  }

  /** `annotations` are without `metallb.io/`. Keeps the status of a Service that exists. */
  put(key: string, annotations: Record<string, string> = {}, spec: ServiceResource['spec'] = {}): void {
    const [namespace = '', name = ''] = key.split('/')
    const entries = Object.entries(annotations).map(([annotation, value]) => [`metallb.io/${annotation}`, value])
    this.kube.put(services, {
      metadata: { namespace, name, annotations: Object.fromEntries(entries) },
      spec: { type: 'LoadBalancer', clusterIPs: ['10.96.0.10'], ports: [{ protocol: 'TCP', port: 80 }], ...spec },
      status: this.kube.peek(services, { namespace, name })?.status,
    })
  }

  remove(key: string): void {
    const [namespace = '', name = ''] = key.split('/')
    this.kube.remove(services, { namespace, name })
  }

  /** By Service: its addresses with commas. */
  get addresses(): Record<string, string> {
    const entries = this.kube
      .informer(services)
      .list()
      .map(({ metadata, status }) => [
        `${metadata.namespace}/${metadata.name}`,
        (status?.loadBalancer?.ingress ?? []).map(({ ip }) => ip).join(),
      ])
    return Object.fromEntries(entries)
  }

  get leases() {
    return this.kube.informer(dhcpLeases).list()
  }

  /** Steps from timer to timer, and lets promises settle after each. */
  async run(seconds: number): Promise<void> {
    const end = this.clock.monotonic() + seconds * 1000
    await this.clock.advanceAsync(0)
    while (this.clock.monotonic() < end) {
      const ms = Math.min(this.clock.next ?? Number.POSITIVE_INFINITY, end - this.clock.monotonic())
      await this.clock.advanceAsync(Math.max(1, ms))
    }
  }
}

function answeredLink(answerTo: (frame: Uint8Array) => Uint8Array | undefined): Link {
  const { left, right } = FakeLink.pair()
  return {
    receive: into => left.receive(into),
    close: () => left.close(),
    send: frame => {
      const answer = answerTo(frame)
      if (answer !== undefined) right.send(answer)
    },
  }
}
