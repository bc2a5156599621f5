/** Injects and repairs faults. A fault is recorded before it begins and after it has ended. */
import { setTimeout as sleep } from 'node:timers/promises'
import { ipAddressPools, nodes, pods, secrets, services } from '../../src/api/index.ts'
import { Applier, faultRules, inside, ip, must, NO_FAULTS, type NodePlan } from '../../src/lab/index.ts'
import { ActiveFaults, type Fault, type FaultKind } from '../framework/faults/kinds.ts'
import { NODES, type ScheduledFault } from '../framework/faults/scenario.ts'
import type { Recorder } from '../framework/guarantees/history.ts'
import { signalSpeaker } from './record/speakers.ts'
import type { Testbed } from './testbed/testbed.ts'
import { addressesOf, NAMESPACE, OVERLAPPING_POOL, PEER_SECRET, pod, service } from './workload.ts'

const MEMBERLIST_SECRET = { namespace: NAMESPACE, name: 'memberlist' }
/** Longer than a controller that was cut off needs to notice its dead watch. */
const RESTORE_MS = 90_000
const BURST = { nodes: 40, services: 8 }
const DELETE_RULES = ['ip', 'ip6'].map(ip => `add table ${ip} kube-proxy; delete table ${ip} kube-proxy`).join(';')

/** Faults of one group wait for each other. Without a running controller nobody knows the memberlist key. */
const GROUPS: Partial<Record<FaultKind, FaultKind>> = {
  'memberlist-secret-deleted': 'controller-killed',
  'node-renumbered': 'node-removed',
}

/** What a fault does beside the state of nodes and network. `lasts` resolves when the fault is to end. */
type Action = (fault: Fault, lasts: () => Promise<void>) => Promise<unknown>

export class Injector {
  readonly #testbed: Testbed
  readonly #record: Recorder
  readonly #applier: Applier
  readonly #queues = new Map<string, Promise<void>>()
  #active = new ActiveFaults()

  constructor(testbed: Testbed, record: Recorder) {
    this.#testbed = testbed
    this.#record = record
    this.#applier = new Applier(testbed.kube)
  }

  /** Resolves when the last fault is repaired. */
  async run(schedule: readonly ScheduledFault[]): Promise<void> {
    const runs = schedule.map(async ({ beginMs, endMs, ...fault }) => {
      await sleep(beginMs)
      const queue = fault.kind === 'link-down' ? `${fault.id}` : (GROUPS[fault.kind] ?? fault.kind)
      await this.#inTurn(queue, () => this.#inject(fault, endMs - beginMs))
    })
    await Promise.all(runs)
  }

  /** The status is not clean while no node with a BGPPeer has a local endpoint. */
  restorePods(): Promise<void> {
    return this.#movePods({ id: 0, kind: 'pods-move', on: NODES }, async () => {})
  }

  #inTurn(queue: string, work: () => Promise<void>): Promise<void> {
    const done = (this.#queues.get(queue) ?? Promise.resolve()).then(work)
    this.#queues.set(queue, done)
    return done
  }

