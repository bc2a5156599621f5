/** Each kind of hand-over with each second fault, on either node and at each offset. */
import type { FaultKind } from '../../framework/faults/kinds.ts'
import { FORMER, HANDOVERS, type Handover, NEW, NODES, type TimedFault } from './kinds.ts'

export interface Combination {
  /** Such as `flap/killed-agent/new/-500`: the hand-over, the second fault, its node and its offset in ms. */
  readonly name: string
  readonly handover: Handover
  readonly second: readonly TimedFault[]
}

const STEP_MS = 50
/** An agent works again at this time, which is after all time limits of a hand-over. */
export const AGENT_BACK_MS = 9000
const LATE_MS = 1000
/** CI runs one in so many. It is a prime, so that the sample does not follow the period of a timer. */
const SAMPLE_ONE_IN = 13

type SecondFault = (node: string, beginMs: number) => TimedFault[]

function lasting(kind: FaultKind, endMs = Infinity): SecondFault {
  return (node, beginMs) => [{ kind, on: [node], beginMs, endMs }]
}

/** The node answers ARP and NDP, but the others hear nothing else from it, as when its neighbor cache is empty. */
const lateHeartbeats: SecondFault = (node, beginMs) =>
  (['heartbeats', 'memberlist-udp', 'memberlist-tcp', 'ping'] as const).map(port => ({
    kind: 'port-closed',
    port,
    on: [node],
    towards: NODES.filter(other => other !== node),
    beginMs,
    endMs: beginMs + LATE_MS,
  }))

const frozenAgent = lasting('agent-frozen', AGENT_BACK_MS)
const noApi = lasting('api-unreachable')
const death = lasting('reboot')

const SECOND_FAULTS: Readonly<Record<string, SecondFault>> = {
  'killed-agent': lasting('agent-killed', AGENT_BACK_MS),
  'frozen-agent': frozenAgent,
  'no-api': noApi,
  'late-heartbeats': lateHeartbeats,
  death,
}

function* enumerate(): Iterable<Combination> {
  for (const [kind, handover] of Object.entries(HANDOVERS)) {
    const atEach = ([firstMs, lastMs]: Handover['offsetsMs'], name: string, faultsAt: (ms: number) => TimedFault[]) =>
      Array.from({ length: (lastMs - firstMs) / STEP_MS + 1 }, (_, i) => firstMs + i * STEP_MS).map(ms => ({
        name: `${kind}/${name}/${ms}`,
        handover,
        second: faultsAt(ms),
      }))
    for (const [name, fault] of Object.entries(SECOND_FAULTS)) {
      yield* atEach(handover.offsetsMs, `${name}/new`, ms => fault(NEW, ms))
      yield* atEach(handover.offsetsMs, `${name}/former`, ms => fault(FORMER, ms))
    }
    // These two have a third fault, which was there before.
    yield* atEach([0, 5000], 'death-beside-frozen-agent/former', ms => [
      ...frozenAgent(NEW, -1500),
      ...death(FORMER, ms),
    ])
    if (!handover.needsApi)
      yield* atEach(handover.offsetsMs, 'late-heartbeats-without-api/new', ms => [
        ...noApi(NEW, -5000),
        ...lateHeartbeats(NEW, ms),
      ])
  }
}

/** `selection` is `all`, `sample`, a name, or the beginning of a name up to a slash. */
export function selectCombinations(selection: string): Combination[] {
  const all = [...enumerate()]
  if (selection === 'all') return all
  if (selection === 'sample') return all.filter((_, i) => i % SAMPLE_ONE_IN === 0)
  return all.filter(({ name }) => `${name}/`.startsWith(`${selection}/`))
}
