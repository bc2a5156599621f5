/** Scenarios with random faults that overlap: a cluster, its options, its Services and its faults. */
import { FAULT_KINDS, type FaultKind, HARMLESS, SIMULATED_KINDS } from '../framework/faults/kinds.ts'
import { Dice, type ScheduledFault, scheduleOf } from '../framework/faults/scenario.ts'
import { boundMs } from '../framework/guarantees/bounds.ts'
import { nodeNames } from './network/plan.ts'
import { type ServicePlan, type Setup, servicePlan } from './setup.ts'

export interface Scenario {
  /** The arguments of `npm run simulate` that repeat it. Default: its seed. */
  readonly command?: string
  readonly setup: Setup
  /** A fault that stays for good ends at Infinity. */
  readonly schedule: readonly ScheduledFault[]
}

/** When the last fault begins or ends. */
export function lastChangeMs(schedule: Scenario['schedule']): number {
  return Math.max(0, ...schedule.flatMap(({ beginMs, endMs }) => [beginMs, endMs]).filter(Number.isFinite))
}

const KEEPING_STREAM = 0x6b656570
/** Services take these turns. */
const LOSSES = [undefined, 'UDP flows', undefined, 'affinity'] as const
const SHARING_STREAM = 0x5bd1e995
const DURATION_MS = 70_000
/** Nodes that are dead from the start have been so for this time when the other faults begin. */
const LONG_AGO_MS = 22_000
/** Clusters with so many addresses get fewer faults and only ARP, or they would take most of the time. */
const MANY_ADDRESSES = 100
/** No node ends and starts all its programs faster. */
const SHORTEST_RESET_SECONDS = 1
/** The simulation has no Secrets, and a node keeps its address. */
const NOT_SIMULATED: readonly FaultKind[] = [
  'peer-secret-missing',
  'memberlist-secret-deleted',
  'node-renumbered',
  'speaker-pending',
]
export const KINDS = [...FAULT_KINDS, ...SIMULATED_KINDS].filter(kind => !NOT_SIMULATED.includes(kind))
/** The strictest guarantees apply only while nothing worse happens. */
const UPKEEP: readonly FaultKind[] = ['rollout', 'invalid-configuration', 'service-burst', 'speaker-stalls']

interface Theme {
  readonly kinds: readonly FaultKind[]
  /** Options that are about these faults. Each is set in some seeds. */
  readonly favors?: readonly Partial<Setup>[]
  /** Options that all its seeds have. */
  readonly sets?: Partial<Setup>
  /** All its seeds have a Service that every node announces by BGP. */
  readonly isRouted?: boolean
  /** The shares of seeds in which nodes are missing from the start, and of those with many addresses. */
  readonly degraded?: number
  readonly large?: number
}

/** Among all faults and options, those that are hard together seldom meet. So a seed has a theme. */
const THEMES: readonly Theme[] = [
  { kinds: KINDS },
  { kinds: KINDS },
  { kinds: KINDS.filter(kind => HARMLESS.includes(kind)), degraded: 0 },
  { kinds: ['rollout', 'speaker-frozen', 'speaker-killed', 'invalid-configuration'], degraded: 0 },
  { kinds: UPKEEP, degraded: 0, isRouted: true },
  { kinds: [...UPKEEP, 'reboot'], degraded: 0, isRouted: true, sets: { noFailBack: true } },
  { kinds: ['partition', 'one-way-loss'], favors: [{ requireMajority: true }] },
  { kinds: ['link-down', 'reboot'], favors: [{ holdDownSeconds: 10 }, { requireMajority: true }] },
  { kinds: ['reboot', 'node-hangs', 'node-reset', 'node-shutdown', 'api-unreachable'], favors: [{ noFailBack: true }] },
  { kinds: ['kube-proxy-stopped', 'kubelet-stopped', 'pods-move'], degraded: 0.6 },
  { kinds: ['api-unreachable', 'watches-lag', 'node-excluded', 'node-drained', 'node-deleted'], large: 0.15 },
]

