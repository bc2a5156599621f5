/** What happens to the cluster. Each event hits all installations at the same moment. */
import assert from 'node:assert/strict'
import { availableParallelism } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import { ip, must } from '../../src/lab/index.ts'
import { apply, client, kubectl, owner, plan, setPort } from '../framework/kubernetes/cluster.ts'
import { deleteRules } from '../framework/kubernetes/daemons.ts'
import { ALL_PROCESSES, type Machine, onAllMachines } from '../framework/kubernetes/machine.ts'
import { limitCpu, setFrozen } from '../framework/kubernetes/setup/cgroups.ts'
import { BUSYBOX_IMAGE } from '../framework/kubernetes/setup/components.ts'
import { namespaceOf } from './installations.ts'
import type { Installation } from './results.ts'
import type { Router } from './router.ts'

export interface Scene {
  /** It announces all layer 2 addresses. */
  readonly node: Machine
  readonly router: Router
  readonly installations: readonly Installation[]
  readonly shortageMs: number
}

export interface ClusterEvent {
  /** The event hits the first node, which has an API server. Other events hit the last one. */
  readonly hitsServer?: boolean
  readonly countsRestarts?: boolean
  run(scene: Scene): unknown
  /** Ends a fault that would last. */
  repair?(scene: Scene): unknown
  /** How long to wait for all clients to be served: before `repair`, or else after the cluster has recovered. */
  readonly maxSeconds?: number
}

const SPEAKER = /\bspeaker .*--lb-class=/
const DROP_FORWARDED =
  'add table inet host; add chain inet host forward { type filter hook forward priority 0; policy drop; }'

const hang: ClusterEvent = {
  run: ({ node }) => setFrozen(node.plan.netns, true),
  repair: ({ node }) => setFrozen(node.plan.netns, false),
}

const powerLoss: ClusterEvent = {
  run: ({ node }) => node.powerOff(),
  repair: ({ node }) => node.powerOn(),
}

export const EVENTS = {
  hang,
  'server-hang': { ...hang, hitsServer: true },
  'kubeadm-reset': {
    run: ({ node }) => node.stopKubernetes(),
    repair: ({ node }) => node.startDaemons(),
  },
  'k3s-killall': {
    async run({ node }) {
      await node.stopKubernetes()
      await deleteRules(node.name)
      await node.must(['nft', DROP_FORWARDED])
    },
    async repair({ node }) {
      await deleteRules(node.name)
      await node.startDaemons()
    },
  },
  reboot: {
    async run({ node }) {
      await node.signal(ALL_PROCESSES, 'SIGTERM')
      await sleep(10_000)
      await node.powerOff()
    },
    repair: ({ node }) => node.powerOn(),
  },
  'shutdown-evpn': {
    async run({ node }) {
      await setArpSuppression(node, true)
      await node.signal(ALL_PROCESSES, 'SIGTERM')
      await sleep(1000)
      await node.powerOff()
      assert.equal(await owner(node.plan.address), node.name, 'the switch does not answer for the node')
    },
    async repair({ node }) {
      await setArpSuppression(node, false)
      await node.powerOn()
    },
  },
  'power-loss': { ...powerLoss, maxSeconds: 90 }, // enough for Kubernetes to mark the node as not ready
  'server-power-loss': { ...powerLoss, hitsServer: true },
  'power-loss-all': {
    async run() {
      await onAllMachines(node => node.powerOff())
      await sleep(10_000)
      await ip(plan.client.netns, ['neighbor flush dev eth0']) // the entries would expire at random times
      await onAllMachines(node => node.powerOn())
    },
    maxSeconds: 90, // TCP's back-off has grown to a minute
  },
  'link-flap': { run: ({ node }) => cutLinks([node], 2000) },
  'switch-reboot': { run: () => cutLinks([...plan.nodes, plan.router, plan.client], 20_000) },
  'router-reboot': {
    async run({ router }) {
      await setPort(plan.router.name, 'down')
      await router.kill()
      await sleep(40_000)
      await router.start()
      await setPort(plan.router.name, 'up')
    },
    maxSeconds: 90,
  },
  'frozen-speaker': {
    run: async ({ node, installations }) => assert.equal(await node.signal(SPEAKER, 'SIGSTOP'), installations.length),
    repair: ({ node }) => node.signal(SPEAKER, 'SIGCONT'),
  },
  rollout: { run: ({ installations }) => Promise.all(installations.map(rollOutSpeakers)) },
  'rollout-new-clients': {
    async run({ installations }) {
      const forgetting = client.start(['sh', '-c', 'while sleep 1; do ip neighbor flush dev eth0; done'])
      try {
        // In turn: a real node starts one speaker, and three would compete for its CPU time.
        for (const installation of installations) await rollOutSpeakers(installation)
      } finally {
        forgetting.kill()
      }
    },
  },
  drain: {
    run: ({ node }) => kubectl('drain', node.name, '--ignore-daemonsets', '--timeout=2m'),
    repair: ({ node }) => kubectl('uncordon', node.name),
  },
  'delete-node': {
    run: ({ node }) => kubectl('delete', 'node', node.name),
    repair: ({ node }) => restart(node, /^(kubelet|kube-proxy) /, 0), // a kubelet registers only when it starts
  },
  'kubelet-restart': { run: ({ node }) => restart(node, /^(kubelet|kube-proxy) /, 10_000) },
  'api-restart': { hitsServer: true, run: ({ node }) => restart(node, /^kube-apiserver /, 10_000) },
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

async function cutLinks(machines: readonly { name: string }[], downMs: number): Promise<void> {
  await Promise.all(machines.map(({ name }) => setPort(name, 'down')))
  await sleep(downMs)
  await Promise.all(machines.map(({ name }) => setPort(name, 'up')))
}

/** The switch answers ARP and NDP for the node's own addresses, also when the node is off (RFC 9161). */
async function setArpSuppression(node: Machine, isOn: boolean): Promise<void> {
  const { name, mac, address, address6 } = node.plan
  const verb = isOn ? 'replace' : 'delete'
  await must(['bridge', '-n', plan.switch, 'fdb', verb, mac, 'dev', name, 'master', 'static'])
  await ip(
    plan.switch,
    [address, address6].map(one => `neighbor ${verb} ${one} lladdr ${mac} dev br0`),
  )
  await setPort(name, 'type', 'bridge_slave', 'neigh_suppress', isOn ? 'on' : 'off')
}

async function restart(node: Machine, daemons: RegExp, downMs: number): Promise<void> {
  await node.kill(daemons)
  await sleep(downMs)
  await node.startDaemons()
}

async function rollOutSpeakers(installation: Installation): Promise<void> {
  const speakers = [`--namespace=${namespaceOf(installation)}`, 'daemonset/speaker']
  await kubectl('rollout', 'restart', ...speakers)
  await kubectl('rollout', 'status', '--timeout=4m', ...speakers)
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
