/** Scenarios with one fault in a healthy cluster. The shortest bounds apply to these. */
import { sha256 } from '../../src/adapters/system/hash.ts'
import { electionOrder } from '../../src/core/election/index.ts'
import { parseAddress } from '../../src/core/ip/index.ts'
import type { FaultKind } from '../framework/faults/kinds.ts'
import { Dice, scheduleOf } from '../framework/faults/scenario.ts'
import { boundMs } from '../framework/guarantees/bounds.ts'
import type { Scenario } from './scenario.ts'
import { plainSetup, type Setup, servicePlan } from './setup.ts'

const SERVICES = [
  servicePlan(0, 'arp', 'Local'),
  servicePlan(1, 'arp', 'Cluster'),
  servicePlan(2, 'ndp', 'Local'),
  servicePlan(3, 'ndp', 'Cluster'),
  servicePlan(4, 'bgp', 'Local'),
  servicePlan(5, 'bgp', 'Cluster'),
]

/** The guarantees that need a calm time before the fault apply from then on. */
const BEGIN_MS = boundMs('served')
/** A long fault outlasts the bound of `served`, so that its repair cannot hide a missing failover. */
const LONG_MS = boundMs('served') + 2000

export function singleFault(
  seed: number,
  kind: FaultKind,
  options: Partial<Setup> | undefined,
  length: 'long' | 'random',
): Scenario {
  const dice = new Dice(seed)
  const plain = plainSetup(dice.pick([3, 3, 3, 4, 5]))
  const hasHealthPort = kind !== 'health-port-opens'
  const setup = { ...plain, ...options, seed, services: SERVICES, bgpNodes: plain.nodes, hasHealthPort }
  const { endMs, ...fault } = faultOnOwner(dice, setup, kind)
  const durationMs = length === 'long' ? LONG_MS : endMs
  return { setup, schedule: [{ ...fault, beginMs: BEGIN_MS, endMs: BEGIN_MS + durationMs }] }
}

/** Draws until the fault hits the node that owns the first address, or moves the Pods away from it. */
function faultOnOwner(dice: Dice, setup: Setup, kind: FaultKind) {
  const address = parseAddress(SERVICES[0]!.addresses[0]!)!
  const [owner] = electionOrder({ candidates: new Set(setup.nodes), address, scores: new Map() }, sha256)
  for (;;) {
    const fault = scheduleOf(dice, setup, 4 * LONG_MS, [kind])[0]!
    const nodes = fault.on.filter(machine => setup.nodes.includes(machine))
    if (nodes.length === 0 || nodes.includes(owner!) !== (kind === 'pods-move')) return fault
  }
}
