/**
 * The node agent, as its speaker and the clients see it. Its rules pass on the connections of another node only after
 * that node's claim has arrived, and the agent has had a processor to read it.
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
  /** Until then the process gets no processor. */
  #delayedUntilMs = 0

  constructor(world: World, node: string) {
    this.#world = world
    this.#node = node
  }

  get #runs(): boolean {
    return this.#world.now >= this.#delayedUntilMs && this.#world.faults.runsPrograms(this.#node)
  }

  delay(ms: number): void {
    this.#delayedUntilMs = this.#world.now + ms
  }

  /** The other node has a connection to the address. */
  claimedBy(holder: string, address: string): void {
    const claim = `${holder} ${address}`
    if (this.#claims.has(claim)) return
    this.#claims.set(claim, 'sent')
    const arrives = () => this.#world.faults.reach(holder, this.#node)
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
    let isOpen = true
    const respond = (body: string) =>
      speaker.after(0, () => {
        if (isOpen) events.data(Buffer.from(`HTTP/1.0 200 OK\r\n\r\n${body}`))
        if (isOpen) events.closed('connection closed by peer')
      })
    const write = (request: Uint8Array) => {
      this.#serve(new URL(Buffer.from(request).toString().split(' ')[1]!, 'http://agent'), respond)
      return true
    }
    const close = () => {
      isOpen = false
    }
    speaker.after(0, () => isOpen && events.connected())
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
