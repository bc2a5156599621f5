import { type Address, formatAddress } from '../../core/ip/index.ts'
import type { Aead, Clock, Logger, Stream, StreamEvents, StreamPort } from '../../ports/index.ts'
import { type EnvelopeOptions, unwrapStream, wrapStream } from './envelope/index.ts'
import { PacketError } from './errors.ts'
import { decodeMessage, encodeMessage, type Message, type Ping, type PushPull } from './message/index.ts'
import type { PeerKeys } from './peer-keys.ts'

export interface StreamsOptions {
  readonly clock: Clock
  readonly log: Logger
  readonly envelope: () => EnvelopeOptions
  readonly keys: Pick<PeerKeys, 'received' | 'candidates'>
  readonly connect: StreamPort['connect']
  readonly source?: Address
  readonly timeoutMs: number
  /** This node's state. */
  readonly state: (join: boolean) => PushPull
  /** Applies the state of another node. @throws Error if the two cannot form one cluster */
  readonly merge: (remote: PushPull) => void
  /** Whether the ping is for this node. */
  readonly isForMe: (ping: Ping) => boolean
  /** Called for each message that was refused. */
  readonly refused?: (code: string, from: string) => void
}

/** Further connections are closed. */
const MAX_INBOUND = 128
/** Bytes of unfinished messages on all connections together. The buffers are at most twice as large. */
const MAX_BUFFERED = 64 * 1024 * 1024
/**
 * When to try to decode unfinished input: after each piece up to 64 KiB, then each time it has grown by a quarter, or
 * when nothing has arrived for 50 ms. Trying each time would take quadratic time.
 */
const SMALL = 64 * 1024
const GROWTH = 1.25
const PAUSE_MS = 50

/** Memberlist over TCP: one request per connection. */
export class Streams {
  readonly #options: StreamsOptions
  readonly #exchanges = new Set<Exchange>()
  #inbound = 0

  constructor(options: StreamsOptions) {
    this.#options = options
  }

  /**
   * Exchanges the full state with one node. Rejects with the reason if that fails. If no connection was made, the
   * error's `cause` says why without naming the node.
   */
  pushPull(address: Address, port: number, join: boolean, withinMs: number): Promise<void> {
    const { state, merge } = this.#options
    return new Promise((resolve, reject) => {
      this.#request(
        address,
        port,
        () => state(join),
        withinMs,
        (answer, connectFailure) => {
          if (typeof answer === 'string') return reject(new Error(answer, { cause: connectFailure }))
          if (answer.kind === 'error') return reject(new Error(`remote error: ${answer.error}`))
          if (answer.kind !== 'pushPull') return reject(new Error(`${answer.kind} instead of a push/pull`))
          try {
            merge(answer)
            resolve()
          } catch (error) {
            reject(error)
          }
        },
      )
    })
  }

  ping(address: Address, port: number, ping: Ping, withinMs: number, done: (answered: boolean) => void): void {
    this.#request(
      address,
      port,
      () => ping,
      withinMs,
      answer => {
        done(typeof answer !== 'string' && answer.kind === 'ack' && answer.seqNo === ping.seqNo)
      },
    )
  }

  /** Serves a connection from another node. */
  accept(stream: Stream): StreamEvents | undefined {
    if (this.#inbound >= MAX_INBOUND) {
      this.#options.log.warn({ msg: `memberlist: Too many pending push/pull requests: ${this.#inbound}` })
      return undefined
    }
    this.#inbound++
    const exchange = this.#exchange(stream.remote.address, this.#options.timeoutMs, message => {
      this.#inbound--
      if (typeof message === 'string') this.#refuse(stream, message, exchange.error)
      else this.#answer(stream, message, exchange.key)
    })
    exchange.stream = stream
    return exchange.events
  }

  stop(): void {
    for (const exchange of [...this.#exchanges]) exchange.end('shutting down')
  }

  get buffered(): number {
    let sum = 0
    for (const { length } of this.#exchanges) sum += length
    return sum
  }

  /** Answers in the key of the request. */
  #answer(stream: Stream, message: Message, key: Aead | undefined): void {
    const { state, merge, isForMe, log } = this.#options
    if (message.kind === 'pushPull') {
      this.#write(stream, state(message.join), key)
      try {
        merge(message)
      } catch (error) {
        log.error({
          msg: `memberlist: Failed push/pull merge: ${(error as Error).message}`,
          error,
          from: textOf(stream),
        })
      }
    } else if (message.kind === 'ping' && isForMe(message))
      this.#write(stream, { kind: 'ack', seqNo: message.seqNo }, key)
    stream.end()
  }

  #refuse(stream: Stream, reason: string, error: PacketError | undefined): void {
    if (error === undefined) {
      stream.destroy() // the peer closed the connection or was too slow
      return
    }
    this.#options.log.error({ msg: `memberlist: failed to receive: ${reason}`, error, from: textOf(stream) })
    this.#write(stream, { kind: 'error', error: reason })
    stream.end()
  }

  #write(stream: Stream, message: Message, key?: Aead): void {
    stream.write(wrapStream(encodeMessage(message), { ...this.#options.envelope(), key }))
  }

  /**
   * The request is built when the connection is established, which may take long: an older state would be out of date.
   * A peer that cannot decrypt it answers with an error in its own key. Then it is repeated once, in that key.
   */
  #request(
    address: Address,
    port: number,
    request: () => Message,
    withinMs: number,
    done: (answer: Message | string, connectFailure?: string) => void,
    retryKey?: Aead,
  ): void {
    const { connect, source, keys, clock } = this.#options
    const key = retryKey ?? keys.candidates(address)[0]
    const deadlineMs = clock.monotonic() + withinMs
    const exchange = this.#exchange(address, withinMs, answer => {
      stream.destroy()
      const isError = typeof answer !== 'string' && answer.kind === 'error'
      const hasOtherKey = exchange.key !== undefined && exchange.key !== key
      if (isError && hasOtherKey && retryKey === undefined)
        this.#request(address, port, request, Math.max(0, deadlineMs - clock.monotonic()), done, exchange.key)
      else done(answer, exchange.connectFailure)
    })
    const events = { ...exchange.events, connected: () => this.#write(stream, request(), key) }
    const stream = connect({ address, port, ...(source && { source }) }, events)
    exchange.stream = stream
  }

  #exchange(peer: Address, withinMs: number, done: (message: Message | string) => void): Exchange {
    const { keys, refused } = this.#options
    const exchange = new Exchange(this.#options, withinMs, message => {
      this.#exchanges.delete(exchange)
      if (exchange.key !== undefined) keys.received(formatAddress(peer), exchange.key)
      if (exchange.error !== undefined) refused?.(exchange.error.code, formatAddress(peer))
      done(message)
    })
    exchange.grown = () => this.#limitBuffers()
    this.#exchanges.add(exchange)
    return exchange
  }

  /** Closes the largest first, so that a peer that sends without end does not block the others. */
  #limitBuffers(): void {
    while (this.buffered > MAX_BUFFERED) {
      const largest = [...this.#exchanges].reduce((a, b) => (b.length > a.length ? b : a))
      largest.end('too much is being received')
    }
  }
}

