/** A cluster around the speaker of node-a that changes at random, in everything that decisions read. */
import { endpointSlices, nodes, services } from '../../api/kubernetes/index.ts'
import { type NodeReport, type SilentNode, UNNAMED_LINKS } from '../../core/announcement/index.ts'
import type { BgpAdvertisement, ConfiguredPeer, L2Advertisement, Pool } from '../../core/config/index.ts'
import { parseAddress } from '../../core/ip/index.ts'
import {
  DRAIN_LABEL,
  EXCLUDE_LABEL,
  OWNER_ANNOTATION,
  PREFERRED_NODE_ANNOTATION,
} from '../../core/kubernetes/service.ts'
import { RECORDS } from '../../core/kubernetes/service-records.ts'
import { FakeRandom } from '../system/fake-random.ts'
import { type Bench, node, service, slice } from './announce-setup.ts'
import { anAdvertisement, aPool } from './cluster-state.ts'
import { aReport } from './reports.ts'

export const ALL_NODES = ['node-a', 'node-b', 'node-c', 'node-d', 'node-e']
const SERVICES = Array.from({ length: 16 }, (_, index) => index)
const POOLS = [0, 1]
const FIRST_PORT = 31_000

const PEER = {
  name: 'router',
  endpoint: { address: parseAddress('192.0.2.1')! },
  nodeSelectors: [{ matchLabels: { rack: 'a' } }],
} as unknown as ConfiguredPeer

export class ChangingCluster {
  readonly #bench: Bench
  readonly #random: FakeRandom
  readonly #odds = new Map<string, number>()
  readonly #held = new Set<string>()
  readonly #silent = new Map<string, SilentNode>()
  readonly #pools: Pool[] = []
  readonly #layer2: L2Advertisement[] = []
  readonly #bgp: BgpAdvertisement[] = []

