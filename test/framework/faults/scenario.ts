/** What a seed stands for: the options of MetalLB, and a schedule of faults that overlap. */
import { FakeRandom } from '../../../src/testing/system/fake-random.ts'
import type { Fault, FaultKind, Port } from './kinds.ts'

export const NODES = ['node1', 'node2', 'node3']

export interface Options {
  readonly nodes: readonly string[]
  readonly requireMajority: boolean
  readonly balancedPlacement: boolean
  readonly holdDownSeconds: number
  /** The L2Advertisement has `interfaces`. */
  readonly namesInterface: boolean
  readonly bfd: boolean
  /** The nodes that the BGPPeers select. */
  readonly bgpNodes: readonly string[]
  /** False stands for a replacement of kube-proxy without port 10256. */
  readonly hasHealthPort: boolean
  readonly noFailBack?: boolean
  readonly fastEndpointRemoval?: boolean
  /** `--endpoint-removal-delay`. Only the simulation sets it. */
  readonly removalDelayMs?: number
  /** In the simulation the node agents only say that they do. */
  readonly keepConnections?: boolean
  /** The remaining options are drawn only by the simulation. */
  readonly fastFailover?: boolean
  readonly detectionSeconds?: number
  /** Features of the speaker that are turned off. */
  readonly without?: readonly (keyof typeof OFF)[]
  /** What a firewall drops between the nodes. */
  readonly closedPorts?: readonly Port[]
}

const OFF = {
  heartbeats: '--heartbeat-port=0',
  'quiet-takeover': '--quiet-takeover=0',
  'previous-mac': '--reply-with-previous-mac=false',
}

export interface ScheduledFault extends Fault {
  readonly beginMs: number
  readonly endMs: number
}

export interface Scenario {
  readonly options: Options
  readonly schedule: readonly ScheduledFault[]
}

export class Dice extends FakeRandom {
  chance(probability: number): boolean {
    return this.next() < probability
  }

  pick<T>(items: readonly T[]): T {
    return items[Math.floor(this.next() * items.length)]!
  }

  some<T>(items: readonly T[], probability: number): T[] {
    return items.filter(() => this.chance(probability))
  }

  milliseconds(minSeconds: number, maxSeconds: number): number {
    return Math.round(1000 * (minSeconds + this.next() * (maxSeconds - minSeconds)))
  }
}

type Target = Pick<Fault, 'on' | 'towards'>

interface Recipe {
  readonly weight: number
  readonly seconds: readonly [min: number, max: number]
  /** The choices, given a random node. Default: the fault is on no machine. */
  readonly targets?: (node: string, options: Options) => Target[]
  /** Faults that are likely to begin during this one, because the two are harder together. */
  readonly invites?: readonly FaultKind[]
}

const except = (all: readonly string[], node: string) => all.filter(other => other !== node)
const oneNode = (node: string): Target[] => [{ on: [node] }]

function cuts(node: string, { nodes }: Options): Target[] {
  const others = except(nodes, node)
  return [others, [...others, 'client', 'router'], others.slice(1)].map(towards => ({ on: [node], towards }))
}

const RECIPES: Readonly<Partial<Record<FaultKind, Recipe>>> = {
  'link-down': { weight: 4, seconds: [1, 25], targets: oneNode, invites: ['pods-move'] },
  partition: { weight: 2, seconds: [1, 20], targets: cuts },
  'one-way-loss': {
    weight: 2,
    seconds: [1, 20],
    targets: (node, options) => [
      ...cuts(node, options),
      ...cuts(node, options).map(({ on, towards = [] }) => ({ on: towards, towards: on })),
    ],
  },
  reboot: { weight: 1, seconds: [3, 20], targets: oneNode },
  'node-removed': { weight: 1, seconds: [5, 20], targets: oneNode },
  'node-renumbered': { weight: 1, seconds: [1, 1], targets: oneNode },
  'node-burst': { weight: 1, seconds: [3, 10] },
  'api-unreachable': {
    weight: 2,
    seconds: [5, 35],
    targets: (node, { nodes }) => [{ on: [node] }, { on: nodes }],
    invites: ['link-down', 'speaker-killed'],
  },
  'speaker-frozen': { weight: 2, seconds: [1, 15], targets: oneNode },
  'speaker-killed': { weight: 2, seconds: [1, 1], targets: oneNode },
  'controller-killed': { weight: 1, seconds: [1, 10], invites: ['service-burst'] },
  rollout: { weight: 2, seconds: [10, 10] },
  'kube-proxy-stopped': {
    weight: 2,
    seconds: [20, 90],
    targets: (node, { bgpNodes }) => [{ on: [node] }, { on: bgpNodes }],
  },
  'health-port-opens': { weight: 2, seconds: [10, 50], targets: oneNode },
  'peer-secret-missing': { weight: 1, seconds: [30, 60], invites: ['rollout'] },
  'memberlist-secret-deleted': { weight: 1, seconds: [3, 8] },
  'invalid-configuration': { weight: 1, seconds: [30, 60], invites: ['rollout', 'rollout', 'controller-killed'] },
  'pods-move': {
    weight: 2,
    seconds: [2, 2],
    targets: (node, { nodes }) => [{ on: [node] }, { on: except(nodes, node) }],
  },
  'service-burst': { weight: 1, seconds: [5, 20], invites: ['controller-killed'] },
  'node-hangs': { weight: 1, seconds: [2, 30], targets: oneNode },
  'node-reset': { weight: 1, seconds: [5, 30], targets: oneNode },
  'node-shutdown': { weight: 1, seconds: [5, 30], targets: oneNode },
  'speaker-pending': { weight: 0, seconds: [0, 0] }, // it can only be there from the start
  'kubelet-stopped': { weight: 1, seconds: [3, 15], targets: oneNode },
  'address-lost': { weight: 1, seconds: [1, 20], targets: oneNode },
  'node-drained': { weight: 1, seconds: [5, 30], targets: oneNode },
  'node-excluded': { weight: 1, seconds: [5, 60], targets: oneNode },
  'watches-lag': { weight: 1, seconds: [20, 60], targets: oneNode, invites: ['node-excluded', 'pods-move'] },
  'router-reboot': { weight: 1, seconds: [3, 40], targets: () => [{ on: ['router'] }] },
  'speaker-stalls': { weight: 1, seconds: [2, 2], targets: oneNode },
  'clock-jumps': { weight: 1, seconds: [1, 20], targets: oneNode },
  'node-deleted': { weight: 1, seconds: [2, 30], targets: oneNode },
}

