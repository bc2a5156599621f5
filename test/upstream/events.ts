/** What happens to the cluster. Each event hits all installations at the same moment. */
import assert from 'node:assert/strict'
import { availableParallelism } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import { ip } from '../../src/lab/index.ts'
import type { FaultKind } from '../framework/faults/kinds.ts'
import { setTable } from '../framework/faults/network.ts'
import { boundMs } from '../framework/guarantees/bounds.ts'
import { apply, client, kubectl, owner, plan } from '../framework/kubernetes/cluster.ts'
import { faults } from '../framework/kubernetes/faults.ts'
import { type Machine, SPEAKER } from '../framework/kubernetes/machine.ts'
import { OwnerWatch, REQUEST_INTERVAL_MS } from '../framework/kubernetes/owner-watch.ts'
import { limitCpu } from '../framework/kubernetes/setup/cgroups.ts'
import { BUSYBOX_IMAGE } from '../framework/kubernetes/setup/components.ts'
import { HEARTBEAT_PORTS, namespaceOf } from './installations.ts'
import type { Installation } from './results.ts'
import type { Router } from './router.ts'

export interface Scene {
  /** It announces the layer 2 addresses, except those of Services that are meant to be on another node. */
  readonly node: Machine
  readonly router: Router
  readonly installations: readonly Installation[]
  /** Those of IPv4. */
  readonly layer2Addresses: readonly string[]
  readonly shortageMs: number
  /** Opens the connections that the client holds, if the event `reusesPorts`. */
  reusePorts(): Promise<void>
}

export interface ClusterEvent {
  /** The event hits the first node, which has an API server. Other events hit the last one. */
  readonly hitsServer?: boolean
  readonly countsRestarts?: boolean
  /** The node returns with its Pods, so what lasting-harm.ts counts need not have been lost. */
  readonly countsLosses?: boolean
  /** The client makes short connections before the event, and opens those that it holds from the same ports. */
  readonly reusesPorts?: boolean
  /** All BGP sessions end, and can return when `run` has ended. */
  readonly timesSessions?: boolean
  run(scene: Scene): unknown
  /** Ends a fault that would last. */
  repair?(scene: Scene): unknown
  /** How long to wait for all clients to be served: before `repair`, or else after the cluster has recovered. */
  readonly maxSeconds?: number
}

/** Enough for Kubernetes to mark a node as not ready. */
export const WHOLE_OUTAGE_SECONDS = 90

const ONE_WAY_MS = 20_000

const NODES = plan.nodes.map(({ name }) => name)
const repair = () => faults.repairAll()
const allExcept = (node: string) => [...NODES, 'router', 'client'].filter(name => name !== node)

/** These faults hit the node one after the other, and last. */
function lasting(...kinds: FaultKind[]): ClusterEvent {
  return {
    async run({ node }) {
      for (const kind of kinds) await faults.inject(kind, node.name)
    },
    repair,
  }
}

