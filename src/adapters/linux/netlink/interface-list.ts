import { Listeners } from '../../../core/collections/listeners.ts'
import type { Interfaces, NetworkInterface } from '../../../ports/index.ts'
import { onReadable } from '../ffi.ts'
import { NetlinkReader } from './reader.ts'

/** Follows the interfaces. `current` gives the same array until one changes. The socket stays open. */
export class InterfaceList implements Interfaces {
  readonly #reader = new NetlinkReader()
  readonly #listeners = new Listeners()
  #current = this.#reader.current()
  #timer: NodeJS.Timeout | undefined

  constructor() {
    onReadable(this.#reader.fd, () => this.#read())
    this.#read()
  }

  current(): readonly NetworkInterface[] {
    return this.#current
  }

  subscribe(listener: () => void): () => void {
    return this.#listeners.add(listener)
  }

  #read(): void {
    const reader = this.#reader
    const nowMs = performance.now()
    reader.read(nowMs)
    clearTimeout(this.#timer)
    // After lost notifications the reader lists everything again, in parts.
    if (reader.readAt < Infinity)
      this.#timer = setTimeout(() => this.#read(), Math.max(0, reader.readAt - nowMs)).unref()
    if (reader.takeChanges(nowMs).length === 0) return
    this.#current = [...reader.current()]
    this.#listeners.notify()
  }
}