  async #inject(fault: Fault, durationMs: number): Promise<void> {
    await this.#inTurn('machines', async () => {
      this.#record({ kind: 'fault', fault })
      await this.#changeTo(this.#active.with(fault))
    })
    const over = sleep(durationMs)
    await this.#actions[fault.kind]?.(fault, () => over)
    await over
    await this.#inTurn('machines', async () => {
      await this.#changeTo(this.#active.without(fault))
      this.#record({ kind: 'repair', fault })
    })
  }

  async #changeTo(after: ActiveFaults): Promise<void> {
    const { plan } = this.#testbed
    const before = this.#active
    this.#active = after
    if (before.dropped.join() !== after.dropped.join()) {
      const input = faultRules({ ...NO_FAULTS, oneWay: after.dropped })
      await must([...inside(plan.switch), 'nft', '-f', '-'], { input })
    }
    await Promise.all(plan.nodes.map(node => this.#changeNode(node, before, after)))
  }

  async #changeNode(node: NodePlan, before: ActiveFaults, after: ActiveFaults): Promise<void> {
    const testbed = this.#testbed
    const { name } = node
    const follow = (isOn: (faults: ActiveFaults) => boolean) => (set: (isOn: boolean) => unknown) =>
      isOn(before) === isOn(after) ? undefined : set(isOn(after))
    const power = follow(faults => faults.hasPower(name))
    const link = follow(faults => faults.hasLink(name))
    const api = follow(faults => faults.reachesApi(name, testbed.apiNode))
    const kubeProxy = follow(faults => faults.runsKubeProxy(name))
    const healthPort = follow(faults => faults.hit(name, 'health-port-opens'))
    const frozen = follow(faults => faults.hit(name, 'speaker-frozen'))
    await power(isOn => this.#setPower(node, isOn))
    await Promise.all([
      api(isOn => testbed.setApiAccess(node, isOn)),
      link(isOn => ip(testbed.plan.switch, [`link set ${name} ${isOn ? 'up' : 'down'}`])),
    ])
    await kubeProxy(isOn => testbed.setKubeProxy(node, isOn))
    await power(isOn => isOn || must([...inside(node.netns), 'nft', DELETE_RULES]))
    await healthPort(isOn => testbed.setHealthPort!(node, isOn))
    frozen(isOn => signalSpeaker(node, isOn ? 'SIGSTOP' : 'SIGCONT'))
  }

  async #setPower(node: NodePlan, isOn: boolean): Promise<void> {
    await this.#testbed.setKubelet(node, isOn)
    if (!isOn) signalSpeaker(node, 'SIGKILL')
  }

  readonly #actions: Partial<Record<FaultKind, Action>> = {
    'node-removed': fault => this.#testbed.kube.delete(nodes, { name: this.#nodeOf(fault).name }),
    'node-renumbered': fault => {
      const node = this.#nodeOf(fault)
      return this.#testbed.renumber!(node, addressesOf(node).find(address => address !== node.address)!)
    },
    'node-burst': async ({ id }, lasts) => {
      const { kube } = this.#testbed
      const names = Array.from({ length: BURST.nodes }, (_, i) => `burst-${id}-${i}`)
      for (const name of names) await kube.create(nodes, { metadata: { name } })
      await lasts()
      for (const name of names) await kube.delete(nodes, { name })
    },
    'service-burst': async ({ id }, lasts) => {
      const burst = Array.from({ length: BURST.services }, (_, i) =>
        service({ name: `burst-${id}-${i}`, protocol: 'layer2', policy: 'Cluster' }),
      )
      const early = burst.slice(0, BURST.services / 2)
      await this.#applier.apply(early)
      await lasts()
      // The later ones may get the addresses that are being released.
      const deleting = early.map(({ metadata }) => this.#testbed.kube.delete(services, metadata))
      await Promise.all([...deleting, this.#applier.apply(burst.slice(early.length))])
      await sleep(2000)
      for (const { metadata } of burst.slice(early.length)) await this.#testbed.kube.delete(services, metadata)
    },
    'speaker-killed': async fault => signalSpeaker(this.#nodeOf(fault), 'SIGKILL'),
    'controller-killed': async (_, lasts) => {
      await this.#testbed.killController()
      await lasts()
      await this.#testbed.startController()
    },
    rollout: () => this.#testbed.beginRollout(),
    'peer-secret-missing': async (_, lasts) => {
      await this.#testbed.kube.delete(secrets, PEER_SECRET.metadata)
      await lasts()
      await this.#applier.apply([PEER_SECRET])
    },
    'memberlist-secret-deleted': (fault, lasts) => this.#deleteMemberlistSecret(fault, lasts),
    'invalid-configuration': async (_, lasts) => {
      await this.#applier.apply([OVERLAPPING_POOL])
      await lasts()
      await this.#testbed.kube.delete(ipAddressPools, OVERLAPPING_POOL.metadata)
    },
    'pods-move': (fault, lasts) => this.#movePods(fault, lasts),
  }

  /** A new key shows only when the next controller has written it, and one speaker has read it before the others. */
  async #deleteMemberlistSecret({ id }: Fault, lasts: () => Promise<void>): Promise<void> {
    const testbed = this.#testbed
    const { kube, plan } = testbed
    await kube.delete(secrets, MEMBERLIST_SECRET)
    await lasts()
    const deadline = Date.now() + RESTORE_MS
    const query = { namespace: NAMESPACE, fieldSelector: `metadata.name=${MEMBERLIST_SECRET.name}` }
    while (Date.now() < deadline && (await kube.list(secrets, query)).length === 0) await sleep(500)
    await testbed.killController()
    await testbed.startController()
    await testbed.replaceSpeaker(plan.nodes[id % plan.nodes.length]!)
  }

  /** A node without the API server would not start its Pod, so it gets none. */
  async #movePods({ id, on }: Fault, lasts: () => Promise<void>): Promise<void> {
    const { kube, apiNode } = this.#testbed
    const targets = on.filter(node => this.#active.reachesApi(node, apiNode))
    if (targets.length === 0) return
    const old = await kube.list(pods, { namespace: 'default', labelSelector: 'policy=Local' })
    const added = targets.filter(node => !old.some(({ spec }) => spec?.nodeName === node))
    await this.#applier.apply(added.map(node => pod(`local-${id}-${node}`, 'Local', node)))
    await lasts()
    for (const { metadata, spec } of old) if (!targets.includes(spec?.nodeName ?? '')) await kube.delete(pods, metadata)
  }

  #nodeOf({ on }: Fault): NodePlan {
    return this.#testbed.plan.nodes.find(({ name }) => name === on[0])!
  }
}
