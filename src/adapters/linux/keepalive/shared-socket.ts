/** The main thread's side of a connection on which the layer 2 thread sends the keepalives that are late. */
import type { Socket } from 'node:net'
import type { Stream } from '../../../ports/index.ts'
import { close, duplicate } from '../ffi.ts'
import { uptimeMs } from '../threads/uptime.ts'
import { SLOT_BYTES, Slot } from './slot.ts'

/** Further connections get their keepalives from the main thread alone. */
const MAX_CONNECTIONS = 4096
/** The layer 2 thread steps in when a keepalive is this late. */
const LATE_MS = 300
/**
 * A main thread that uses this much CPU time without writing does not lack a processor. It is less than `LATE_MS`, so
 * that a main thread in an endless loop has used it up before the first keepalive is late.
 */
const CPU_ALLOWANCE_MS = 200

/** A shortage of CPU time counts as over when the layer 2 thread has sent nothing for so many intervals. */
const SHORTAGE_INTERVALS = 5

let memory: SharedArrayBuffer | undefined
const unusedSlots: Slot[] = []

/** One for the process, like the layer 2 thread, which gets it at each start. */
export function keepaliveMemory(): SharedArrayBuffer {
  memory ??= new SharedArrayBuffer(0, { maxByteLength: MAX_CONNECTIONS * SLOT_BYTES })
  return memory
}

/** Gives the stream of the socket its `keepAlive`, and returns it. */
export function withKeepalives(stream: Stream, socket: Socket, fd: number): Stream {
  const shared = new SharedSocket(socket, fd)
  const afterStop = (end: () => void) => (): void => {
    shared.stop()
    end()
  }
  return Object.assign(stream, {
    write: bytes => shared.write(bytes),
    keepAlive: (message, intervalMs) => shared.keepAlive(message, intervalMs),
    keptAliveAgoMs: () => shared.keptAliveAgoMs,
    end: afterStop(stream.end),
    destroy: afterStop(stream.destroy),
  } satisfies Partial<Stream>)
}

class SharedSocket {
  readonly #socket: Socket
  readonly #fd: number
  #slot: Slot | undefined

  constructor(socket: Socket, fd: number) {
    this.#socket = socket
    this.#fd = fd
    for (const event of ['end', 'error', 'close']) socket.once(event, () => this.stop())
  }

  /** How long ago the layer 2 thread sent a keepalive. */
  get keptAliveAgoMs(): number {
    return uptimeMs() - (this.#slot?.get('sentMs') ?? -Infinity)
  }

  write(bytes: Uint8Array): boolean {
    this.#slot?.lockForMainThread()
    const hasRoom = this.#socket.write(bytes, this.#unlockIfFlushed)
    this.#unlockIfFlushed()
    return hasRoom
  }

  keepAlive(message: Uint8Array, intervalMs: number): void {
    if (intervalMs === 0 || !this.#socket.writable) {
      this.stop()
      return
    }
    if (intervalMs === this.#slot?.get('intervalMs')) return
    this.#slot ??= this.#takeSlot()
    if (this.#slot === undefined) return
    this.#slot.lockForMainThread()
    this.#slot.message.set(message)
    this.#slot.set('intervalMs', intervalMs)
    this.#unlockIfFlushed()
  }

  /** After this, the layer 2 thread writes no further byte. */
  stop(): void {
    if (this.#slot === undefined) return
    this.#slot.lockForMainThread()
    close(this.#slot.get('fd'))
    unusedSlots.push(this.#slot)
    this.#slot = undefined
  }

  /** While Node still has bytes to write, a message may be half sent. */
  readonly #unlockIfFlushed = (): void => {
    const slot = this.#slot
    if (slot === undefined || this.#socket.writableLength > 0) return
    const { user, system } = process.threadCpuUsage()
    slot.lockForMainThread()
    const intervalMs = slot.get('intervalMs')
    const isStarved = this.keptAliveAgoMs < SHORTAGE_INTERVALS * intervalMs
    slot.set('dueMs', uptimeMs() + (isStarved ? slot.shortIntervalMs : intervalMs) + LATE_MS)
    slot.set('cpuLimitMs', (user + system) / 1000 + CPU_ALLOWANCE_MS)
    slot.unlock()
  }

  /** Node closes its descriptor before it reports that, and the number may be reused. So the slot has its own. */
  #takeSlot(): Slot | undefined {
    if (unusedSlots.length === 0) addSlot()
    if (unusedSlots.length === 0) return undefined
    const fd = duplicate(this.#fd)
    if (fd < 0) return undefined
    const slot = unusedSlots.pop()!
    slot.set('fd', fd)
    slot.set('sentMs', -Infinity)
    return slot
  }
}

function addSlot(): void {
  const index = keepaliveMemory().byteLength / SLOT_BYTES
  if (index === MAX_CONNECTIONS) return
  keepaliveMemory().grow((index + 1) * SLOT_BYTES)
  unusedSlots.push(new Slot(keepaliveMemory(), index))
}