/** Reads one message from a connection. */
class Exchange {
  connectFailure: string | undefined
  stream: Stream | undefined
  /** Set if the message was invalid. */
  error: PacketError | undefined
  /** The key that decrypted the message. */
  key: Aead | undefined
  /** Called after data arrived. */
  grown = () => {}
  length = 0
  readonly events: StreamEvents
  readonly #options: Pick<StreamsOptions, 'clock' | 'envelope'>
  readonly #done: (message: Message | string) => void
  readonly #timer: { cancel(): void }
  #pause: { cancel(): void } | undefined
  #bytes = new Uint8Array(1024)
  #triedLength = 0
  #ended = false

  constructor(
    options: Pick<StreamsOptions, 'clock' | 'envelope'>,
    withinMs: number,
    done: (message: Message | string) => void,
  ) {
    this.#options = options
    this.#done = done
    this.#timer = options.clock.after(withinMs, () => this.end('i/o timeout'))
    this.events = {
      connected: () => {},
      data: bytes => this.#receive(bytes),
      drained: () => {},
      closed: (message, code, syscall) => {
        if (syscall === 'connect') this.connectFailure = `connect ${code}`
        this.end(message)
      },
    }
  }

  end(message: Message | string): void {
    if (this.#ended) return
    this.#ended = true
    this.#timer.cancel()
    this.#pause?.cancel()
    this.length = 0
    this.#bytes = new Uint8Array()
    this.#done(message)
  }

  #receive(piece: Uint8Array): void {
    if (this.#ended) return
    this.#append(piece)
    this.grown()
    if (this.#ended) return // `grown` closed it, as the largest
    this.#pause?.cancel()
    if (this.length < SMALL || this.length >= GROWTH * this.#triedLength) this.#decode()
    else this.#pause = this.#options.clock.after(PAUSE_MS, () => this.#decode())
  }

  #append(piece: Uint8Array): void {
    const length = this.length + piece.length
    if (length > this.#bytes.length) {
      const larger = new Uint8Array(Math.max(length, 2 * this.#bytes.length))
      larger.set(this.#bytes.subarray(0, this.length))
      this.#bytes = larger
    }
    this.#bytes.set(piece, this.length)
    this.length = length
  }

  #decode(): void {
    this.#triedLength = this.length
    const decrypted = (key: Aead): void => {
      this.key = key
    }
    try {
      const plain = unwrapStream(this.#bytes.subarray(0, this.length), { ...this.#options.envelope(), decrypted })
      if (plain !== undefined) this.end(decodeMessage(plain))
    } catch (error) {
      if (!(error instanceof PacketError)) throw error
      if (error.code === 'TRUNCATED') return // wait for more, until the timeout
      this.error = error
      this.end(error.message)
    }
  }
}

const textOf = ({ remote }: Stream) => `${formatAddress(remote.address)}:${remote.port}`
