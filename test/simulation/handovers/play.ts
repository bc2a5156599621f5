/** Runs one combination with high availability. All times of the result count from the beginning of the hand-over. */
import { PREFERRED_NODE_ANNOTATION } from '../../../src/core/kubernetes/service.ts'
import { timeline } from '../../framework/guarantees/report.ts'
import { Trial } from '../cases/trial.ts'
import { Answers } from '../client/answers.ts'
import { Client } from '../client/client.ts'
import { HIGH_AVAILABILITY } from '../setup.ts'
import { AGENT_BACK_MS, type Combination } from './combinations.ts'
import { type Handover, NODES, SERVICES } from './kinds.ts'

export const INTERVAL_MS = 50
const END_MS = AGENT_BACK_MS + 5000

/** What the client has seen of one address. */
export interface Seen {
  readonly service: (typeof SERVICES)[number]
  /** The nodes that have answered each request, and the node to which the client was sending then. */
  readonly rounds: readonly { readonly atMs: number; readonly nodes: readonly string[]; readonly used?: string }[]
  /** The nodes that have reset a connection of another node. */
  readonly resetBy: readonly string[]
}

/** The client opens its first connections so late that an agent which fails early has not heard of them. */
export function connectsMs({ needsApi, faults }: Handover): number {
  return needsApi ? -1000 : faults[0]!.beginMs - 1000
}

export async function play({ handover, second }: Combination, print?: (line: string) => void): Promise<Seen[]> {
  const annotations = { [PREFERRED_NODE_ANNOTATION]: handover.preferred }
  const services = SERVICES.map(service => ({ ...service, annotations }))
  const trial = await Trial.start(NODES.length, { ...HIGH_AVAILABILITY, services })
  const { world } = trial
  const faults = [...handover.faults, ...second]
  const firstMs = connectsMs(handover)
  const zeroMs = world.now - Math.min(firstMs, ...faults.map(({ beginMs }) => beginMs))
  const at = (ms: number, run: () => void) => world.scheduler.after(zeroMs + ms - world.now, run)
  for (const [id, { beginMs, endMs, ...fault }] of faults.entries())
    at(beginMs, () => at(endMs, trial.inject({ ...fault, id })))
  at(0.1, () => handover.begin?.(trial))
  if (print) printHistory(trial, zeroMs, print)

  await world.run(zeroMs + firstMs - world.now)
  const answers = new Answers(world, INTERVAL_MS)
  const { cache } = new Client(trial, services)
  for (const address of answers.addresses) cache.ask(address)
  const used: (string | undefined)[][] = []
  while (world.now < zeroMs + END_MS) {
    await answers.watch(INTERVAL_MS)
    used.push(answers.addresses.map(address => cache.nodeOf(address)))
  }
  return answers.addresses.map((address, i) => ({
    service: SERVICES[i]!,
    rounds: answers.roundsOf(address).map(({ atMs, nodes }, j) => ({ atMs: atMs - zeroMs, nodes, used: used[j]![i] })),
    resetBy: world.events.flatMap(event => (event.kind === 'reset' && event.address === address && event.by) || []),
  }))
}

function printHistory({ world }: Trial, zeroMs: number, print: (line: string) => void): void {
  const printNow = (text: string) => print(`${String(Math.round(world.now - zeroMs)).padStart(6)} ${text}`)
  const record = world.record.bind(world)
  world.onLog = (source, fields) => printNow(`${source} ${JSON.stringify(fields)}`)
  world.record = observation => {
    record(observation)
    for (const line of timeline(world.events.slice(-1))) printNow(line.slice(line.indexOf(' ') + 1))
  }
}
