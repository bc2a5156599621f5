/** Scenarios with one incident in a healthy cluster. Nothing else can hide or excuse what it causes. */
import { sha256 } from '../../src/adapters/system/hash.ts'
import { electionOrder } from '../../src/core/election/index.ts'
import { parseAddress } from '../../src/core/ip/index.ts'
import type { FaultKind } from '../framework/faults/kinds.ts'
import { Dice, type ScheduledFault, scheduleOf } from '../framework/faults/scenario.ts'
import { linkFlap, pause } from '../framework/faults/short-faults.ts'
import { boundMs } from '../framework/guarantees/bounds.ts'
import { cannotReceive, cannotSend } from './one-way.ts'
import { KINDS, type Scenario } from './scenario.ts'
import { plainSetup, type ServicePlan, type Setup, servicePlan } from './setup.ts'

const SERVICES: ServicePlan[] = [
  servicePlan(0, 'arp', 'Local'),
  servicePlan(1, 'arp', 'Cluster'),
  servicePlan(2, 'ndp', 'Local'),
  { ...servicePlan(3, 'ndp', 'Cluster'), loses: 'affinity' },
  servicePlan(4, 'bgp', 'Local'),
  servicePlan(5, 'bgp', 'Cluster'),
]
/** A slow speaker needs several slices to decide on these, and longer than a takeover. */
const MANY_SERVICES = [...SERVICES, ...Array.from({ length: 94 }, (_, i) => servicePlan(SERVICES.length + i))]

/** The guarantees that need a calm time before the incident apply from then on. */
const BEGIN_MS = boundMs('served')
/** A long fault outlasts the bound of `served`, so that its repair cannot hide a missing failover. */
const LONG_MS = boundMs('served') + 2000
const REUNIONS = 5

interface Setting {
  readonly dice: Dice
  readonly setup: Setup
  /** Of the first address. */
  readonly owner: string
  readonly isLong: boolean
}

/** Its times count from its beginning. */
export type Incident = (setting: Setting) => Omit<ScheduledFault, 'id'>[]

/** Each kind of fault alone, and the pairs and forms of faults that random schedules seldom leave undisturbed. */
export const INCIDENTS: readonly Incident[] = [
  ...KINDS.map(alone),
  switchFails,
  secondOwnerDies,
  ownerMissesLabel,
  slowReunion,
  ownerLosesDirection(cannotSend),
  ownerLosesDirection(cannotReceive),
  shortOutage(linkFlap),
  shortOutage(pause),
]

export function oneIncident(
  seed: number,
  incident: Incident,
  options: Partial<Setup> | undefined,
  isLong: boolean,
): Scenario {
  const dice = new Dice(seed)
  const { setup, owner } = healthyCluster(dice.pick([3, 3, 3, 4, 5]), { ...options, seed })
  const schedule = afterCalm(incident({ dice, setup, owner, isLong }))
  const hasHealthPort = !schedule.some(({ kind }) => kind === 'health-port-opens')
  const services = incident === slowReunion ? MANY_SERVICES : SERVICES
  return { setup: { ...setup, hasHealthPort, services }, schedule }
}

/** A cluster with a Service of each kind, and the owner of its first address. */
export function healthyCluster(nodes: number, options: Partial<Setup>): Pick<Setting, 'setup' | 'owner'> {
  const plain = plainSetup(nodes)
  const setup = { ...plain, ...options, services: SERVICES, bgpNodes: plain.nodes }
  const address = parseAddress(SERVICES[0]!.addresses[0]!)!
  const [owner] = electionOrder({ candidates: new Set(setup.nodes), address, scores: new Map() }, sha256)
  return { setup, owner: owner! }
}

/** Numbers the faults, and lets them begin after a calm time. */
export function afterCalm(faults: ReturnType<Incident>): ScheduledFault[] {
  return faults.map(({ beginMs, endMs, ...fault }, i) => ({
    ...fault,
    id: i + 1,
    beginMs: BEGIN_MS + beginMs,
    endMs: BEGIN_MS + endMs,
  }))
}

/** Draws until the fault hits the owner, or moves the Pods away from it. */
function alone(kind: FaultKind): Incident {
  return ({ dice, setup, owner, isLong }) => {
    for (;;) {
      const fault = scheduleOf(dice, setup, 4 * LONG_MS, [kind])[0]!
      const nodes = fault.on.filter(machine => setup.nodes.includes(machine))
      const hitsOwner = kind === 'pods-move' ? !nodes.includes(owner) : nodes.includes(owner)
      if (nodes.length === 0 || hitsOwner) return [isLong ? { ...fault, endMs: LONG_MS } : fault]
    }
  }
}

function ownerLosesDirection(loss: typeof cannotSend): Incident {
  return ({ dice, setup, owner, isLong }) => [
    { ...loss(owner, setup.nodes), beginMs: 0, endMs: isLong ? dice.milliseconds(15, 60) : dice.milliseconds(1, 15) },
  ]
}

function shortOutage(faultsOf: typeof pause): Incident {
  return ({ dice, setup, owner, isLong }) => {
    const endMs = isLong ? boundMs('pause') : dice.milliseconds(0.3, boundMs('pause') / 1000)
    return faultsOf(owner, setup.nodes).map(fault => ({ ...fault, beginMs: 0, endMs }))
  }
}

/** The client misses the first announcements of the takeover. */
function switchFails({ dice, setup, owner }: Setting): ReturnType<Incident> {
  const backMs = dice.milliseconds(6, 20)
  return [
    { kind: 'reboot', on: [owner], beginMs: 0, endMs: 2 * backMs + LONG_MS },
    { kind: 'partition', on: ['client'], towards: setup.nodes, beginMs: 0, endMs: backMs },
  ]
}

/** A node that is cut off from the others draws the clients, and the others never hear of that. */
function secondOwnerDies({ dice, setup, owner }: Setting): ReturnType<Incident> {
  const diesMs = dice.milliseconds(2, 10)
  const others = setup.nodes.filter(node => node !== owner)
  return [
    { kind: 'partition', on: [owner], towards: others, beginMs: 0, endMs: diesMs + 1000 },
    { kind: 'reboot', on: [owner], beginMs: diesMs, endMs: diesMs + LONG_MS },
  ]
}

/**
 * The switch reboots. Each speaker takes all addresses, and is short of CPU time when it must give most back. Only some
 * reunions meet a long stall, so there are several.
 */
function slowReunion({ dice, setup }: Setting): ReturnType<Incident> {
  const roundMs = 2 * LONG_MS
  const reboots = Array.from({ length: REUNIONS }, (_, i) => ({
    kind: 'link-down' as const,
    on: setup.nodes,
    beginMs: i * roundMs,
    endMs: i * roundMs + LONG_MS + dice.milliseconds(0, 2),
  }))
  return [{ kind: 'speaker-slow', on: setup.nodes, beginMs: 0, endMs: REUNIONS * roundMs }, ...reboots]
}

/** The others take the addresses of a node that cannot learn why. */
function ownerMissesLabel({ owner }: Setting): ReturnType<Incident> {
  const endMs = boundMs('one-owner-outdated') + 4000
  return [
    { kind: 'api-unreachable', on: [owner], beginMs: 0, endMs },
    { kind: 'node-excluded', on: [owner], beginMs: 1000, endMs },
  ]
}