  constructor(bench: Bench, seed: number) {
    this.#bench = bench
    this.#random = new FakeRandom(seed)
    Object.assign(bench.membership, { held: () => new Set(this.#held), silentNodes: () => new Map(this.#silent) })
    for (const name of ALL_NODES) {
      this.#changeNode(name)
      this.#changeSpeaker(name)
    }
    for (const index of SERVICES) {
      this.#changeService(index)
      this.#changeEndpoints(index)
    }
    for (const index of POOLS) this.#changePool(index)
  }

  change(): void {
    const name = this.#pick(ALL_NODES)
    this.#pick([
      () => this.#changeNode(name),
      () => this.#changeSpeaker(name),
      () => this.#joinOrLeave(this.#pick(ALL_NODES.slice(1))),
      () => this.#endSilence(name),
      () => this.#changeService(this.#pick(SERVICES)),
      () => this.#changeEndpoints(this.#pick(SERVICES)),
      () => this.#changePool(this.#pick(POOLS)),
      () => this.#changeSelection(this.#pick(POOLS), name),
    ])()
  }

  #changeNode(name: string): void {
    const labels: Record<string, string> = { rack: this.#has('other rack') ? 'b' : 'a' }
    if (this.#has('drained')) labels[DRAIN_LABEL] = ''
    if (this.#has('excluded')) labels[EXCLUDE_LABEL] = ''
    const resource = node(name, { labels }, this.#has('no network') ? 'True' : 'False')
    const addresses = this.#ownAddresses('address in the status').map(address => ({ type: 'InternalIP', address }))
    this.#bench.kube.put(nodes, { ...resource, status: { ...resource.status, addresses } })
    if (this.#has('Node deleted')) this.#bench.kube.remove(nodes, { name })
  }

  #changeSpeaker(name: string): void {
    const { membership } = this.#bench
    if (this.#has('held')) this.#held.add(name)
    else this.#held.delete(name)
    // Without memberlist, no speaker publishes a report.
    if (membership.members() !== undefined) membership.report(this.#reportOf(name), name)
    const usable = ['eth0', 'eth9'].filter(() => !this.#has('interface down'))
    membership.setInterfaces(name, this.#has('no list of interfaces') ? undefined : usable)
  }

  /** Undefined for upstream's speaker. The speaker of node-a is the one under test, so it is ours. */
  #reportOf(name: string): NodeReport | undefined {
    const report = aReport({
      forwarding: this.#has('kube-proxy failed') ? 'failed' : 'confirmed',
      failingPorts: SERVICES.filter(() => this.#has('port fails')).map(index => FIRST_PORT + index),
      downPeers: this.#has('peer down') ? [PEER.name] : [],
      outdated: this.#has('outdated'),
      keepsConnections: this.#has('no node agent') ? undefined : true,
      withoutNdp: this.#has('no link-local address') ? [UNNAMED_LINKS, 'eth0'] : undefined,
      subnets: POOLS.filter(() => !this.#has('off network')).map(pool => `10.0.${pool}.0/24`),
      addresses: this.#ownAddresses('floating address'),
    })
    if (name === 'node-a') return report
    return this.#has('upstream') ? undefined : report
  }

  #ownAddresses(trouble: string): string[] {
    return this.#has(trouble) ? [addressOf(this.#pick(SERVICES))] : []
  }

  #joinOrLeave(name: string): void {
    const { membership } = this.#bench
    const members = membership.members()
    if (members === undefined) return
    if (members.has(name) && this.#has('graceful stop')) membership.retirements.set(name, 0)
    else membership.retirements.delete(name)
    if (members.has(name) && this.#has('pause')) {
      const [report, interfaces] = [membership.reports().get(name), membership.interfaces().get(name)]
      this.#silent.set(name, { report, interfaces, wasHeld: this.#held.has(name) })
    } else this.#silent.delete(name)
    membership.set(...toggled(members, name))
  }

  #endSilence(name: string): void {
    if (this.#silent.delete(name)) this.#changeSpeaker(name)
  }

  #changeService(index: number): void {
    const host = this.#has('shared address') ? this.#pick([0, 1, 2]) : index
    const ipv6 = this.#has('dual-stack') ? [`2001:db8:${host % POOLS.length}::${host}`] : []
    const resource = service(`s${index}`, [addressOf(host), ...ipv6], {
      externalTrafficPolicy: this.#pick(['Local', 'Cluster']),
      healthCheckNodePort: FIRST_PORT + index,
      sessionAffinity: this.#has('affinity') ? 'ClientIP' : 'None',
    })
    const annotations: Record<string, string> = {}
    if (this.#has('moved')) annotations[PREFERRED_NODE_ANNOTATION] = this.#pick(ALL_NODES)
    if (this.#has('recorded owner')) annotations[OWNER_ANNOTATION] = this.#pick(ALL_NODES)
    const conditions = this.#has('owner in the status') ? [ownerRecord(this.#pick(ALL_NODES))] : []
    this.#bench.kube.put(services, {
      ...resource,
      metadata: { ...resource.metadata, annotations },
      status: { ...resource.status, conditions },
    })
    if (this.#has('Service deleted')) this.#bench.kube.remove(services, resource.metadata)
  }

  #changeEndpoints(index: number): void {
    const hosts = this.#has('no endpoints') ? [] : ALL_NODES.filter(() => this.#pick([true, true, false]))
    const resource = slice(`s${index}`, hosts)
    const terminating = { ready: false, serving: true, terminating: true }
    const endpoints = resource.endpoints!.map(one => ({
      ...one,
      conditions: this.#has('terminating') ? terminating : {},
    }))
    this.#bench.kube.put(endpointSlices, { ...resource, endpoints })
  }

  #changePool(index: number): void {
    const name = `pool-${index}`
    const common = { name, pools: new Set([name]), nodes: new Set(ALL_NODES), serviceSelectors: [] }
    this.#pools[index] = aPool({
      name,
      entries: [`10.0.${index}.0/${this.#has('small pool') ? 29 : 24}`, `2001:db8:${index}::/64`],
      ...(this.#has('Local Services share') && { shareLocalServices: true }),
    })
    const interfaces = this.#pick<L2Advertisement['interfaces']>(['all', 'all', new Set(['eth0']), new Set(['eth9'])])
    this.#layer2[index] = anAdvertisement({ ...common, interfaces })
    const aggregationLength = { ipv4: this.#pick([24, 32]), ipv6: 128 }
    this.#bgp[index] = { ...common, peers: 'all', aggregationLength, communities: [] }
    this.#configure()
  }

  #changeSelection(index: number, name: string): void {
    const [layer2, bgp] = [this.#layer2[index]!, this.#bgp[index]!]
    const part = this.#pick(['layer 2', 'preference', 'BGP'])
    if (part === 'layer 2') this.#layer2[index] = { ...layer2, nodes: toggled(layer2.nodes, name) }
    if (part === 'preference') this.#layer2[index] = { ...layer2, preferredNodes: new Map([[name, 10]]) }
    if (part === 'BGP') this.#bgp[index] = { ...bgp, nodes: toggled(bgp.nodes, name) }
    this.#configure()
  }

  #configure(): void {
    this.#bench.speaker.setConfig({
      pools: [...this.#pools],
      l2Advertisements: [...this.#layer2],
      bgp: { peers: [PEER], advertisements: [...this.#bgp], bfdProfiles: [], extras: '' },
    })
  }

  /** Each seed has its own odds: with every trouble at once, one would hide the other. */
  #has(trouble: string): boolean {
    if (!this.#odds.has(trouble)) this.#odds.set(trouble, this.#pick([0, 0, 0, 0.2, 0.7]))
    return this.#random.next() < this.#odds.get(trouble)!
  }

  #pick<T>(values: readonly T[]): T {
    return values[Math.floor(this.#random.next() * values.length)]!
  }
}

function addressOf(host: number): string {
  return `10.0.${host % POOLS.length}.${host}`
}

function ownerRecord(node: string) {
  const type = RECORDS.layer2Owner.condition
  return {
    type,
    status: 'True',
    reason: 'Annotated',
    message: node,
    lastTransitionTime: '2026-01-01T00:00:00Z',
  } as const
}

function toggled(names: ReadonlySet<string>, name: string): Set<string> {
  return new Set(names.has(name) ? [...names].filter(other => other !== name) : [...names, name])
}