/** Without `options`, the seed chooses them too. */
export function overlappingFaults(seed: number, options?: Partial<Setup>): Scenario {
  const dice = new Dice(seed)
  const { kinds: all, favors = [], sets, isRouted, degraded = 0.25, large = 0.02 } = dice.pick(THEMES)
  const setup: Setup = Object.assign(setupOf(dice, seed, dice.chance(large)), ...dice.some(favors, 0.4), sets, options)
  if (isRouted)
    Object.assign(setup, {
      services: [...setup.services, servicePlan(setup.services.length, 'bgp')],
      bgpNodes: setup.nodes,
    })
  const possible = all.filter(kind => kind !== 'health-port-opens' || !setup.hasHealthPort)
  const kinds = [dice.pick(possible), ...dice.some(possible, 0.6)]
  const drawn = scheduleOf(dice, setup, DURATION_MS, kinds).slice(0, setup.services.length < MANY_ADDRESSES ? 12 : 4)
  const kept = dice.chance(0.4) ? drawn.filter((_, i) => i % 4 === 1) : drawn
  const varied = kept.flatMap((fault, i) => vary(dice, setup, fault, kept[i - 1]))
  const missing = dice.chance(degraded) ? preconditions(dice, setup) : []
  const waitMs = missing.length === 0 ? 0 : LONG_AGO_MS
  const isDead = (node: string) => missing.some(({ kind, on }) => kind === 'reboot' && on.includes(node))
  const later = varied.map(({ on, beginMs, endMs, ...fault }) => ({
    ...fault,
    // The last two nodes are never dead.
    on: on.length === 1 && isDead(on[0]!) && !fault.towards ? [dice.pick(setup.nodes.slice(-2))] : on,
    beginMs: waitMs + beginMs,
    endMs: waitMs + endMs,
  }))
  const schedule = [...missing, ...later].map((fault, i) => ({ ...fault, id: i + 1 }))
  return { setup: options ? setup : withSharers(setup), schedule }
}

/** In some seeds, Services share their address with one whose Pods differ. Its own dice leave the rest as it is. */
function withSharers(setup: Setup): Setup {
  const dice = new Dice(setup.seed ^ SHARING_STREAM)
  if (!dice.chance(0.15) || setup.services.length >= MANY_ADDRESSES) return setup
  const placement: Record<string, string[]> = {}
  const services = setup.services.map(service => {
    if (dice.chance(0.3)) return service
    const sharer = { name: `beside-${service.name}`, isOlder: dice.chance(0.4) }
    placement[sharer.name] = dice.some(setup.nodes, 0.5)
    if (service.policy === 'Cluster') return { ...service, sharer }
    placement[service.name] = dice.some(setup.nodes, 0.7)
    return { ...service, app: service.name, sharer }
  })
  return { ...setup, services, placement }
}

function setupOf(dice: Dice, seed: number, isLarge: boolean): Setup {
  const nodes = nodeNames(dice.pick([1, 2, 2, 3, 3, 3, 3, 3, 4, 4, 4, 5, 5, 6, 7]))
  const services = servicesOf(dice, isLarge)
  const without = dice.some(['heartbeats', 'quiet-takeover', 'previous-mac'] as const, 0.05)
  const timing =
    without.includes('heartbeats') || dice.chance(0.88)
      ? {}
      : dice.pick([{ fastFailover: true }, { detectionSeconds: 2 }, { detectionSeconds: 4 }])
  const peered = dice.chance(0.3) ? [dice.pick(nodes)] : nodes
  const flags = ['--gratuitous-arp-interval=30s', '--drain-cordoned', '--bgp-shutdown-grace=500ms']
  // With more addresses, this limit would decide how long a failover takes.
  if (services.length <= 2) flags.push('--arp-frames-per-second=9')
  return {
    seed,
    nodes,
    services,
    keepConnections: new Dice(seed ^ KEEPING_STREAM).chance(0.5),
    without,
    ...timing,
    requireMajority: dice.chance(0.25),
    balancedPlacement: dice.chance(0.12),
    holdDownSeconds: dice.chance(0.2) ? dice.pick([2, 10, 10]) : 0,
    noFailBack: dice.chance(0.25),
    fastEndpointRemoval: dice.chance(0.25),
    namesInterface: dice.chance(0.3),
    bfd: false,
    bgpNodes: services.some(({ protocol }) => protocol === 'bgp') ? peered : [],
    hasHealthPort: dice.chance(0.85),
    closedPorts: dice.some(['heartbeats', 'kubelet', 'kube-proxy', 'ping'] as const, 0.05),
    flags: dice.some(flags, 0.15),
    apiNode: dice.chance(0.2) ? nodes[0] : undefined,
    catchUpMs: dice.pick([20, 150, boundMs('reopening')]),
    conditions: dice.chance(0.3) ? { loss: 0.005, jitterMs: 2, reorder: 0.02, duplicate: 0.02 } : {},
  }
}

