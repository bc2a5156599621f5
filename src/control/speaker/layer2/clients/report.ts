/** Says where the clients are, in the log and for `metallbctl explain`. */
import type { Reason } from '../../../../core/reasons/reason.ts'
import { type Clock, type Counter, LAYER2_METRICS, type Logger, type Metrics } from '../../../../ports/index.ts'
import type { ClientsView } from '../../../../speaker-api/index.ts'
import { type Clients, type Event, isStaying, type Moving, type Staying } from './state.ts'
import type { Step } from './step.ts'

const MOVES: Readonly<Record<Moving['why'], string>> = {
  takeover: 'clients used another node',
  rival: 'another speaker has claimed the address',
  doubt: 'another speaker may have announced the address',
}

/** Each `cause` follows the name of the node or host, and each `msg` comes before it. */
const STAYS: Readonly<Record<Staying['why'], { event: string; cause: string; msg: string }>> = {
  'absent speaker': { event: 'quietTakeover', cause: 'forwards without its speaker', msg: 'took over from' },
  deletion: { event: 'quietTakeover', cause: 'took over while this Node was deleted', msg: 'took back from' },
  hang: { event: 'quietReturn', cause: 'took over while this speaker hung', msg: 'woke and took back from' },
  'other host': { event: 'otherHost', cause: 'claims the address and is no speaker', msg: 'heard a claim from' },
}

export function viewOf(clients: Clients, nowMs: number): ClientsView {
  const { at } = clients
  if (at === 'here') return { at, message: 'clients are here' }
  if (at === 'moving')
    return { at: 'being called', message: `gratuitous packets are repeated, because ${MOVES[clients.why]}` }
  if (!isStaying(clients)) return { at, message: 'clients are with the node that wins the election' }
  const seconds = Math.max(0, Math.ceil((clients.untilMs - nowMs) / 1000))
  const where = `${clients.with.join(' or ')}, which ${STAYS[clients.why].cause}`
  return { at, message: `clients are left with ${where}, for up to ${seconds} s` }
}

export interface ReportOptions {
  readonly metrics: Metrics
  readonly clock: Clock
  readonly log: Logger
}

interface Line {
  readonly event: string
  readonly node: string
  readonly reason?: string
  readonly clients?: string
  readonly msg: string
}

/** Writes one line for each node, however many Services it concerns. */
export class ClientsReport {
  readonly #options: ReportOptions
  readonly #quietTakeovers: Counter
  /** By message. */
  readonly #lines = new Map<string, Line & { readonly services: number }>()

  constructor(options: ReportOptions) {
    this.#options = options
    this.#quietTakeovers = options.metrics.counter(LAYER2_METRICS.quietTakeovers)
  }

  addStep(before: Clients, { kind }: Event, { clients, end }: Step): void {
    const describe = () => viewOf(clients, this.#options.clock.monotonic()).message
    if (end !== undefined && isStaying(before)) {
      const node = end.node ?? before.with[0]!
      const msg = `gratuitous ARP no longer suppressed for ${node}: ${end.message}`
      this.#add({ event: `${STAYS[before.why].event}Ended`, node, reason: end.code, clients: describe(), msg })
    }
    if (!isStaying(clients)) return
    // After a deletion, this node holds nothing back until it wins the Service again.
    const begins = clients.why === 'deletion' ? kind === 'won' : !isStaying(before) || before.why !== clients.why
    if (!begins) return
    if (clients.why === 'absent speaker') this.#quietTakeovers.inc()
    const { event, msg } = STAYS[clients.why]
    for (const node of clients.with)
      this.#add({ event, node, clients: describe(), msg: `${msg} ${node}, gratuitous ARP suppressed` })
  }

  /** This node has won an election, and leaves the clients with a silent node for now. */
  addWait({ code, message, object }: Reason): void {
    this.#add({ event: code, node: object!.name, msg: message })
  }

  #add(line: Line): void {
    this.#lines.set(line.msg, { ...line, services: (this.#lines.get(line.msg)?.services ?? 0) + 1 })
  }

  flush(): void {
    for (const line of this.#lines.values()) this.#options.log.info({ ...line })
    this.#lines.clear()
  }
}
