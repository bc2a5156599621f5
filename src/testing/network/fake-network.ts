import type { Clock, Datagram, DatagramSocket, Random } from '../../ports/index.ts'

interface Socket {
  open: boolean
  readonly listeners: ((datagram: Datagram) => void)[]
}

/**
 * A UDP network in memory, with packet loss, delay and partitions. Datagrams arrive by the clock, never synchronously.
 */
export class FakeNetwork {
  /** The delay of a datagram, and the largest random addition, which can reorder datagrams. */
  delayMs = 0
  jitterMs = 0
  /** Probability that a datagram is lost. */
  loss = 0
  /** Number of datagrams sent. */
  sent = 0
  readonly #clock: Clock
  readonly #random: Random
  readonly #sockets = new Map<string, Socket>()
  #group: (address: string) => number = () => 0

  constructor(clock: Clock, random: Random) {
    this.#clock = clock
    this.#random = random
  }

  open(address: string, port: number): DatagramSocket {
    const key = `${address} ${port}`
    if (this.#sockets.has(key)) throw new Error(`address in use: ${key}`)
    const socket: Socket = { open: true, listeners: [] }
    this.#sockets.set(key, socket)
    return {
      send: (data, to, toPort) => {
        if (socket.open) this.#carry({ data: data.slice(), from: address, port }, to, toPort)
      },
      receive: listener => void socket.listeners.push(listener),
      close: async () => {
        if (socket.open) this.#sockets.delete(key)
        socket.open = false
      },
    }
  }

  /** Closes all sockets of the address, as when the host fails. New sockets can be opened at once. */
  kill(address: string): void {
    for (const [key, socket] of this.#sockets) {
      if (!key.startsWith(`${address} `)) continue
      this.#sockets.delete(key)
      socket.open = false
    }
  }

  /** Addresses reach each other only within a group. An address without a group reaches none. */
  partition(...groups: string[][]): void {
    this.#group = address => groups.findIndex(group => group.includes(address))
  }

  heal(): void {
    this.#group = () => 0
  }

  #carry(datagram: Datagram, to: string, port: number): void {
    this.sent++
    if (this.#random.next() < this.loss) return
    const delay = this.delayMs + this.#random.next() * this.jitterMs
    this.#clock.after(delay, () => {
      const connected = this.#group(datagram.from) === this.#group(to) && this.#group(to) >= 0
      const receiver = this.#sockets.get(`${to} ${port}`)
      if (receiver !== undefined && (connected || datagram.from === to))
        for (const listener of receiver.listeners) listener(datagram)
    })
  }
}