export const EVENTS = {
  hang: lasting('node-hangs'),
  'server-hang': { ...lasting('node-hangs'), hitsServer: true },
  'kubeadm-reset': lasting('programs-killed'),
  'k3s-killall': lasting('node-reset', 'forwarding-dropped'),
  reboot: { run: ({ node }) => shutDown(node, 10_000), repair },
  'shutdown-evpn': {
    async run({ node }) {
      await faults.inject('arp-suppressed', node.name)
      await shutDown(node, 1000)
      assert.equal(await owner(node.plan.address), node.name, 'the switch does not answer for the node')
    },
    repair,
  },
  'power-loss': { ...lasting('reboot'), maxSeconds: WHOLE_OUTAGE_SECONDS },
  'server-power-loss': { ...lasting('reboot'), hitsServer: true },
  'power-loss-all': {
    run: () =>
      faults.during('reboot', NODES, async () => {
        await sleep(10_000)
        await ip(plan.client.netns, ['neighbor flush dev eth0']) // the entries would expire at random times
      }),
    maxSeconds: 90, // TCP's back-off has grown to a minute
  },
  'link-flap': { countsLosses: true, run: ({ node }) => faults.during('link-down', node.name, () => sleep(2000)) },
  'long-link-flap': {
    countsLosses: true,
    run: ({ node }) => faults.during('link-down', node.name, () => sleep(3500)),
  },
  pause: { countsLosses: true, run: ({ node }) => pause(node.name, 3000) },
  'pause-reused-ports': {
    reusesPorts: true,
    // By then, the addresses of `ha` have moved.
    run: ({ node, reusePorts }) => Promise.all([pause(node.name, 3000), sleep(1500).then(reusePorts)]),
  },
  pauses: { countsLosses: true, run: () => pauseInTurn(3000) },
  'long-pause': { countsLosses: true, run: ({ node }) => pause(node.name, 6000) },
  cut: {
    countsLosses: true,
    run: ({ node }) => faults.during('partition', node.name, () => sleep(15_000), allExcept(node.name)),
  },
  'cannot-send': {
    countsLosses: true,
    async run({ node }) {
      await dropSentFrames(node.name)
      // Otherwise chance would decide whether a wrong owner sends a gratuitous packet before it has caught up.
      await whileClientForgets(0.1, () => sleep(2000))
    },
  },
  'cannot-receive': {
    countsLosses: true,
    run: ({ node }) => faults.during('one-way-loss', allExcept(node.name), () => sleep(ONE_WAY_MS), [node.name]),
  },
  'pauses-after-cut': {
    async run({ node }) {
      await dropSentFrames(node.name)
      await sleep(35_000) // all looks well again, but a wrong verdict from the outage may live on
      await pauseInTurn(2000)
    },
  },
  'filtered-pause': {
    async run(scene) {
      const filter = `chain input { type filter hook input priority 0; udp dport { ${HEARTBEAT_PORTS} } drop; }`
      await setTable(scene.node.plan, 'heartbeats', [filter])
      await pauseAndExpectOneOwner(scene).finally(() => setTable(scene.node.plan, 'heartbeats', []))
    },
  },
  'half-deaf-pause': {
    run: scene =>
      faults.during('one-way-loss', NODES.slice(1, 3), () => pauseAndExpectOneOwner(scene), [scene.node.name]),
  },
  'link-loss': {
    ...lasting('link-down'),
    async repair() {
      await repair()
      // Upstream's speakers look for lost members once a minute. Its return is not over while it has two owners.
      await sleep(65_000)
    },
  },
  'switch-reboot': {
    timesSessions: true,
    run: () => faults.during('link-down', [...NODES, 'router', 'client'], () => sleep(20_000)),
  },
  'router-reboot': {
    run: ({ router }) =>
      faults.during('router-reboot', 'router', async () => {
        await router.kill()
        await sleep(40_000)
        await router.start()
      }),
    maxSeconds: 90,
  },
  'frozen-speaker': {
    async run({ node, installations }) {
      assert.equal((await node.find(SPEAKER)).length, installations.length)
      await faults.inject('speaker-frozen', node.name)
    },
    repair,
  },
  'speaker-stall': { run: ({ node }) => faults.during('speaker-frozen', node.name, () => sleep(3000)) },
  rollout: { run: ({ installations }) => Promise.all(installations.map(rollOutSpeakers)) },
  'restart-reused-ports': {
    reusesPorts: true,
    run: scene => withoutSpeakers(scene, scene.reusePorts),
  },
  'rollout-new-clients': {
    run: ({ installations }) =>
      whileClientForgets(1, async () => {
        // In turn: a real node starts one speaker, and three would compete for its CPU time.
        for (const installation of installations) await rollOutSpeakers(installation)
      }),
  },
  drain: {
    run: ({ node }) => kubectl('drain', node.name, '--ignore-daemonsets', '--timeout=2m'),
    repair: ({ node }) => kubectl('uncordon', node.name),
  },
  'delete-node': {
    run: ({ node }) => kubectl('delete', 'node', node.name),
    repair: ({ node }) => restartDaemons(node, 0), // a kubelet registers only when it starts
  },
  'kubelet-restart': { run: ({ node }) => restartDaemons(node, 10_000) },
  'api-restart': { hitsServer: true, run: () => faults.during('api-server-stopped', [], () => sleep(10_000)) },
  'cpu-shortage': {
    countsRestarts: true,
    async run({ node, shortageMs }) {
      await apply(busyPod(node.name))
      await kubectl('wait', '--namespace=default', '--for=condition=Ready', 'pod/busy')
      limitCpu(node.plan.netns, 0.5) // the other nodes share the machine, and must not be short too
      await sleep(shortageMs)
      limitCpu(node.plan.netns, 'unlimited')
      await kubectl('delete', '--namespace=default', 'pod/busy')
    },
  },
} satisfies Record<string, ClusterEvent>

