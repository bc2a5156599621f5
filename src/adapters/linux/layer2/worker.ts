/**
 * The layer 2 thread: one loop that sleeps in `poll` until a frame, a netlink message or the main thread wakes it. It
 * answers also while the main thread is blocked. The sleep is finite, because a thread that never returns from `poll`
 * keeps the process from ending.
 */

import { type MessagePort, parentPort, receiveMessageOnPort, workerData } from 'node:worker_threads'
import { ETHERTYPE_ARP } from '../../../protocols/ethernet/index.ts'
import {
  type AnnouncementTiming,
  type FromWorker,
  NodeResponder,
  type OpenSocket,
  type ToWorker,
} from '../../../protocols/node-responder/index.ts'
import { systemRandom } from '../../system/random.ts'
import { becomeRealtime, read, takeShortTurns } from '../ffi.ts'
import { KeepaliveSender } from '../keepalive/sender.ts'
import { NetlinkReader } from '../netlink/reader.ts'
import { NdpSocket } from '../sockets/ndp-socket.ts'
import { HOST_AND_BROADCAST, PacketSocket } from '../sockets/packet-socket.ts'
import { PollSet } from '../threads/poll-set.ts'
import { whyNotRealtime } from '../threads/realtime.ts'
import { RUN, type Supervision } from '../threads/supervision.ts'
import { uptimeMs } from '../threads/uptime.ts'
import type { CoScheduledTask } from './co-scheduled-task.ts'
import type { Exclusions } from './exclusions.ts'

const MAX_SLEEP_MS = 1000
/** Positions in the poll set. */
const WAKE = 0
const NETLINK = 1
const FIRST_SOCKET = 2
/** How long after a frame the main thread gets the counts. */
const COUNT_MS = 1000
/** It gets them this much earlier if the thread is awake anyway. */
const COUNT_SLACK_MS = 250
/** How many frames of one interface are answered before those of the next. */
const DRAIN = 64
/** After a pause, the sockets are emptied in one turn, however long that takes. They hold fewer frames than this. */
const DRAIN_AFTER_PAUSE = 20_000
const FRAME_BYTES = 256
const REALTIME_PRIORITY = 10
/** The scheduler's time slice; an answer takes a tenth of it. */
const TURN_NS = 100_000

/** `makeTask` makes the co-scheduled task from its part of the worker's data. */
export function runLayer2Worker(makeTask: (data: unknown) => CoScheduledTask | undefined = () => undefined): void {
  if (parentPort === null) throw new Error('the layer 2 responder runs in a worker thread')
  const setup: WorkerSetup = workerData
  new ResponderLoop(setup, parentPort, makeTask(setup.coScheduledTask)).run()
}

/** Given to the worker at its start. */
export interface WorkerSetup extends Supervision, AnnouncementTiming {
  /** COUNTERS numbers for each slot, in shared memory: written by the worker, read by the main thread. */
  readonly counts: Uint32Array
  /** The slots of the connections whose keepalives it sends when they are late. */
  readonly keepalives: SharedArrayBuffer
  readonly exclusions: Exclusions
  readonly verbose: boolean
  readonly realtime: boolean
  /** For the task that runs in the same thread. */
  readonly coScheduledTask?: unknown
}

class ResponderLoop {
  readonly #setup: WorkerSetup
  readonly #port: MessagePort
  readonly #task: CoScheduledTask | undefined
  readonly #keepalives: KeepaliveSender
  #taskFds: readonly number[] = []
  #speakerChanges = 0
  readonly #netlink = new NetlinkReader()
  readonly #responder: NodeResponder<PacketSocket, NdpSocket>
  readonly #frame = Buffer.allocUnsafeSlow(FRAME_BYTES)
  readonly #wakeCount = new Uint8Array(8)
  #sockets: OpenSocket<PacketSocket>[] = []
  #descriptors = new PollSet([])
  #countAt = Infinity
  /** When the responders need their next turn if nothing arrives for them. */
  #dueMs = 0
  /** When the last sleep ended. */
  #wokeMs = Infinity

