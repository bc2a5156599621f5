/** TCP connections. They are event-based and never block. */
import type { TcpAoKey } from '../core/config/index.ts'
import type { Address } from '../core/ip/index.ts'

export interface StreamEndpoint {
  readonly address: Address
  readonly port: number
  /** The interface of a link-local address, if known. */
  readonly scope?: string
}

/** Socket options of a connection. Absent ones use the system's default. */
export interface StreamTraits {
  /** Network device, or VRF, that all packets must use (SO_BINDTODEVICE). */
  readonly device?: string
  /** TTL or hop limit of packets sent. */
  readonly ttl?: number
  /** Packets with a lower TTL or hop limit are not received (RFC 5082). */
  readonly minTtl?: number
  /** DSCP and ECN, the whole byte. */
  readonly trafficClass?: number
  /** The connection fails if data stays unacknowledged for this time. Until then a silent peer is probed often. */
  readonly userTimeoutMs?: number
}

/** TCP signatures. Without either field, segments are not signed. Never printed. */
export interface StreamSecrets {
  /** RFC 2385, 1 to 80 bytes. */
  readonly md5Password?: string
  /** RFC 5925. The first key signs, and all are accepted, so that keys can be changed without an interruption. */
  readonly aoKeys?: readonly TcpAoKey[]
}

export interface StreamTarget extends StreamTraits, StreamSecrets {
  readonly address: Address
  readonly port: number
  /** Interface of a link-local address. */
  readonly scope?: string
  /** Absent: the system chooses. */
  readonly source?: Address
}

/** The options that can change during a connection. */
export type StreamAdjustment = Omit<StreamTraits, 'device'> & StreamSecrets

/** No event follows after `closed`, or after a call of `end` or `destroy`. */
export interface StreamEvents {
  /** Not called for a connection that the peer opened. */
  connected(): void
  /** The receiver may keep the bytes. */
  data(bytes: Uint8Array): void
  /** All data was sent, after `write` had returned false. */
  drained(): void
  /**
   * The connection was closed or could not be made. `code` is the system's name of the error, as `ECONNREFUSED`, and
   * `syscall` is the call that failed.
   */
  closed(message: string, code?: string, syscall?: string): void
}

export interface Stream {
  /** Known when the connection is established. */
  readonly local: StreamEndpoint | undefined
  readonly remote: StreamEndpoint
  /** The bytes must not be changed afterwards. Returns false if the buffer is full: wait for `drained`. */
  write(bytes: Uint8Array): boolean
  /**
   * While this thread waits for a processor, another one writes the message whenever nothing has been written for the
   * interval. An interval of 0 ends that. Absent: not possible.
   */
  keepAlive?(message: Uint8Array, intervalMs: number): void
  /** How long ago the other thread wrote the message. */
  keptAliveAgoMs?(): number
  /** Sends the buffered data, then closes. */
  end(): void
  /** Closes only the sending direction. Events go on. Absent: not possible. */
  stopWriting?(): void
  /** Closes at once. Buffered data is lost. */
  destroy(): void
  /**
   * Changes the options as if `connect` had been called with these. Absent ones return to the system's default, and new
   * keys apply from now on. Returns a sentence if a change is not possible. Absent: no option can be changed.
   */
  adjust?(to: StreamAdjustment): string | undefined
}

export interface StreamListenOptions extends StreamTraits {
  /** Absent: every local address. */
  readonly address?: Address
  readonly port: number
  /** Listeners for other devices may use the same port. */
  readonly shared?: true
  /** Peers whose segments must be signed. */
  readonly keys?: readonly PeerSecrets[]
}

export interface PeerSecrets extends StreamSecrets {
  readonly address: Address
}

/** Returns the handlers for the new connection. Undefined refuses it. */
export type StreamAcceptor = (stream: Stream) => StreamEvents | undefined

export interface StreamListener {
  /** Also closes the connections that it accepted. */
  close(): Promise<void>
  /** Applies to new connections. Returns a sentence if a part of the change is not possible. The rest is applied. */
  adjust?(to: Pick<StreamListenOptions, 'ttl' | 'minTtl' | 'keys'>): string | undefined
}

/** The number of segments that the system dropped because of their signature, on all connections. */
export interface SignatureFaults {
  /** Not signed, although a signature was required. */
  readonly missing: number
  /** Signed, although no key was configured. */
  readonly unexpected: number
  /** Signed with a different key. */
  readonly wrong: number
}

export interface StreamPort {
  /** Never throws. Errors arrive as `closed`, and no event comes before this has returned. */
  connect(target: StreamTarget, events: StreamEvents): Stream
  /** Resolves when connections are accepted. Rejects if the address is not available. */
  listen(options: StreamListenOptions, accept: StreamAcceptor): Promise<StreamListener>
  /**
   * The source address that the system would choose for a connection. Undefined if it has no route, or no address yet.
   */
  sourceFor?(target: StreamTarget): Address | undefined
  /** Absent: the implementation does not count them. */
  signatureFaults?(): SignatureFaults
}
