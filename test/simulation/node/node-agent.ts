/**
 * The node agent, as its speaker and the clients see it. Its rules pass on the connections of another node only after
 * that node's agent has sent its claim, and this agent has had a processor to read it.
 */
import { AGENT_KEEPING_HOLD_MS, AGENT_KEEPING_PATH, AGENT_RULES_PATH, agentKeeping } from '../../../src/api/index.ts'
import type { Clock, DatagramSocket, Stream, StreamEvents, StreamTarget } from '../../../src/ports/index.ts'
import { ANSWER_TICKS, TICK_MS } from '../../../src/protocols/holders/index.ts'
import type { World } from '../world.ts'

/** The time for the probes that follow a claim. */
const PROBING_MS = 20
const POLL_MS = 10

export class NodeAgent {
  /** Why it does not keep connections. */
  problem: string | undefined
  readonly #world: World
  readonly #node: string
  /** By node and address: how far the claim has come. */
  readonly #claims = new Map<string, 'sent' | 'arrived' | 'installed'>()
  /** Each of these ends a connection of the speaker. */
  readonly #connections = new Set<() => void>()
  /** Until then the process gets no processor. */
  #delayedUntilMs = 0

  constructor(world: World, node: string) {
    this.#world = world
    this.#node = node
  }

  get #runs(): boolean {
    const { now, faults } = this.#world
    return now >= this.#delayedUntilMs && faults.runsPrograms(this.#node) && !this.#hasFailed(this.#node)
  }

  get #isKilled(): boolean {
    return this.#world.faults.hit(this.#node, 'agent-killed')
  }

  #hasFailed(node: string): boolean {
    return this.#world.faults.hit(node, 'agent-killed', 'agent-frozen')
  }

  delay(ms: number): void {
    this.#delayedUntilMs = this.#world.now + ms
  }

  /** The connections of a process end with it. */
  resetConnections(): void {
    for (const reset of this.#connections) reset()
  }

  /** The other node has a connection to the address. */
  claimedBy(holder: string, address: string): void {
    const claim = `${holder} ${address}`
    if (this.#claims.has(claim)) return
    this.#claims.set(claim, 'sent')
    const arrives = () => this.#world.faults.reach(holder, this.#node) && !this.#hasFailed(holder)
    const install = () => this.#claims.set(claim, 'installed')
    // A claim that is lost is repeated once a tick.
    this.#after(arrives() ? 0 : TICK_MS, arrives, () => {
      this.#claims.set(claim, 'arrived')
      this.#after(PROBING_MS, () => this.#runs, install)
    })
  }

  passesTo(holder: string, address: string): boolean {
    return this.problem === undefined && this.#claims.get(`${holder} ${address}`) === 'installed'
  }

  /** A request of the node's speaker to the probe port. */
  connect(speaker: Clock, remote: StreamTarget, events: StreamEvents): Stream {
    const whileOpen = (run: () => void) => void speaker.after(0, () => this.#connections.has(reset) && run())
    const reset = () => whileOpen(() => events.closed('connection reset', 'ECONNRESET'))
    const respond = (body: string) =>
      whileOpen(() => {
        events.data(Buffer.from(`HTTP/1.0 200 OK\r\n\r\n${body}`))
        events.closed('connection closed by peer')
      })
    const write = (request: Uint8Array) => {
      this.#serve(new URL(Buffer.from(request).toString().split(' ')[1]!, 'http://agent'), respond)
      return true
    }
    const close = () => void this.#connections.delete(reset)
    this.#connections.add(reset)
    whileOpen(() => (this.#isKilled ? events.closed('connection refused', 'ECONNREFUSED') : events.connected()))
    return { local: undefined, remote, write, end: close, destroy: close }
  }

  /** The rules send the speaker's query back. */
  querySocket(speaker: Clock): DatagramSocket {
    let received: Parameters<DatagramSocket['receive']>[0] = () => {}
    return {
      send: (data, from, port) => void speaker.after(0, () => received({ data, from, port })),
      receive(listener) {
        received = listener
      },
      close: async () => {},
    }
  }

  #serve({ pathname, searchParams }: URL, respond: (body: string) => void): void {
    if (pathname === AGENT_RULES_PATH) {
      const listensMs = searchParams.get('after') === 'return' ? ANSWER_TICKS * TICK_MS : 0
      this.#after(
        listensMs,
        () => this.#runs && ![...this.#claims.values()].includes('arrived'),
        () => respond('ok'),
      )
    }
    if (pathname !== AGENT_KEEPING_PATH) return
    const endMs = this.#world.now + AGENT_KEEPING_HOLD_MS
    const isDue = () => searchParams.get('known') !== String(this.problem === undefined) || this.#world.now >= endMs
    this.#after(
      0,
      () => this.#runs && isDue(),
      () => respond(JSON.stringify(agentKeeping(this.problem))),
      10 * POLL_MS,
    )
  }

  /** Calls `then` when the condition has held for so long in all. */
  #after(ms: number, condition: () => boolean, then: () => void, pollMs = POLL_MS): void {
    const holds = condition()
    if (holds && ms <= 0) then()
    else this.#world.scheduler.after(pollMs, () => this.#after(holds ? ms - pollMs : ms, condition, then, pollMs))
  }
}
