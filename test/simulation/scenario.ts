/** What a seed stands for: a cluster, its options, its Services and its faults. */
import { FAULT_KINDS, type FaultKind, HARMLESS, SIMULATED_KINDS } from '../robustness/faults.ts'
import { Dice, type ScheduledFault, scheduleOf } from '../robustness/scenario.ts'
import { nodeNames } from './network/plan.ts'
import { type ServicePlan, servicePlan, type Setup } from './setup.ts'

export interface Scenario {
  readonly setup: Setup
  /** A fault that stays for good ends at Infinity. */
  readonly schedule: readonly ScheduledFault[]
}

const DURATION_MS = 70_000
/** Clusters with so many addresses get fewer faults and only ARP, or they would take most of the time. */
const MANY_ADDRESSES = 100
/** The simulation has no Secrets, and a node keeps its address. */
const NOT_SIMULATED: readonly FaultKind[] = ['peer-secret-missing', 'memberlist-secret-deleted', 'node-renumbered', 'speaker-pending']
const KINDS = [...FAULT_KINDS, ...SIMULATED_KINDS].filter(kind => !NOT_SIMULATED.includes(kind))

/** Among all kinds of faults, those that are hard together seldom meet. So a seed takes some of one theme. */
const THEMES: readonly (readonly FaultKind[])[] = [
  KINDS, KINDS,
  KINDS.filter(kind => HARMLESS.includes(kind)),
  ['rollout', 'speaker-frozen', 'speaker-killed', 'invalid-configuration'],
  ['link-down', 'partition', 'one-way-loss'],
  ['link-down', 'reboot', 'node-hangs', 'node-reset', 'node-shutdown', 'api-unreachable'],
  ['kube-proxy-stopped', 'kubelet-stopped', 'link-down', 'pods-move'],
  ['api-unreachable', 'watches-lag', 'node-excluded', 'node-drained', 'pods-move'],
]

export function scenarioOf(seed: number): Scenario {
  const dice = new Dice(seed)
  const setup = setupOf(dice, seed)
  const theme = dice.pick(THEMES).filter(kind => kind !== 'health-port-opens' || !setup.hasHealthPort)
  const kinds = [dice.pick(theme), ...dice.some(theme, 0.6)]
  const drawn = scheduleOf(dice, setup, DURATION_MS, kinds).slice(0, setup.services.length < MANY_ADDRESSES ? 12 : 4)
  const kept = dice.chance(0.4) ? drawn.filter((_, i) => i % 4 === 1) : drawn
  const varied = kept.flatMap((fault, i) => vary(dice, setup, fault, kept[i - 1]))
  const schedule = [...preconditions(dice, setup), ...varied].map((fault, i) => ({ ...fault, id: i + 1 }))
  return { setup, schedule }
}

function setupOf(dice: Dice, seed: number): Setup {
  const nodes = nodeNames(dice.pick([1, 2, 2, 3, 3, 3, 3, 3, 4, 4, 4, 5, 5, 6, 7]))
  const services = servicesOf(dice)
  const without = dice.some(['heartbeats', 'quiet-takeover', 'previous-mac'] as const, 0.05)
  const timing = without.includes('heartbeats') || dice.chance(0.88) ? {} : dice.pick([{ fastFailover: true }, { detectionSeconds: 2 }])
  const peered = dice.chance(0.3) ? [dice.pick(nodes)] : nodes
  const flags = ['--gratuitous-arp-interval=30s', '--drain-cordoned', '--bgp-shutdown-grace=500ms']
  // With more addresses, this limit would decide how long a failover takes.
  if (services.length <= 2) flags.push('--arp-frames-per-second=9')
  return {
    seed, nodes, services, without, ...timing,
    requireMajority: dice.chance(0.25), balancedPlacement: dice.chance(0.12), holdDownSeconds: dice.chance(0.2) ? dice.pick([2, 10, 10]) : 0,
    noFailBack: dice.chance(0.25), fastEndpointRemoval: dice.chance(0.25), namesInterface: dice.chance(0.3), bfd: false,
    bgpNodes: services.some(({ protocol }) => protocol === 'bgp') ? peered : [],
    hasHealthPort: dice.chance(0.85),
    closedPorts: dice.some(['heartbeats', 'kubelet', 'kube-proxy', 'ping'] as const, 0.05),
    flags: dice.some(flags, 0.15),
    apiNode: dice.chance(0.2) ? nodes[0] : undefined,
    catchUpMs: dice.pick([20, 150, 1500]),
    conditions: dice.chance(0.3) ? { loss: 0.005, jitterMs: 2, reorder: 0.02, duplicate: 0.02 } : {},
  }
}

function servicesOf(dice: Dice): ServicePlan[] {
  const length = dice.chance(0.06) ? dice.pick([100, 300, 300]) : dice.pick([1, 2, 4, 6, 6, 6, 12, 30])
  const kinds = ['arp', 'arp', ...dice.some(['ndp', 'bgp'] as const, length < MANY_ADDRESSES ? 0.5 : 0)] as const
  return Array.from({ length }, (_, i) => servicePlan(i, dice.pick(kinds), dice.chance(0.3) ? 'Local' : 'Cluster'))
}

/** Nodes that are dead for good, and one that has yet to join. */
function preconditions(dice: Dice, { nodes, apiNode }: Setup): ScheduledFault[] {
  if (nodes.length < 3 || dice.chance(0.75)) return []
  const lasting = { id: 0, beginMs: 0, endMs: Infinity }
  const dead = dice.some(nodes.slice(0, -2), 0.6).filter(node => node !== apiNode)
  const faults = dead.map((node): ScheduledFault => ({ ...lasting, kind: 'reboot', on: [node] }))
  if (dice.chance(0.5)) faults.push({ ...lasting, kind: 'speaker-pending', on: nodes.slice(-1), endMs: dice.milliseconds(5, 70) })
  return faults
}

/** Gives a fault one of the forms that three real nodes, or the minutes of a real run, have no room for. */
function vary(dice: Dice, { nodes }: Setup, fault: ScheduledFault, previous: ScheduledFault | undefined): ScheduledFault[] {
  const { kind, beginMs, endMs } = fault
  // The switch reboots or the power fails, and the nodes return one after another.
  if ((kind === 'link-down' || kind === 'reboot') && dice.chance(0.2))
    return nodes.map(node => ({ ...fault, on: [node], endMs: endMs + dice.milliseconds(0, 3) }))
  if (kind === 'partition' && dice.chance(0.3)) {
    const on = dice.some(nodes, 0.4)
    return [{ ...fault, on, towards: [...nodes.filter(node => !on.includes(node)), 'client', 'router'] }]
  }
  if (dice.chance(0.04)) return [{ ...fault, endMs: Infinity }]
  if (dice.chance(0.2)) return [{ ...fault, endMs: beginMs + dice.milliseconds(0.1, 4) }]
  const isOnOneNode = ({ on, towards }: ScheduledFault) => on.length === 1 && nodes.includes(on[0]!) && towards === undefined
  if (previous && isOnOneNode(previous) && isOnOneNode(fault) && dice.chance(0.3)) return [{ ...fault, on: previous.on }]
  return [fault]
}
