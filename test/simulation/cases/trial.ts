/** A simulated cluster for tests that choose their faults, and need finer times than a history has. */
import assert from 'node:assert/strict'
import { endpointSlices } from '../../../src/api/index.ts'
import { parseAddress } from '../../../src/core/ip/index.ts'
import { keyOf } from '../../../src/protocols/node-responder/index.ts'
import type { FaultKind } from '../../framework/faults/kinds.ts'
import { NeighborCache } from '../client/neighbor-cache.ts'
import { Cluster } from '../cluster.ts'
import { appPod, sliceObject } from '../kubernetes/objects.ts'
import { plainSetup, type ServicePlan, type Setup } from '../setup.ts'

export const LOSSY = { loss: 0.005, jitterMs: 2 }
/** Clients stay with a successor only where a move would reset their connections. Failovers are still fast. */
export const WITHOUT_AGENT = { keepConnections: false, flags: ['--failure-detection-time=400ms'] }
/** Heartbeats are back in the ring after this time, and the first announcements have ended. */
export const QUIET_MS = 6000
const STEP_MS = 5

export class Trial extends Cluster {
  readonly nodes = this.world.setup.nodes
  readonly #addresses = this.world.setup.services.flatMap(({ protocol, addresses }) =>
    protocol === 'layer2' ? addresses : [],
  )
  readonly #keys = this.#addresses.map(address => keyOf(parseAddress(address)!))
  readonly cache = new NeighborCache(this.world, this.#addresses)
  readonly #logged: unknown[] = []
  #faults = 0

  /** Connections are kept unless the change says otherwise, so that addresses leave a silent node at once. */
  static async start(nodes: number, change: Partial<Setup> = {}): Promise<Trial> {
    const trial = new Trial({ ...plainSetup(nodes), keepConnections: true, ...change })
    trial.world.onLog = (_, { event }) => trial.#logged.push(event)
    await trial.world.run(QUIET_MS + 1000 * trial.world.setup.holdDownSeconds)
    assert.ok(trial.isAmong(trial.nodes), trial.owners.join(' '))
    return trial
  }

  /** For each address, the nodes that have it in their responder's table. */
  get owners(): string[] {
    return this.ownersAmong(this.nodes)
  }

  /** For each address, the node to which the client sends. */
  get used(): (string | undefined)[] {
    return this.#addresses.map(address => this.cache.nodeOf(address))
  }

  ownersAmong(nodes: readonly string[]): string[] {
    return this.#keys.map(key => nodes.filter(node => this.machine(node).speaker?.thread.table.has(key)).join())
  }

  /** Whether exactly one of these nodes answers for each address. */
  isAmong(nodes: readonly string[]): boolean {
    return this.ownersAmong(nodes).every(owner => nodes.includes(owner))
  }

  except(...nodes: readonly string[]): string[] {
    return this.nodes.filter(node => !nodes.includes(node))
  }

  stateOf(node: string): string | undefined {
    return this.machine(node).speaker?.ours?.announcing.view().state
  }

  /** How many log lines of all speakers have had this event. */
  count(event: string): number {
    return this.#logged.filter(logged => logged === event).length
  }

  /** Any frame shows the nodes that their switch ports forward. */
  async broadcast(): Promise<void> {
    await this.world.run(1)
    this.world.segment.send('client', 'ipv4', new Uint8Array(60).fill(0xff))
  }

  /** The Service has a Pod on each node. That on this node begins to terminate, and still serves. */
  terminatePod(service: ServicePlan, node: string): void {
    const pods = this.nodes.map(one => appPod(service.app, one, true))
    const slice = sliceObject(service, pods)
    const conditions = { ready: false, serving: true, terminating: true }
    const endpoints = slice.endpoints!.map(one => (one.nodeName === node ? { ...one, conditions } : one))
    this.world.kube.put(endpointSlices, { ...slice, endpoints })
  }

  /** Returns its repair. */
  fault(kind: FaultKind, on: readonly string[] = [], towards?: readonly string[]): () => void {
    return this.inject({ id: ++this.#faults, kind, on, towards })
  }

  async during(ms: number, ...fault: Parameters<Trial['fault']>): Promise<void> {
    const repair = this.fault(...fault)
    await this.world.run(ms)
    repair()
  }

  async within(ms: number, condition: () => boolean): Promise<void> {
    for (let left = ms; left > 0 && !condition(); left -= STEP_MS) await this.world.run(STEP_MS)
    assert.ok(condition(), `not within ${ms} ms; owners: ${this.owners.join(' ')}`)
  }

  async expectOwners(withinMs: number, owners: readonly string[] | string): Promise<void> {
    await this.within(withinMs, () =>
      this.owners.every((owner, i) => owner === (Array.isArray(owners) ? owners[i] : owners)),
    )
  }

  async throughout(ms: number, condition: () => boolean): Promise<void> {
    for (let passed = 0; passed < ms; passed += STEP_MS) {
      await this.world.run(STEP_MS)
      assert.ok(condition(), `not after ${passed} ms; owners: ${this.owners.join(' ')}`)
    }
  }

  async expectNoMove(ms: number): Promise<void> {
    const state = () => [this.owners, this.count('serviceAnnounced')]
    const before = state()
    await this.world.run(ms)
    assert.deepEqual(state(), before)
  }
}