  constructor(setup: WorkerSetup, port: MessagePort, task: CoScheduledTask | undefined) {
    this.#setup = setup
    this.#port = port
    this.#task = task
    this.#keepalives = new KeepaliveSender(setup.keepalives)
    this.#responder = new NodeResponder<PacketSocket, NdpSocket>({
      ...setup,
      arp: { open: ({ index }) => new PacketSocket(index, ETHERTYPE_ARP, HOST_AND_BROADCAST) },
      ndp: {
        open: ({ index }) => new NdpSocket(index),
        watch: (socket, address) => socket.watch(address),
        unwatch: (socket, address) => socket.unwatch(address),
      },
      socketsChanged: sockets => {
        this.#sockets = sockets
        this.#updateDescriptors()
      },
      post: message => this.#post(message),
      excluded: name => setup.exclusions.some(pattern => pattern.test(name)),
      speakers: task?.speakers,
      random: systemRandom,
    })
  }

  run(): void {
    this.#schedule()
    this.#updateInterfaces(uptimeMs())
    try {
      while (Atomics.load(this.#setup.stop, 0) === RUN) this.#turn()
    } finally {
      this.#responder.close()
      this.#netlink.close()
      this.#task?.close()
    }
  }

  /** Runs once a packet or more often: garbage that it makes delays requests. */
  #turn(): void {
    const descriptors = this.#descriptors
    const taskPlace = FIRST_SOCKET + this.#sockets.length
    const nextMs = Math.min(this.#dueMs, this.#countAt, this.#keepalives.nextMs, this.#task?.nextMs ?? Infinity)
    const sleepMs = Math.min(MAX_SLEEP_MS, Math.max(0, Math.ceil(nextMs - uptimeMs())))
    descriptors.wait(sleepMs)
    let now = uptimeMs()
    this.#keepalives.turn(now) // first, because a starved process may not get to the end of this turn for seconds
    const hasPaused = this.#responder.setTime(now, now - this.#wokeMs - sleepMs)
    this.#wokeMs = now
    // Most wake-ups of an idle speaker are for the task alone.
    const hasInput = descriptors.isAnyReady(taskPlace)
    if (hasInput) {
      this.#readInput(hasPaused ? DRAIN_AFTER_PAUSE : DRAIN)
      now = uptimeMs()
    }
    if (hasInput || now >= this.#dueMs) this.#act(now)
    if (now >= this.#countAt - COUNT_SLACK_MS) this.#sendCounts()
    this.#task?.turn(now, place => descriptors.isReady(taskPlace + place))
    if (this.#task !== undefined) this.#followTask(this.#task, now)
  }

  #followTask({ fds, speakerChanges }: CoScheduledTask, now: number): void {
    if (fds !== this.#taskFds) this.#updateDescriptors()
    if (speakerChanges === this.#speakerChanges) return
    this.#speakerChanges = speakerChanges
    this.#dueMs = this.#nextDueMs(now) // a former owner is checked as soon as its heartbeats stop
  }

  #readInput(limit: number): void {
    const descriptors = this.#descriptors
    for (let place = 0; place < this.#sockets.length; place++)
      if (descriptors.isReady(FIRST_SOCKET + place)) this.#drain(this.#sockets[place]!, limit)
    if (descriptors.isReady(WAKE)) this.#readMessage()
  }

  /** Does what is due for interfaces and responders. */
  #act(now: number): void {
    if (this.#descriptors.isReady(NETLINK) || now >= this.#netlink.readAt) this.#netlink.read(now)
    if (now >= this.#netlink.changesAt) this.#updateInterfaces(now)
    this.#responder.act(now)
    this.#countAt = Math.min(this.#countAt, now + COUNT_MS)
    this.#dueMs = this.#nextDueMs(now)
  }

  #nextDueMs(now: number): number {
    return Math.min(this.#responder.nextMs(now), this.#netlink.readAt, this.#netlink.changesAt)
  }

  #drain({ socket, receive }: OpenSocket<PacketSocket>, limit: number): void {
    for (let count = 0; count < limit; count++) {
      const length = socket.receive(this.#frame)
      if (length < 0) return
      receive(this.#frame, length)
    }
  }

  /** Reads one message. The eventfd stays readable while there are more. */
  #readMessage(): void {
    read(this.#setup.wakeFd, this.#wakeCount, this.#wakeCount.length)
    const received = receiveMessageOnPort(this.#port) as { message: ToWorker } | undefined
    if (received !== undefined) this.#responder.handle(received.message, uptimeMs())
  }

  #updateInterfaces(now: number): void {
    this.#responder.setInterfaces(this.#netlink.current(), this.#netlink.takeChanges(now), now)
  }

  #updateDescriptors(): void {
    this.#taskFds = this.#task?.fds ?? []
    this.#descriptors = new PollSet([
      this.#setup.wakeFd,
      this.#netlink.fd,
      ...this.#sockets.map(({ socket }) => socket.fd),
      ...this.#taskFds,
    ])
  }

  #schedule(): void {
    takeShortTurns(TURN_NS)
    if (!this.#setup.realtime) return
    const refused = becomeRealtime(REALTIME_PRIORITY)
    const msg =
      refused === 0
        ? 'the layer 2 responder runs with real-time scheduling'
        : `real-time scheduling is not granted (${whyNotRealtime(refused)}), ` +
          'the layer 2 responder runs like every other thread'
    this.#post({ kind: 'log', level: 'info', fields: { op: 'startup', msg } })
  }

  #sendCounts(): void {
    this.#countAt = Infinity
    this.#responder.sendCounts()
  }

  #post(message: FromWorker): void {
    this.#port.postMessage(message)
  }
}
