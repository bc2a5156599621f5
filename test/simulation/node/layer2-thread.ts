/** Drives the real responder in simulated time, as `adapters/linux/layer2/worker.ts` does on Linux. */
import type { Family } from '../../../src/core/ip/index.ts'
import type { Link, Timer } from '../../../src/ports/index.ts'
import {
  type AnnouncementTiming,
  type InterfaceChange,
  type Key,
  NodeResponder,
  type OpenSocket,
  ResponderClient,
  type ThreadEvents,
  type ToWorker,
} from '../../../src/protocols/node-responder/index.ts'
import type { Speakers } from '../../../src/protocols/quiet-takeover/index.ts'
import { COUNTERS } from '../../../src/protocols/responder/index.ts'
import { interfaceOf } from '../network/plan.ts'
import type { Frame } from '../network/segment.ts'
import type { Process } from '../process.ts'
import { UNOBSERVED, type World } from '../world.ts'

const SLOTS = 4096
/** The frames that a socket holds for a process that does not run. */
const BUFFERED = 256

type Socket = Link & { readonly family: Family }

export class Layer2Thread {
  readonly client: ResponderClient
  /** The addresses that the main thread has passed on. */
  readonly table = new Set<Key>()
  readonly #world: World
  readonly #node: string
  readonly #worker: Process
  readonly #responder: NodeResponder<Socket, Socket>
  #received: ThreadEvents['received'] = () => {}
  #sockets: OpenSocket<Socket>[] = []
  #link = ''
  #buffered = 0
  #due: { readonly ms: number; readonly timer: Timer } | undefined

  constructor(world: World, node: string, process: Process, timing: AnnouncementTiming, speakers?: Speakers) {
    this.#world = world
    this.#node = node
    this.#worker = process.worker
    const counts = new Uint32Array(COUNTERS * SLOTS)
    const socketsOf = (family: Family) => ({
      open: (): Socket => ({
        family,
        send: frame => world.segment.send(node, family, frame),
        receive: () => -1,
        close: () => {},
      }),
    })
    this.#responder = new NodeResponder({
      ...timing,
      arp: socketsOf('ipv4'),
      ndp: socketsOf('ipv6'),
      socketsChanged: sockets => {
        this.#sockets = sockets
      },
      post: message => this.#soon(() => this.#received(message), process),
      excluded: () => false,
      counts,
      verbose: false,
      speakers,
      random: world.dice,
    })
    this.client = new ResponderClient({
      thread: ({ received }) => {
        this.#received = received
        return {
          isRunning: true,
          open: () => {},
          run: () => this.followLink(),
          post: (...messages) => {
            for (const message of messages) this.#soon(() => this.#handle(message))
          },
          stop: async () => this.#responder.close(),
        }
      },
      counts: { counts, collect: () => {} },
      metrics: UNOBSERVED.metrics,
      log: world.logOf(node),
      clock: process,
    })
  }

  receive(frame: Frame): void {
    if (this.#buffered === BUFFERED) return
    this.#buffered++
    const arrivedMs = this.#world.now
    this.#worker.arrive(() => this.#read(frame, this.#world.now - arrivedMs))
  }

  #read(frame: Frame, lateMs: number): void {
    this.#buffered--
    this.#responder.setTime(this.#worker.monotonic(), lateMs)
    this.#sockets.find(({ socket }) => socket.family === frame.family)?.receive(frame.bytes, frame.bytes.length)
    this.act()
  }

  /** Reports carrier and addresses if the faults have changed them, as netlink does. */
  followLink(): void {
    const { faults } = this.#world
    const carrier = faults.hasLink(this.#node)
    const isLost = faults.hit(this.#node, 'address-lost')
    if (this.#link === `${carrier} ${isLost}`) return
    this.#link = `${carrier} ${isLost}`
    const { addresses: all, ...link } = { ...interfaceOf(this.#node), carrier }
    const addresses = isLost ? all.slice(-1) : all
    const changes = all.map(
      (one): InterfaceChange => ({
        kind: addresses.includes(one) ? 'address' : 'address gone',
        index: link.index,
        ...one,
      }),
    )
    this.#soon(() => {
      this.#responder.setInterfaces(
        [{ ...link, addresses }],
        [{ kind: 'link', link }, ...changes],
        this.#worker.monotonic(),
      )
      this.act()
    })
  }

  act(): void {
    const now = this.#worker.monotonic()
    this.#responder.act(now)
    const ms = this.#responder.nextMs(now)
    if (ms >= (this.#due?.ms ?? Infinity)) return
    this.#due?.timer.cancel()
    const timer = this.#worker.after(Math.max(0, Math.ceil(ms - now)), () => {
      this.#due = undefined
      this.#responder.setTime(this.#worker.monotonic(), this.#worker.monotonic() - Math.max(ms, now))
      this.act()
    })
    this.#due = { ms, timer }
  }

  #handle(message: ToWorker): void {
    if (message.kind === 'change') {
      for (const key of message.change.set) this.table.add(key)
      for (const key of message.change.removed) this.table.delete(key)
    }
    this.#responder.setTime(this.#worker.monotonic())
    this.#responder.handle(message, this.#worker.monotonic())
    this.act()
  }

  /** Unlike timers, messages between threads keep their order. */
  #soon(run: () => void, thread = this.#worker): void {
    this.#world.scheduler.after(0.05, () => thread.arrive(run))
  }
}