/** With more, there would seldom be a healthy node, and so little to check. */
const MAX_OVERLAP = 3

export function scenarioOf(seed: number, durationMs: number, kinds: readonly FaultKind[]): Scenario {
  const dice = new Dice(seed)
  const options = {
    nodes: NODES,
    requireMajority: dice.chance(0.2),
    balancedPlacement: dice.chance(0.15),
    holdDownSeconds: dice.chance(0.15) ? 2 : 0,
    namesInterface: dice.chance(0.4),
    bfd: dice.chance(0.5),
    bgpNodes: dice.chance(0.35) ? [dice.pick(NODES)] : NODES,
    hasHealthPort: dice.chance(0.8) || !kinds.includes('health-port-opens'),
  }
  const possible = kinds.filter(kind => kind !== 'health-port-opens' || !options.hasHealthPort)
  const schedule = scheduleOf(dice, options, durationMs, possible)
  const highAvailability = {
    noFailBack: dice.chance(0.4),
    fastEndpointRemoval: dice.chance(0.4),
    keepConnections: dice.chance(0.4),
  }
  return { options: { ...options, ...highAvailability }, schedule }
}

export function scheduleOf(
  dice: Dice,
  options: Options,
  durationMs: number,
  kinds: readonly FaultKind[],
): ScheduledFault[] {
  const schedule: ScheduledFault[] = []
  const pause = () => (dice.chance(0.2) ? dice.milliseconds(10, 25) : dice.milliseconds(0.2, 7))
  for (let beginMs = 0; beginMs < durationMs; beginMs += pause()) {
    const active = schedule.filter(({ endMs }) => endMs > beginMs)
    const free = kinds.filter(kind => !active.some(other => other.kind === kind && kind !== 'link-down'))
    if (active.length >= MAX_OVERLAP || free.length === 0) continue
    const last = active.find(fault => fault === schedule.at(-1))
    const invited = (last && RECIPES[last.kind]!.invites?.filter(kind => free.includes(kind))) ?? []
    const weighted = free.flatMap(kind => Array<FaultKind>(RECIPES[kind]!.weight).fill(kind))
    const kind = dice.pick(invited.length > 0 && dice.chance(0.7) ? invited : weighted)
    const { seconds, targets } = RECIPES[kind]!
    schedule.push({
      id: schedule.length + 1,
      kind,
      ...dice.pick(targets?.(dice.pick(options.nodes), options) ?? [{ on: [] }]),
      beginMs,
      endMs: Math.min(beginMs + dice.milliseconds(...seconds), durationMs),
    })
  }
  return schedule
}

export function speakerFlags(options: Options): string[] {
  const { requireMajority, balancedPlacement, holdDownSeconds, fastFailover, detectionSeconds, without = [] } = options
  return [
    `--require-majority=${requireMajority}`,
    `--balanced-placement=${balancedPlacement}`,
    `--hold-down=${holdDownSeconds}s`,
    ...(fastFailover ? ['--fast-failover'] : []),
    ...(detectionSeconds ? [`--failure-detection-time=${detectionSeconds}s`] : []),
    ...without.map(feature => OFF[feature]),
  ]
}

export function controllerFlags({ noFailBack = false, fastEndpointRemoval = false }: Options): string[] {
  return [`--no-fail-back=${noFailBack}`, `--fast-endpoint-removal=${fastEndpointRemoval}`]
}
