/** Injects the faults of a schedule at their times. Those that change the objects of workload.ts are written here. */
import { setTimeout as sleep } from 'node:timers/promises'
import { ipAddressPools, type PodResource, pods, secrets, services } from '../../src/api/index.ts'
import type { Action, Actions } from '../framework/faults/actions.ts'
import { Injector } from '../framework/faults/injector.ts'
import { ActiveFaults, type Fault, type FaultKind } from '../framework/faults/kinds.ts'
import { NODES, type ScheduledFault } from '../framework/faults/scenario.ts'
import type { Recorder } from '../framework/guarantees/history.ts'
import type { Testbed } from '../framework/testbed/index.ts'
import { OVERLAPPING_POOL, PEER_SECRET, pod, service } from './workload.ts'

/** For each half of a burst. */
const BURST_SERVICES = 4

/** Faults of one group wait for each other. */
const GROUPS: Partial<Record<FaultKind, FaultKind>> = {
  'memberlist-secret-deleted': 'controller-killed', // without a running controller nobody knows the memberlist key
  'node-renumbered': 'node-removed',
  'speaker-killed': 'node-hangs', // with cgroup v1, a frozen speaker would end only when its node wakes
}

/** Resolves when the last fault is repaired. */
export async function runSchedule(testbed: Testbed, schedule: readonly ScheduledFault[], record: Recorder) {
  const faults = new Injector(testbed.controls, { record, actions: workloadActions(testbed) })
  const queues = new Map<string, Promise<void>>()
  const runs = schedule.map(async ({ id, kind, on, towards, beginMs, endMs }) => {
    await sleep(beginMs)
    const queue = kind === 'link-down' ? `${id}` : (GROUPS[kind] ?? kind)
    const previous = queues.get(queue) ?? Promise.resolve()
    const done = previous.then(() => faults.during(kind, on, () => sleep(endMs - beginMs), towards))
    queues.set(queue, done)
    await done
  })
  await Promise.all(runs)
}

/** The status is not clean while no node with a BGPPeer has a local endpoint. */
export async function restorePods(testbed: Testbed): Promise<void> {
  await movingPods(testbed).inject!({ id: 0, kind: 'pods-move', on: NODES }, new ActiveFaults())
}

function workloadActions(testbed: Testbed): Actions {
  const { kube } = testbed
  const burst = ({ id }: Fault, half: string) =>
    Array.from({ length: BURST_SERVICES }, (_, i) =>
      service({ name: `burst-${id}-${half}-${i}`, protocol: 'layer2', policy: 'Cluster' }),
    )
  const deleteBurst = (fault: Fault, half: string) =>
    Promise.all(burst(fault, half).map(({ metadata }) => kube.delete(services, metadata)))
  return {
    'service-burst': {
      inject: fault => testbed.apply(burst(fault, 'early')),
      async repair(fault) {
        // The later ones may get the addresses that are being released.
        await Promise.all([deleteBurst(fault, 'early'), testbed.apply(burst(fault, 'late'))])
        await sleep(2000)
        await deleteBurst(fault, 'late')
      },
    },
    'peer-secret-missing': {
      inject: () => kube.delete(secrets, PEER_SECRET.metadata),
      repair: () => testbed.apply([PEER_SECRET]),
    },
    'invalid-configuration': {
      inject: () => testbed.apply([OVERLAPPING_POOL]),
      repair: () => kube.delete(ipAddressPools, OVERLAPPING_POOL.metadata),
    },
    'pods-move': movingPods(testbed),
  }
}

/** The new Pods start with the fault, and the old ones go with its repair. */
function movingPods(testbed: Testbed): Action {
  const { kube, controls } = testbed
  let leaving: PodResource[] = []
  return {
    async inject({ id, on }, active) {
      // Other nodes would not start their Pods.
      const targets = on.filter(node => active.runsPrograms(node) && active.reachesApi(node, controls.apiNode))
      const old = await kube.list(pods, { namespace: 'default', labelSelector: 'policy=Local' })
      const added = targets.filter(node => !old.some(({ spec }) => spec?.nodeName === node))
      await testbed.apply(added.map(node => pod(`local-${id}-${node}`, 'Local', node)))
      leaving = targets.length === 0 ? [] : old.filter(({ spec }) => !targets.includes(spec?.nodeName ?? ''))
    },
    async repair() {
      for (const { metadata } of leaving) await kube.delete(pods, metadata)
    },
  }
}
