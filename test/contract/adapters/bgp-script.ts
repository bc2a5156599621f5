/** Our session with a scripted router, over real TCP. The test controls the time. */
import assert from 'node:assert/strict'
import { createServer, type Server, type Socket } from 'node:net'
import { linuxStreams } from '../../../src/adapters/linux/sockets/tcp.ts'
import { parseAddress } from '../../../src/core/ip/index.ts'
import {
  decodeMessage,
  describeClose,
  encodeMessage,
  Framer,
  type Message,
  offeredOpen,
  PLAIN_WIRE,
  Session,
  type Settings,
} from '../../../src/protocols/bgp/index.ts'
import { ourSettings, theirSettings } from '../../../src/testing/bgp/bgp-settings.ts'
import { FakeClock } from '../../../src/testing/system/fake-clock.ts'
import { FakeRandom } from '../../../src/testing/system/fake-random.ts'

const LOOPBACK = parseAddress('127.0.0.1')!
const GIVE_UP_MS = 30_000

export const OURS = ourSettings({ holdMs: 9000 })
export const THEIRS = theirSettings({ holdMs: 9000 })

export const OPEN = encodeMessage(offeredOpen(THEIRS))
export const KEEPALIVE = encodeMessage({ kind: 'keepalive' })

/** The state of the session when the test begins. */
export type Stage = 'open sent' | 'open confirm' | 'established'

/** The router's end of the connection. */
export class ScriptedRouter {
  readonly sockets: Socket[] = []
  /** The received messages of all connections. */
  readonly messages: Message[] = []
  readonly #server: Server
  port = 0

  constructor() {
    this.#server = createServer({ allowHalfOpen: true }, socket => this.#accept(socket))
  }

  /** Listens on the given port, or on any free one. */
  async start(port = 0): Promise<void> {
    await new Promise<void>(resolve => this.#server.listen(port, '127.0.0.1', resolve))
    this.port = (this.#server.address() as { port: number }).port
  }

  get last(): Socket {
    return this.sockets.at(-1)!
  }

  received(kind: Message['kind']): Message[] {
    return this.messages.filter(message => message.kind === kind)
  }

  stop(): void {
    for (const socket of this.sockets) socket.destroy()
    this.#server.close()
  }

  #accept(socket: Socket): void {
    this.sockets.push(socket)
    const framer = new Framer()
    socket.on('error', () => {})
    socket.on('data', (data: Buffer) => {
      framer.push(new Uint8Array(data))
      for (let frame = framer.next(); frame; frame = framer.next()) this.messages.push(decodeMessage(frame, PLAIN_WIRE))
    })
    socket.on('end', () => socket.end())
  }
}

export class Setup {
  readonly clock = new FakeClock()
  readonly random = new FakeRandom(1)
  readonly router = new ScriptedRouter()
  /** The reported events of the session, as text. */
  readonly events: string[] = []
  readonly session: Session

  private constructor(settings: Settings) {
    const { router } = this
    const options = {
      settings,
      get target() {
        return { address: LOOPBACK, port: router.port }
      },
      localAddresses: () => ({ connection: LOOPBACK, ipv6: parseAddress('2001:db8::10')! }),
    }
    const ports = { clock: this.clock, random: this.random, streams: linuxStreams }
    this.session = new Session(options, ports, {
      established: () => void this.events.push('up'),
      closed: (reason, up) => void this.events.push(`${up ? 'down' : 'failed'}: ${describeClose(reason)}`),
    })
  }

  static async start(t: { after: (end: () => void) => void }, settings = OURS): Promise<Setup> {
    const setup = new Setup(settings)
    t.after(() => {
      setup.session.stop({ kind: 'deconfigured' })
      setup.router.stop()
    })
    await setup.router.start()
    setup.session.start()
    return setup
  }

  /**
   * Waits until the condition holds. Simulated time passes only while the session has no connection, 5 ms at a
   * time, so that no hold time expires on a slow machine.
   */
  until(condition: () => boolean, what: string): Promise<void> {
    const waits = () => this.session.status.state === 'idle' || this.session.status.state === 'active'
    return this.#work(condition, what, () => this.clock.advance(waits() ? 5 : 0))
  }

  /** Like `until`, but no simulated time passes. */
  withoutTime(condition: () => boolean, what: string): Promise<void> {
    return this.#work(condition, what, () => this.clock.advance(0))
  }

  async #work(condition: () => boolean, what: string, turn: () => void): Promise<void> {
    const giveUp = performance.now() + GIVE_UP_MS
    while (!condition()) {
      assert.ok(performance.now() < giveUp, `timed out waiting for ${what}: ${this.events.join(' | ')}`)
      await new Promise(resolve => setImmediate(resolve))
      turn()
    }
  }

  /** Acts as a correct router until the session is in this state. */
  async reach(stage: Stage, open = OPEN): Promise<void> {
    const { router, session } = this
    const connections = router.received('open').length + (session.status.state === 'open sent' ? 0 : 1)
    await this.until(
      () => router.received('open').length >= connections && session.status.state === 'open sent',
      'OPEN',
    )
    if (stage === 'open sent') return
    router.last.write(open)
    await this.until(() => session.status.state === 'open confirm', 'OpenConfirm')
    if (stage === 'open confirm') return
    router.last.write(KEEPALIVE)
    await this.until(() => session.status.state === 'established', 'Established')
  }
}
