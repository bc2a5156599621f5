/** Memberlist's settings; times in milliseconds. */
export interface MemberlistConfig extends ProbeTiming {
  /** For connecting and the whole exchange over TCP. */
  readonly tcpTimeoutMs: number
  readonly indirectChecks: number
  readonly retransmitMult: number
  readonly suspicionMaxTimeoutMult: number
  readonly pushPullIntervalMs: number
  readonly disableTcpPings: boolean
  readonly awarenessMaxMultiplier: number
  readonly gossipIntervalMs: number
  readonly gossipNodes: number
  readonly gossipToTheDeadMs: number
  readonly verifyIncoming: boolean
  readonly sealOutgoing: boolean
  readonly enableCompression: boolean
  /** Largest UDP payload, in bytes. */
  readonly udpBufferSize: number
  /**
   * For peers whose meta says that they use it. All others get the timing above: a Go peer has slower timers, and needs
   * that time to refute a suspicion.
   */
  readonly fast?: ProbeTiming
}

export interface ProbeTiming {
  readonly probeIntervalMs: number
  readonly probeTimeoutMs: number
  readonly suspicionMult: number
}

export const LAN: MemberlistConfig = {
  tcpTimeoutMs: 10_000,
  indirectChecks: 3,
  retransmitMult: 4,
  suspicionMult: 4,
  suspicionMaxTimeoutMult: 6,
  pushPullIntervalMs: 30_000,
  probeIntervalMs: 1000,
  probeTimeoutMs: 500,
  disableTcpPings: false,
  awarenessMaxMultiplier: 8,
  gossipIntervalMs: 200,
  gossipNodes: 3,
  gossipToTheDeadMs: 30_000,
  verifyIncoming: true,
  sealOutgoing: true,
  enableCompression: true,
  udpBufferSize: 1400,
}

export const WAN: MemberlistConfig = {
  ...LAN,
  tcpTimeoutMs: 30_000,
  suspicionMult: 6,
  pushPullIntervalMs: 60_000,
  probeIntervalMs: 5000,
  probeTimeoutMs: 3000,
  gossipIntervalMs: 500,
  gossipNodes: 4,
  gossipToTheDeadMs: 60_000,
}

/** Our own speakers detect a crash in 1.0 to 1.5 s. Upstream's speakers get the slower LAN timing. */
export const FAST_LAN: MemberlistConfig = {
  ...LAN,
  gossipIntervalMs: 50,
  fast: { probeIntervalMs: 250, probeTimeoutMs: 100, suspicionMult: 3 },
}
