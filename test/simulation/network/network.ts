import type { Datagram, DatagramSocket, Random, StreamPort } from '../../../src/ports/index.ts'
import type { Scheduler } from '../../../src/testing/system/scheduler.ts'
import type { Process } from '../process.ts'
import { type Filter, Links } from './links.ts'
import { Streams } from './streams.ts'

interface Bound {
  readonly process: Process
  readonly listeners: ((datagram: Datagram) => void)[]
}

/** UDP and TCP between simulated machines, each of which has one address. */
export class Network {
  readonly links: Links
  /** Number of datagrams sent. */
  sent = 0
  readonly #scheduler: Scheduler
  readonly #sockets = new Map<string, Bound>()
  readonly #streams: Streams

  constructor(scheduler: Scheduler, random: Random, isCut: Links['isCut'], isFiltered: Filter) {
    this.#scheduler = scheduler
    this.links = new Links(random, isCut, isFiltered)
    this.#streams = new Streams(scheduler, this.links, random)
  }

  /** Opens a UDP socket for the process. */
  open(process: Process, address: string, port: number): DatagramSocket {
    const key = `${address} ${port}`
    if (this.#sockets.get(key)?.process.alive) throw new Error(`address in use: ${key}`)
    const bound: Bound = { process, listeners: [] }
    this.#sockets.set(key, bound)
    return {
      send: (data, to, toPort) => {
        if (process.alive && this.#sockets.get(key) === bound) this.#carry({ data, from: address, port }, to, toPort)
      },
      receive: listener => void bound.listeners.push(listener),
      close: async () => {
        if (this.#sockets.get(key) === bound) this.#sockets.delete(key)
      },
    }
  }

  /** The TCP interface of a process on the machine with this address. */
  streams(process: Process, address: string): StreamPort {
    return this.#streams.host(process, address)
  }

  /** Resets all connections of a process that has ended. */
  reset(process: Process): void {
    this.#streams.reset(process)
  }

  #carry({ data, from, port }: Datagram, to: string, toPort: number): void {
    this.sent++
    if (this.links.isFiltered('udp', toPort, from, to)) return
    const bytes = data.slice()
    for (const delay of this.links.delays(from, to))
      this.#scheduler.after(delay, () => {
        const bound = this.#sockets.get(`${to} ${toPort}`)
        if (bound === undefined || this.links.isCut(from, to)) return
        bound.process.arrive(() => {
          for (const listener of bound.listeners) listener({ data: bytes, from, port })
        })
      })
  }
}
