/** Log lines, events on the Node and a gauge about the health check. */
import { nodes } from '../../../api/kubernetes/index.ts'
import { type Forwarding, notForwarding } from '../../../core/announcement/index.ts'
import type { Reason } from '../../../core/reasons/reason.ts'
import {
  type EventRecorder,
  eventTarget,
  type Gauge,
  type Logger,
  type Metrics,
  SPEAKER_METRICS,
} from '../../../ports/index.ts'
import { GRACE_MS } from './verdict.ts'

export interface ForwardingReportOptions {
  readonly node: string
  readonly recorder: EventRecorder
  readonly metrics: Metrics
  readonly log: Logger
}

export interface Finding {
  readonly forwarding: Forwarding
  /** Why the last check failed; undefined if it passed. */
  readonly problem: string | undefined
  /** If so, the problem is that the rules that keep connections are missing. */
  readonly isKubeProxyHealthy: boolean
  /** Whether another node passes the check. If none ever does, the cluster has no kube-proxy, and nothing is wrong. */
  readonly hasKubeProxy: boolean
  readonly isPortless: boolean
}

export class ForwardingReport {
  readonly #options: ForwardingReportOptions
  readonly #gauge: Gauge
  #reason: Reason | undefined

  constructor(options: ForwardingReportOptions) {
    this.#options = options
    this.#gauge = options.metrics.gauge(SPEAKER_METRICS.notForwarding)
  }

  /** What is wrong now; undefined if nothing is. */
  get reason(): Reason | undefined {
    return this.#reason
  }

  show(finding: Finding): void {
    const { node } = this.#options
    const before = this.#reason
    const reason = reasonOf(node, finding)
    // The end of a problem is reported only when a check has passed, or the node is known to need none.
    if (reason === undefined && finding.problem !== undefined && !finding.isPortless) return
    this.#reason = reason
    if (reason?.code === before?.code) return
    if (before !== undefined) this.#gauge.remove({ node, reason: before.code })
    if (reason !== undefined) this.#gauge.set(1, { node, reason: reason.code })
    const message = finding.isPortless
      ? `node ${node} serves without kube-proxy's health port`
      : `kube-proxy on node ${node} passes its health check`
    const healthy = { code: 'nodeForwarding', message }
    this.#tell(reason === undefined ? 'Normal' : 'Warning', reason ?? healthy)
  }

  #tell(type: 'Normal' | 'Warning', { code, message }: Reason<string>): void {
    const { node, recorder, log } = this.#options
    log[type === 'Warning' ? 'warn' : 'info']({ event: code, msg: message })
    // `kubectl describe node` looks for events with the name in place of the UID, as the kubelet writes them.
    recorder.event(eventTarget(nodes, { name: node, uid: node }), type, code, message)
  }
}

function reasonOf(node: string, finding: Finding): Reason | undefined {
  const { forwarding, problem, hasKubeProxy, isPortless } = finding
  if (problem === undefined || isPortless) return undefined
  const reason = notForwarding(node)
  if (finding.isKubeProxyHealthy) {
    if (forwarding !== 'failed' || !hasKubeProxy) return undefined
    return {
      ...reason,
      message: `node ${node} takes no addresses, because ${problem}`,
      fix: `wait ${GRACE_MS / 1000} s at most; see that the node agent runs on the node`,
    }
  }
  if (forwarding === 'failed' && hasKubeProxy) return { ...reason, message: `${reason.message} (${problem})` }
  if (forwarding !== 'unknown') return undefined
  const message = `kube-proxy fails its health check on every node, so all of them keep announcing (${problem})`
  return { ...reason, code: 'noNodeForwards', message }
}
