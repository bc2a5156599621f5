/** The main thread's side of the heartbeats. It owns the socket, and receives the evidence from the thread. */
import { MessageChannel, type MessagePort } from 'node:worker_threads'
import type { Address } from '../../../core/ip/index.ts'
import {
  type Clock,
  type DirectEvidence,
  type Heartbeats,
  type SpeakerStatus,
  STARTING,
  type Timer,
} from '../../../ports/index.ts'
import { AF_INET, AF_INET6, bind, close, eventfd, SOCK_DGRAM, setsockopt, socket, write } from '../ffi.ts'
import { int32 } from '../sockets/socket-options.ts'
import { socketAddress } from '../sockets/udp-message.ts'
import { uptimeMs } from '../threads/uptime.ts'
import type { FromHeartbeats, HeartbeatSetup, RefusedHeartbeats, ToHeartbeats } from './messages.ts'
import { mainThreadWaitedMs, PULSE_MS } from './watchdog.ts'

export interface LinuxHeartbeatOptions {
  readonly node: string
  /** The local address. The peers use the same port. */
  readonly address: Address
  readonly port: number
  /** Default false. */
  readonly fastFailover?: boolean
  readonly detectionMs?: number
  /** The first key signs. Without keys only packets from known addresses are accepted. */
  readonly secrets: readonly Uint8Array[]
  /** Calls `found` with the addresses of the other speakers, now and after each change. The result ends that. */
  readonly follow: (found: (addresses: ReadonlySet<string>) => void) => () => void
  readonly refused: (refused: RefusedHeartbeats) => void
  readonly clock: Clock
}

/** The thread sends its leave packets within this time. */
const LEAVE_MS = 500
/** A main thread that waits this long for a processor between two pulses is short of CPU time. */
const SHORTAGE_MS = 1000
/** It counts as short of it for this time, because it waits only while it has work. */
const AFTER_SHORTAGE_MS = 30_000
const RECEIVE_BUFFER = 1 << 20
const SOL_SOCKET = 1
const SO_RCVBUF = 8
/** The value written to the eventfd: any 64-bit number except 0. */
const ONE = Uint8Array.of(1, 0, 0, 0, 0, 0, 0, 0)

export class LinuxHeartbeats implements Heartbeats {
  readonly #options: LinuxHeartbeatOptions
  readonly #pulse = new Int32Array(new SharedArrayBuffer(4))
  #secrets: readonly Uint8Array[]
  #wakeFd = -1
  #fd = -1
  #thread: MessagePort | undefined
  #evidence: ReadonlyMap<string, DirectEvidence> = new Map()
  #addresses: readonly string[] = []
  #status = STARTING
  #watcher = () => {}
  #unfollow = () => {}
  #beat: Timer | undefined
  #left = () => {}
  #waitedMs: number | undefined
  #shortUntilMs = -Infinity

  constructor(options: LinuxHeartbeatOptions) {
    this.#options = options
    this.#secrets = options.secrets
  }

