/** The faults that are a single change, or that change objects. node-switches.ts has the states of a node. */
import { setTimeout as sleep } from 'node:timers/promises'
import { nodes, secrets } from '../../../src/api/index.ts'
import { type NodePlan, renumberNode } from '../../../src/lab/index.ts'
import type { Controls } from './controls.ts'
import type { ActiveFaults, Fault, FaultKind } from './kinds.ts'
import { addressesOf, setArpSuppression, setTable } from './network.ts'

export interface Action {
  inject?(fault: Fault, active: ActiveFaults): Promise<unknown>
  repair?(fault: Fault): Promise<unknown>
}

export type Actions = Partial<Record<FaultKind, Action>>

const MEMBERLIST_SECRET = { namespace: 'metallb-system', name: 'memberlist' }
/** Longer than a controller that was cut off needs to notice its dead watch. */
const RESTORE_MS = 90_000
const BURST_NODES = 40
const DROP_FORWARDED = 'chain forward { type filter hook forward priority 0; policy drop; }'

export function actionsOf(controls: Controls): Actions {
  const { plan, kube } = controls
  const onEachNode = (change: (node: NodePlan) => Promise<unknown>) => (fault: Fault) =>
    Promise.all(plan.nodes.filter(({ name }) => fault.on.includes(name)).map(change))
  const burstOf = ({ id }: Fault) => Array.from({ length: BURST_NODES }, (_, i) => `burst-${id}-${i}`)
  const otherAddressOf = (node: NodePlan) => addressesOf(node).find(address => address !== node.address)!
  return {
    'speaker-killed': { inject: onEachNode(node => controls.signalSpeaker(node, 'SIGKILL')) },
    rollout: { inject: () => controls.beginRollout() },
    'controller-killed': {
      inject: () => controls.killController(),
      repair: () => controls.startController(),
    },
    'api-server-stopped': {
      inject: () => controls.setApiServer(false),
      repair: () => controls.setApiServer(true),
    },
    'node-removed': { inject: onEachNode(({ name }) => kube.delete(nodes, { name })) },
    'node-renumbered': {
      inject: onEachNode(node => renumberNode(plan, node, otherAddressOf(node))),
      repair: onEachNode(node => controls.reportAddress(node)),
    },
    'node-burst': {
      async inject(fault) {
        for (const name of burstOf(fault)) await kube.create(nodes, { metadata: { name } })
      },
      async repair(fault) {
        for (const name of burstOf(fault)) await kube.delete(nodes, { name })
      },
    },
    'memberlist-secret-deleted': {
      inject: () => kube.delete(secrets, MEMBERLIST_SECRET),
      repair: ({ id }) => useRestoredKey(controls, plan.nodes[id % plan.nodes.length]!),
    },
    'forwarding-dropped': {
      inject: onEachNode(node => setTable(node, 'host', [DROP_FORWARDED])),
      repair: onEachNode(node => setTable(node, 'host', [])),
    },
    'arp-suppressed': {
      inject: onEachNode(node => setArpSuppression(plan, node, true)),
      repair: onEachNode(node => setArpSuppression(plan, node, false)),
    },
  }
}

/** A new key shows only when the next controller has written it, and one speaker has read it before the others. */
async function useRestoredKey(controls: Controls, node: NodePlan): Promise<void> {
  const deadline = Date.now() + RESTORE_MS
  const query = { namespace: MEMBERLIST_SECRET.namespace, fieldSelector: `metadata.name=${MEMBERLIST_SECRET.name}` }
  while (Date.now() < deadline && (await controls.kube.list(secrets, query)).length === 0) await sleep(500)
  await controls.killController()
  await controls.startController()
  await controls.replaceSpeaker(node)
}
