/** Bugs that the seeds of CI must find. Each is a small change to the product's source. */
import { readFileSync } from 'node:fs'
import type { FaultKind } from '../../framework/faults/kinds.ts'
import type { Setup } from '../setup.ts'

export interface PlantedFault {
  readonly name: string
  /** Below src. */
  readonly file: string
  readonly change: readonly [from: string, to: string]
  /** The guarantee that it breaks. */
  readonly breaks: string
  /** To save time, only the seeds with one of these faults run, and only those with this option. */
  readonly during: readonly FaultKind[]
  readonly option?: keyof Setup
  /** CI's sample of the hand-overs whose names begin so runs before the seeds. */
  readonly handovers?: string
}

export const PLANTED_FAULTS: readonly PlantedFault[] = [
  {
    name: 'clients stay 11 s with a hung node',
    file: 'control/shared/node-verdict/probe.ts',
    change: ['export const RESPONSE_MS =', 'export const RESPONSE_MS = 7000 +'],
    breaks: 'served',
    during: ['node-hangs'],
  },
  {
    name: "a route stays after the node's last Local endpoint went",
    file: 'core/announcement/bgp.ts',
    change: ['if (service.localTrafficPolicy && !serving.some(', 'if (false && !serving.some('],
    breaks: 'stops',
    during: ['pods-move'],
  },
  {
    name: 'a link flap moves an address whose connections are not kept',
    file: 'core/announcement/failover-time.ts',
    change: ['if (node === undefined) return undefined', 'return undefined'],
    breaks: 'short-outage',
    during: ['link-down'],
  },
  {
    name: 'a node that returns announces before its agent has the claims of the others',
    file: 'control/speaker/layer2/ownership/answering.ts',
    change: ['if (!nodesKeeping?.size)', 'if (true)'],
    breaks: 'connections-kept',
    during: ['node-hangs'],
    option: 'keepConnections',
    handovers: 'pause/frozen-agent/new',
  },
  {
    name: 'a node stops answering before the one that has returned begins',
    file: 'control/speaker/layer2/ownership/answering.ts',
    change: ['canServe && ownerAmong', 'false'],
    breaks: 'always-answered',
    during: ['link-down'],
    option: 'keepConnections',
  },
  {
    name: 'a minority keeps announcing',
    file: 'core/announcement/layer2.ts',
    change: ['const announces = wins && veto === undefined', 'const announces = wins'],
    breaks: 'stops',
    during: ['partition', 'one-way-loss'],
    option: 'requireMajority',
  },
  {
    name: 'the exclude label is ignored',
    file: 'core/announcement/eligibility.ts',
    change: ['Object.hasOwn(labels, EXCLUDE_LABEL)', 'false'],
    breaks: 'stops',
    during: ['node-excluded'],
  },
  {
    name: 'fast endpoint removal does nothing',
    file: 'control/shared/dead-nodes/endpoints.ts',
    change: ['remove: true', 'remove: false'],
    breaks: 'endpoints-removed',
    during: ['reboot', 'link-down'],
    option: 'fastEndpointRemoval',
  },
  {
    name: "a report is judged by the time of the speaker's clock",
    file: 'control/shared/dead-nodes/freshness.ts',
    change: [
      'isFresh({ request }: Finding): boolean {',
      'isFresh({ request, timeMs }: Finding) { return Math.abs(this.#options.clock.now() - timeMs) <= FRESH_MS;',
    ],
    breaks: 'endpoints-removed',
    during: ['reboot', 'link-down'],
    option: 'fastEndpointRemoval',
  },
  {
    name: 'a drained node keeps its addresses',
    file: 'core/announcement/preferences.ts',
    change: ['name => drainOf(name, state)', '() => undefined'],
    breaks: 'stops',
    during: ['node-drained'],
  },
  {
    name: 'a node sends routes before kube-proxy has written its rules',
    file: 'control/speaker/forwarding/kube-proxy.ts',
    change: ['.test(result.body) ? NOT_SYNCED : undefined', '.test(result.body) ? undefined : undefined'],
    breaks: 'no-dead-route',
    during: ['reboot', 'node-reset', 'node-removed'],
  },
  {
    name: 'only memberlist finds a dead node',
    file: 'control/speaker/membership/member-status.ts',
    change: ['confirmedBy.some(other => other !== node && isGood(other))', 'false'],
    breaks: 'served',
    during: ['reboot'],
  },
  {
    name: 'a node that misses heartbeats stays out, although it answers memberlist',
    file: 'control/speaker/membership/member-status.ts',
    change: [' && !answeredMs?.has(node)', ''],
    breaks: 'one-owner',
    during: ['port-closed'],
  },
  {
    name: 'clients stay with the wrong node after a partition',
    file: 'control/speaker/membership/announce-again.ts',
    change: ['!before.members.has(node) && !before.expected.has(node)', 'false'],
    breaks: 'served',
    during: ['partition', 'one-way-loss', 'link-down'],
  },
  {
    name: 'a client that misses the first gratuitous packets gets no more',
    file: 'protocols/responder/late-repetitions.ts',
    change: ['this.#nextRound.add(key)', 'void key'],
    breaks: 'served',
    during: ['reboot'],
  },
  {
    name: 'clients move while a speaker is frozen',
    file: 'control/speaker/membership/absences.ts',
    change: ['if (limitMs === 0) return stopped', 'return stopped'],
    breaks: 'connections-stay',
    during: ['speaker-frozen'],
  },
  {
    name: 'the recorded owner is ignored',
    file: 'core/announcement/layer2.ts',
    change: ['const recordedOwner = this.#candidates.recordedOwnerOf(announceable)', 'const recordedOwner = undefined'],
    breaks: 'no-fail-back',
    during: ['reboot', 'link-down'],
    option: 'noFailBack',
  },
  {
    name: 'a speaker without the API server never yields',
    file: 'control/speaker/layer2/ownership/transitions.ts',
    change: ['if (staleness === undefined || owner === undefined)', 'if (true)'],
    breaks: 'one-owner-outdated',
    during: ['node-excluded'],
  },
  {
    name: 'a speaker that yields an address cancels a timer that a callback has replaced',
    file: 'control/speaker/layer2/conflicts.ts',
    change: [
      'conflict.timer.cancel()\n      this.#conflicts.delete(key)',
      `const { timer, isContested } = conflict
      if (isContested) this.#options.lifecycle.send('reannounce all speakers')
      timer.cancel()
      this.#conflicts.delete(key)`,
    ],
    breaks: 'no-crash',
    during: ['speaker-slow'],
  },
  {
    name: 'a failed API request rejects a promise that nobody awaits',
    file: 'control/speaker/layer2/clients/repetitions.ts',
    change: ['await watches.roundTrip()', "(await watches.roundTrip()) || (await Promise.reject(new Error('failed')))"],
    breaks: 'no-crash',
    during: ['api-requests-fail'],
  },
]

export const urlOf = ({ file }: PlantedFault) => new URL(`../../../src/${file}`, import.meta.url)

/** The source of its file, with the fault in it. */
export function plantedSource(fault: PlantedFault): string {
  const [from, to] = fault.change
  const parts = readFileSync(urlOf(fault), 'utf8').split(from)
  if (parts.length === 2) return parts.join(to)
  const problem = `src/${fault.file} has '${from}' ${parts.length - 1} times instead of once`
  throw new Error(`the planted fault no longer applies, because ${problem}. Adapt it in planted/faults.ts.`)
}
