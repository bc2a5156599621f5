/** Says which checks of other nodes get no answer, and what is lost. Log, metric and metallbctl show this one value. */
import {
  type Clock,
  type Gauge,
  KUBE_PROXY_PORT,
  KUBELET_PORT,
  type Logger,
  type Metrics,
  SPEAKER_METRICS,
  type Task,
  type Timer,
} from '../../../ports/index.ts'
import type { BlockedCheck, PeerCheck } from '../../../speaker-api/index.ts'
import type { SpeakerNodes } from './speaker-nodes.ts'

export interface BlockedChecksOptions {
  readonly verdicts: Pick<SpeakerNodes, 'nodesBlocking'>
  readonly heartbeatPort: number
  readonly kubeProxyPort?: number | undefined
  /** The options that are enabled, and that need the check. */
  readonly optionsNeeding: (check: PeerCheck) => string[]
  readonly metrics: Metrics
  readonly clock: Clock
  readonly log: Logger
}

const REPORT_MS = 5000

function checksOf({ heartbeatPort, kubeProxyPort = KUBE_PROXY_PORT }: BlockedChecksOptions) {
  return [
    {
      check: 'heartbeats',
      traffic: `UDP ${heartbeatPort}`,
      effect: 'a layer 2 failover takes up to 3 s longer',
      logFields: { op: 'heartbeat', event: 'heartbeatsMissing' },
    },
    {
      check: 'ping',
      traffic: 'ping',
      effect: 'a layer 2 failover takes up to 1.5 s longer',
      logFields: { op: 'heartbeat', event: 'pingUnanswered' },
    },
    {
      check: 'probes',
      traffic: `TCP ${KUBELET_PORT} or ${kubeProxyPort}`,
      effect: 'layer 2 clients move when a speaker restarts',
      logFields: { op: 'nodeProbe', ports: [KUBELET_PORT, kubeProxyPort] },
    },
  ] as const
}

export class BlockedChecks implements Task {
  readonly name = 'blocked checks'
  readonly #options: BlockedChecksOptions
  readonly #checks: ReturnType<typeof checksOf>
  readonly #gauge: Gauge
  #reported: readonly BlockedCheck[] = []
  #timer: Timer | undefined

  constructor(options: BlockedChecksOptions) {
    this.#options = options
    this.#checks = checksOf(options)
    this.#gauge = options.metrics.gauge(SPEAKER_METRICS.blockedChecks)
  }

  start(): void {
    this.#report(this.current())
    this.#timer = this.#options.clock.after(REPORT_MS, () => this.start())
  }

  stop(): void {
    this.#timer?.cancel()
  }

  current(): BlockedCheck[] {
    const { verdicts, optionsNeeding } = this.#options
    return this.#checks.flatMap(({ check, traffic, effect }) => {
      const nodes = verdicts.nodesBlocking(check)
      if (nodes.length === 0) return []
      const disables = optionsNeeding(check)
      const lost = disables.length === 0 ? effect : `${disables.join(' and ')} cannot work, and ${effect}`
      const message = `speakers get no answer to ${traffic} from running nodes, so ${lost}`
      return { check, traffic, nodes, disables, message, fix: `allow ${traffic} between the nodes` }
    })
  }

  #report(blocked: readonly BlockedCheck[]): void {
    for (const before of this.#reported) this.#gauge.remove(labelsOf(before))
    for (const one of blocked) {
      this.#gauge.set(one.nodes.length, labelsOf(one))
      this.#logNewNodes(one)
    }
    this.#reported = blocked
  }

  #logNewNodes({ check, nodes, message, fix }: BlockedCheck): void {
    const logged = new Set(this.#reported.find(one => one.check === check)?.nodes)
    const { logFields } = this.#checks.find(one => one.check === check)!
    for (const node of nodes)
      if (!logged.has(node)) this.#options.log.warn({ ...logFields, node, msg: `${message}; ${fix}` })
  }
}

function labelsOf({ traffic, disables }: BlockedCheck) {
  return { traffic, disables: disables.join(' and ') }
}