  /** Data for the next start of the thread, which then continues with the current state. @throws SystemError */
  taskData(): { data: HeartbeatSetup; transfer: [MessagePort] } {
    if (this.#wakeFd < 0) this.#wakeFd = eventfd()
    const { port1, port2 } = new MessageChannel()
    this.#thread?.close()
    this.#thread = port1
    port1.on('message', (message: FromHeartbeats) => this.#receive(message))
    port1.on('close', () => this.#left()) // the thread died
    port1.unref()
    if (this.#fd >= 0) this.#open()
    return { data: { port: port2, wakeFd: this.#wakeFd, pulse: this.#pulse }, transfer: [port2] }
  }

  /** Rejects if the address or port is not available. */
  async start(): Promise<void> {
    const { address, port, follow } = this.#options
    const { family } = address
    const fd = socket(family === 'ipv4' ? AF_INET : AF_INET6, SOCK_DGRAM, 0)
    try {
      setsockopt(fd, SOL_SOCKET, SO_RCVBUF, int32(RECEIVE_BUFFER))
      bind(fd, socketAddress(family, address, port))
    } catch (error) {
      close(fd)
      throw new Error(`heartbeats: UDP port ${port}: ${(error as Error).message}`, { cause: error })
    }
    this.#fd = fd
    this.#open()
    this.#beatOn()
    this.#unfollow = follow(found => {
      this.#addresses = [...found]
      this.#post({ kind: 'peers', addresses: this.#addresses })
    })
  }

  /**
   * Tells the others that this speaker leaves. A thread that is restarted afterwards sends nothing. The socket is
   * closed when no thread uses it any more, because its number may be reused.
   */
  async stop(): Promise<void> {
    if (this.#fd < 0) return
    this.#unfollow()
    const left = new Promise<void>(resolve => {
      this.#left = resolve
    })
    this.#post({ kind: 'leave' })
    if (this.#thread === undefined) this.#left()
    const fd = this.#fd
    this.#fd = -1
    void left.then(() => {
      this.#thread?.close()
      close(fd) // the thread still sleeps on the eventfd
    })
    await this.#within(LEAVE_MS, left)
    this.#beat?.cancel()
  }

  evidence(): ReadonlyMap<string, DirectEvidence> {
    return this.#evidence
  }

  watch(watcher: () => void): void {
    this.#watcher = watcher
  }

  rejoin(): void {
    this.#post({ kind: 'sendToAll' })
  }

  setStatus(status: SpeakerStatus): void {
    this.#status = status
    this.#post({ kind: 'status', status })
  }

  /** The first key signs. Applies from the next packet on. */
  set secrets(secrets: readonly Uint8Array[]) {
    this.#secrets = secrets
    this.#post({ kind: 'keys', secrets })
  }

  async #within(ms: number, done: Promise<void>): Promise<void> {
    await new Promise<void>(resolve => {
      const limit = this.#options.clock.after(ms, resolve)
      void done.then(() => {
        limit.cancel()
        resolve()
      })
    })
  }

  #open(): void {
    const { node, address, port, fastFailover = false, detectionMs } = this.#options
    const options = {
      node,
      address,
      fd: this.#fd,
      port,
      fastFailover,
      detectionMs,
      secrets: this.#secrets,
      addresses: this.#addresses,
      status: this.#status,
    }
    this.#post({ kind: 'open', options })
  }

  /** Shows the thread's watchdog that the main thread makes progress. Work that delays timers must call it. */
  pulse(): void {
    Atomics.add(this.#pulse, 0, 1)
  }

  get isShortOfCpu(): boolean {
    return this.#options.clock.monotonic() < this.#shortUntilMs
  }

  #beatOn(): void {
    this.pulse()
    const waitedMs = mainThreadWaitedMs()
    if (waitedMs - (this.#waitedMs ?? waitedMs) >= SHORTAGE_MS)
      this.#shortUntilMs = this.#options.clock.monotonic() + AFTER_SHORTAGE_MS
    this.#waitedMs = waitedMs
    this.#beat = this.#options.clock.after(PULSE_MS, () => this.#beatOn())
  }

  #receive(message: FromHeartbeats): void {
    if (message.kind === 'refused') for (const one of message.refused) this.#options.refused(one)
    else if (message.kind === 'left') this.#left()
    else {
      const shift = this.#options.clock.monotonic() - uptimeMs()
      const evidence = [...message.evidence].map(
        ([node, one]) => [node, { ...one, heardMs: one.heardMs + shift }] as const,
      )
      this.#evidence = new Map(evidence)
      this.#watcher()
    }
  }

  #post(message: ToHeartbeats): void {
    if (this.#thread === undefined || this.#fd < 0) return // it gets everything when it starts
    this.#thread.postMessage(message)
    write(this.#wakeFd, ONE, ONE.length)
  }
}