export type EventName = keyof typeof EVENTS

/** As in the snapshot of a virtual machine, the node keeps its carrier, and neither runs nor gets frames. */
function pause(node: string, ms: number): Promise<void> {
  return faults.during('partition', node, () => faults.during('node-hangs', node, () => sleep(ms)), allExcept(node))
}

/** The node pauses when the speakers have settled with another fault, which goes on. */
async function pauseAndExpectOneOwner({ node, layer2Addresses }: Scene): Promise<void> {
  await sleep(boundMs('served'))
  await pause(node.name, 3000)
  await sleep(boundMs('served-return'))
  const watch = await OwnerWatch.start(layer2Addresses)
  await sleep(ONE_WAY_MS).finally(() => watch.stop())
  const overlapMs = watch.longestOverlap() * REQUEST_INTERVAL_MS
  assert.ok(overlapMs < boundMs('one-owner'), `an address had two owners for ${overlapMs / 1000} s`)
}

async function pauseInTurn(ms: number): Promise<void> {
  for (const node of NODES.toReversed()) {
    await pause(node, ms)
    await sleep(5000)
  }
}

function dropSentFrames(node: string): Promise<void> {
  return faults.during('one-way-loss', node, () => sleep(ONE_WAY_MS), allExcept(node))
}

/** The client forgets its ARP and NDP entries at this interval, so it uses whichever node answers first. */
async function whileClientForgets(seconds: number, work: () => Promise<unknown>): Promise<void> {
  const forgetting = client.start(['sh', '-c', `while sleep ${seconds}; do ip neighbor flush dev eth0; done`])
  await work().finally(() => forgetting.kill())
}

async function shutDown({ name }: Machine, powerOffAfterMs: number): Promise<void> {
  await faults.inject('node-shutdown', name)
  await sleep(powerOffAfterMs)
  await faults.inject('reboot', name)
}

function restartDaemons({ name }: Machine, downMs: number): Promise<void> {
  return faults.during('kubelet-stopped', name, () => faults.during('kube-proxy-stopped', name, () => sleep(downMs)))
}

async function rollOutSpeakers(installation: Installation): Promise<void> {
  const speakers = [`--namespace=${namespaceOf(installation)}`, 'daemonset/speaker']
  await kubectl('rollout', 'restart', ...speakers)
  await kubectl('rollout', 'status', '--timeout=4m', ...speakers)
}

/** Deletes the node's speakers. A taint keeps the new ones away until the work is done. */
async function withoutSpeakers({ node: { name }, installations }: Scene, work: () => Promise<void>): Promise<void> {
  const taint = 'example.com/restart:NoSchedule'
  const speaker = ['pod', '--selector=component=speaker', `--field-selector=spec.nodeName=${name}`]
  await kubectl('taint', 'node', name, taint)
  try {
    await Promise.all(installations.map(one => kubectl('delete', `--namespace=${namespaceOf(one)}`, ...speaker)))
    await work()
  } finally {
    await kubectl('taint', 'node', name, `${taint}-`)
  }
}

/** It uses every core. With its request it comes before Pods that have none. */
function busyPod(nodeName: string): string {
  return `
apiVersion: v1
kind: Pod
metadata: { name: busy, namespace: default }
spec:
  nodeName: ${nodeName}
  terminationGracePeriodSeconds: 1
  containers:
    - name: busy
      image: ${BUSYBOX_IMAGE}
      command: [sh, -c, '${'while :; do :; done & '.repeat(availableParallelism())}wait']
      resources: { requests: { cpu: 100m } }`
}
