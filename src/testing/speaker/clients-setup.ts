/** The real layer 2 of the speaker on node `a`, among nodes `a` to `d`. A test changes the cluster, and runs passes. */
import assert from 'node:assert/strict'
import type { VerdictListener } from '../../control/shared/node-verdict/index.ts'
import { ClientTracker } from '../../control/speaker/layer2/clients/index.ts'
import { admit, type ClusterState } from '../../core/announcement/index.ts'
import { formatAddress, type Mac } from '../../core/ip/index.ts'
import type { Departure, SpeakerLiveness } from '../../ports/index.ts'
import { FakeClock } from '../system/fake-clock.ts'
import { aClusterState, aNode, anAdvertisement, aService } from './cluster-state.ts'
import { FakeLifecycle, FakeMembership, FakeWatches } from './fake-speaker.ts'
import { startLayer2 } from './layer2-setup.ts'

const NODES = ['a', 'b', 'c', 'd']

class Speakers extends FakeMembership {
  readonly withoutApi = new Set<string>()
  readonly #departures = new Map<string, Departure>()

  add(node: string): void {
    this.retirements.delete(node)
    this.#departures.delete(node)
    this.set(...this.members()!, node)
  }

  /** With `stoppedMs`, the node has lost only its speaker, and still forwards. */
  remove(node: string, how: Departure, stoppedMs?: number): void {
    if (stoppedMs === undefined) this.retirements.delete(node)
    else this.retirements.set(node, stoppedMs)
    this.#departures.set(node, how)
    this.set(...[...this.members()!].filter(name => name !== node))
  }

  override livenessOf(node: string): SpeakerLiveness {
    return this.#departures.get(node) ?? 'alive'
  }

  macsOf(node: string): readonly Mac[] {
    return [node as Mac]
  }

  isolated(): ReadonlySet<string> {
    return this.withoutApi
  }
}

class SlowWatches extends FakeWatches {
  requests = 0
  /** How long the API server takes to answer. */
  delayMs = 0
  readonly #clock: FakeClock

  constructor(clock: FakeClock) {
    super()
    this.#clock = clock
  }

  override async roundTrip(): Promise<boolean> {
    this.requests++
    await new Promise<void>(resolve => this.#clock.after(this.delayMs, resolve))
    return super.roundTrip()
  }
}

export class ClientsSetup {
  readonly clock = new FakeClock()
  readonly speakers = new Speakers(NODES, 'a')
  readonly watches = new SlowWatches(this.clock)
  readonly lifecycle = new FakeLifecycle()
  /** The nodes that are being probed. */
  readonly probes = new Map<string, VerdictListener>()
  /** The nodes that have a Node object. */
  readonly nodes = new Set(NODES)
  /** The addresses of each Service. */
  readonly services = new Map([['web', ['10.0.0.1']]])
  /** The order of each election. Nodes that are not listed cannot announce. */
  order = NODES
  /** How many hashes the elections have computed. */
  hashes = 0
  readonly parts
  readonly tracker: ClientTracker

  constructor({ keepsConnections = false } = {}) {
    const { clock, speakers, watches, lifecycle, probes } = this
    lifecycle.set({ certainty: 'sure', isColdStart: true })
    const watch = (node: string, listener: VerdictListener) => {
      assert.ok(!probes.has(node), `${node} is probed twice`)
      probes.set(node, listener)
      return () => probes.delete(node)
    }
    this.parts = startLayer2({
      node: 'a',
      quietMs: 60_000,
      keepsConnections,
      membership: speakers,
      verdicts: { watch },
      clock,
      watches,
      lifecycle,
    })
    this.tracker = this.parts.tasks.find(task => task instanceof ClientTracker)!
  }

  /** Decides on all Services, and calls the protocol in the order in which the speaker does. */
  async pass(): Promise<void> {
    const { layer2 } = this.parts
    const state = this.#state()
    const planner = layer2.planner(state)
    const changed: string[] = []
    for (const service of state.services!()) {
      const admission = admit(service, state.config)
      assert.ok('pool' in admission)
      const before = layer2.addressesOf(service.key).map(formatAddress).join()
      const desired = planner.shouldAnnounce(admission)
      if (!('addresses' in desired)) {
        if (before !== '') layer2.deleteBalancer(service.key)
      } else if (before !== admission.addresses.map(formatAddress).join()) {
        layer2.setBalancer(service.key, desired)
        changed.push(service.key)
      }
    }
    await layer2.commit()
    for (const key of changed) layer2.reportBalancer(key)
  }

  #state(): ClusterState {
    const [service, ...others] = [...this.services].map(([name, ips]) => aService({ name, ips }))
    const advertisement = anAdvertisement({
      nodes: new Set(this.order.filter(node => this.nodes.has(node))),
      preferredNodes: new Map(this.order.map((node, place) => [node, 100 - place])),
    })
    const state = aClusterState({
      service,
      others,
      ads: [advertisement],
      nodes: [...this.nodes].map(name => aNode(name)),
      members: [...this.speakers.members()!],
    })
    const hash = (text: string) => {
      this.hashes++
      return state.hash(text)
    }
    return { ...state, hash, absentSpeakers: this.speakers.absentSpeakers() }
  }
}