function servicesOf(dice: Dice, isLarge: boolean): ServicePlan[] {
  const length = isLarge ? dice.pick([100, 300, 300]) : dice.pick([1, 2, 4, 6, 6, 6, 12, 30])
  const kinds = ['arp', 'arp', ...dice.some(['ndp', 'bgp'] as const, isLarge ? 0 : 0.5)] as const
  return Array.from({ length }, (_, i) => ({
    ...servicePlan(i, dice.pick(kinds), dice.chance(0.3) ? 'Local' : 'Cluster'),
    loses: LOSSES[i % LOSSES.length],
  }))
}

/** Nodes that are dead for good, and one that has yet to join. */
function preconditions(dice: Dice, { nodes, apiNode }: Setup): ScheduledFault[] {
  if (nodes.length < 3) return []
  const lasting = { id: 0, beginMs: 0, endMs: Infinity }
  const dead = dice.some(nodes.slice(0, -2), 0.6).filter(node => node !== apiNode)
  const faults = dead.map((node): ScheduledFault => ({ ...lasting, kind: 'reboot', on: [node] }))
  if (dice.chance(0.5))
    faults.push({ ...lasting, kind: 'speaker-pending', on: nodes.slice(-1), endMs: dice.milliseconds(5, 70) })
  return faults
}

/** Gives a fault one of the forms that three real nodes, or the minutes of a real run, have no room for. */
function vary(
  dice: Dice,
  { nodes }: Setup,
  fault: ScheduledFault,
  previous: ScheduledFault | undefined,
): ScheduledFault[] {
  const { kind, beginMs, endMs } = fault
  // The switch reboots or the power fails, and the nodes return one after another.
  if ((kind === 'link-down' || kind === 'reboot') && dice.chance(0.2))
    return nodes.map(node => ({ ...fault, on: [node], endMs: endMs + dice.milliseconds(0, 3) }))
  // A switch fails together with the node, so the client misses the announcements of the takeover.
  if ((kind === 'link-down' || kind === 'reboot') && dice.chance(0.2)) {
    const backMs = beginMs + dice.milliseconds(5, 20)
    const cut: ScheduledFault = { ...fault, kind: 'partition', on: ['client'], towards: nodes, endMs: backMs }
    return [{ ...fault, endMs: backMs + dice.milliseconds(10, 30) }, cut]
  }
  if (kind === 'partition' && dice.chance(0.3)) {
    const on = dice.some(nodes, 0.4)
    return [{ ...fault, on, towards: [...nodes.filter(node => !on.includes(node)), 'client', 'router'] }]
  }
  // The node reaches only one other node.
  if (kind === 'partition' && dice.chance(0.4)) {
    const others = nodes.filter(node => !fault.on.includes(node))
    const reached = dice.pick(others)
    return [{ ...fault, towards: others.filter(node => node !== reached) }]
  }
  if (dice.chance(0.06)) return [{ ...fault, endMs: Infinity }]
  const shortestSeconds = kind === 'node-reset' ? SHORTEST_RESET_SECONDS : 0.1
  if (dice.chance(0.2)) return [{ ...fault, endMs: beginMs + dice.milliseconds(shortestSeconds, 4) }]
  const isOnOneNode = ({ on, towards }: ScheduledFault) =>
    on.length === 1 && nodes.includes(on[0]!) && towards === undefined
  if (previous && isOnOneNode(previous) && isOnOneNode(fault) && dice.chance(0.4))
    return [{ ...fault, on: previous.on }]
  return [fault]
}
