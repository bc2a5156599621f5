/** Sends keepalives from the layer 2 thread while the main thread waits for a processor. */
import { readFileSync } from 'node:fs'
import { getsockopt, MSG_DONTWAIT, send } from '../ffi.ts'
import { SLOT_BYTES, Slot } from './slot.ts'

/** The time until it looks again after it has sent nothing. */
const RETRY_MS = 250
const IPPROTO_TCP = 6
const TCP_INFO = 11
const TCP_ESTABLISHED = 1
/** The places of tcpi_unacked and tcpi_notsent_bytes among the 32-bit words of struct tcp_info. */
const INFO = { unacknowledged: 6, notSent: 36 }
/** The unit of the times in /proc (USER_HZ). */
const TICK_MS = 10

export interface ThreadState {
  /** It runs or waits for a processor, and does not sleep. */
  readonly isRunnable: boolean
  readonly cpuMs: number
}

export class KeepaliveSender {
  readonly #memory: SharedArrayBuffer
  readonly #mainThread: () => ThreadState
  readonly #slots: Slot[] = []
  #nextMs = Infinity

  constructor(memory: SharedArrayBuffer, mainThread = readMainThread) {
    this.#memory = memory
    this.#mainThread = mainThread
  }

  /** When `turn` is due at the latest. New connections need no wake-up, because the thread turns once a second. */
  get nextMs(): number {
    return this.#nextMs
  }

  turn(nowMs: number): void {
    const slots = this.#slots
    while (slots.length * SLOT_BYTES < this.#memory.byteLength) slots.push(new Slot(this.#memory, slots.length))
    this.#nextMs = Infinity
    for (let index = 0; index < slots.length; index++) {
      const slot = slots[index]!
      if (slot.isUnlocked && nowMs >= slot.get('dueMs')) this.#stepIn(slot, nowMs)
      if (slot.isUnlocked) this.#nextMs = Math.min(this.#nextMs, slot.get('dueMs'))
    }
  }

  /** A main thread that sleeps although its timer is due, or runs without end, is stuck. Its routes must expire. */
  #stepIn(slot: Slot, nowMs: number): void {
    if (!slot.lockForLayer2Thread()) return
    try {
      if (nowMs < slot.get('dueMs')) return // the main thread has just written
      slot.set('dueMs', nowMs + RETRY_MS)
      const { isRunnable, cpuMs } = this.#mainThread()
      if (!isRunnable || cpuMs >= slot.get('cpuLimitMs') || !isIdleAndOpen(slot.get('fd'))) return
      if (send(slot.get('fd'), slot.message, slot.message.length, MSG_DONTWAIT) < 0) return
      slot.set('sentMs', nowMs)
      slot.set('dueMs', nowMs + slot.shortIntervalMs)
    } finally {
      slot.unlock()
    }
  }
}

/**
 * The kernel takes a short message whole if nothing waits to be sent, and may take only a part of it otherwise. Behind
 * waiting data, a keepalive would be of no use anyway.
 */
function isIdleAndOpen(fd: number): boolean {
  const words = new Uint32Array(INFO.notSent + 1)
  const bytes = new Uint8Array(words.buffer)
  getsockopt(fd, IPPROTO_TCP, TCP_INFO, bytes)
  return bytes[0] === TCP_ESTABLISHED && words[INFO.unacknowledged] === 0 && words[INFO.notSent] === 0
}

/** The fields after the command's name are the state, and as the 12th and 13th the times (proc_pid_stat(5)). */
function readMainThread(): ThreadState {
  const stat = readFileSync(`/proc/self/task/${process.pid}/stat`, 'utf8')
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
  return { isRunnable: fields[0] === 'R', cpuMs: (Number(fields[11]) + Number(fields[12])) * TICK_MS }
}
