/** A passive BGP router for IPv4. */
import { formatAddress, parseAddress } from '../../src/core/ip/index.ts'
import type { Stream, StreamEvents } from '../../src/ports/index.ts'
import { decodeMessage, encodeMessage, Framer, type Message, type Nlri } from '../../src/protocols/bgp/index.ts'
import { BGP } from './kubernetes/objects.ts'
import { addressOf } from './network/plan.ts'
import { Process } from './process.ts'
import type { World } from './world.ts'

interface Session {
  readonly stream: Stream
  /** By address: whether the route has the community GRACEFUL_SHUTDOWN. */
  readonly routes: Map<string, boolean>
  heardMs: number
}

const GRACEFUL_SHUTDOWN = 0xffff_0000

const textOf = ({ family, network }: Nlri) => formatAddress({ family, value: network })

export class Router {
  readonly #world: World
  readonly #machine: string
  readonly #sessions = new Map<string, Session>()

  constructor(world: World, machine = 'router') {
    this.#world = world
    this.#machine = machine
    const streams = world.network.streams(new Process(world.scheduler, world.dice), addressOf(machine))
    void streams.listen({ port: 179 }, stream => this.#accept(stream))
    world.every((1000 * BGP.holdSeconds) / 3, () => {
      for (const { stream } of this.#sessions.values()) stream.write(encodeMessage({ kind: 'keepalive' }))
    })
  }

  nextHops(address: string): string[] {
    return this.#world.setup.nodes.filter(node => this.#sessions.get(node)?.routes.has(address))
  }

  /** Those that get traffic. A route with GRACEFUL_SHUTDOWN is the last resort (RFC 8326 section 4.1). */
  bestHops(address: string): string[] {
    const all = this.nextHops(address)
    const preferred = all.filter(node => !this.#sessions.get(node)!.routes.get(address))
    return preferred.length > 0 ? preferred : all
  }

  /** Ends the sessions whose hold time is over, or all in a reboot. */
  sync(): void {
    const { faults, now } = this.#world
    for (const [node, { heardMs }] of this.#sessions)
      if (now - heardMs >= 1000 * BGP.holdSeconds || !faults.hasPower(this.#machine)) this.#end(node)
  }

  #end(node: string): void {
    this.#sessions.get(node)?.stream.destroy()
    this.#sessions.delete(node)
  }

  #accept(stream: Stream): StreamEvents {
    const node = this.#world.machineAt(formatAddress(stream.remote.address))!
    const framer = new Framer()
    return {
      connected: () => {},
      drained: () => {},
      data: bytes => {
        framer.push(bytes)
        for (let frame = framer.next(); frame !== undefined; frame = framer.next())
          this.#receive(node, stream, decodeMessage(frame))
      },
      closed: () => {
        if (this.#sessions.get(node)?.stream === stream) this.#end(node)
      },
    }
  }

  #receive(node: string, stream: Stream, message: Message): void {
    if (message.kind === 'open') {
      this.#end(node)
      this.#sessions.set(node, { stream, routes: new Map(), heardMs: 0 })
      const identifier = parseAddress(addressOf(this.#machine))!
      stream.write(
        encodeMessage({
          kind: 'open',
          myAs: BGP.routerAs,
          holdTime: BGP.holdSeconds,
          identifier,
          capabilities: [{ kind: 'four-octet AS', asn: BGP.routerAs }],
        }),
      )
      stream.write(encodeMessage({ kind: 'keepalive' }))
    }
    const session = this.#sessions.get(node)
    if (session?.stream !== stream) return
    session.heardMs = this.#world.now
    if (message.kind !== 'update') return
    for (const prefix of message.withdrawn) session.routes.delete(textOf(prefix))
    const communities = message.attributes.flatMap(one => (one.kind === 'communities' ? one.values : []))
    const isLowered = communities.includes(GRACEFUL_SHUTDOWN)
    for (const prefix of message.nlri) session.routes.set(textOf(prefix), isLowered)
  }
}
