/** What keeps the features of the node agent from working. A lasting problem is logged once. */
import { type AgentProblem, nodes } from '../../api/index.ts'
import type { DataPlane } from '../../core/kubernetes/data-plane.ts'
import { LastingProblems } from '../../core/reasons/lasting-problems.ts'
import type { Reason } from '../../core/reasons/reason.ts'
import {
  AVOID_DEAD_NODES_METRICS,
  type EventRecorder,
  eventTarget,
  KEEP_CONNECTIONS_METRICS,
  type Logger,
  type Metrics,
  PING_METRICS,
  RETURN_PATH_METRICS,
} from '../../ports/index.ts'

export interface ReportOptions {
  readonly node: string
  readonly log: Logger
  readonly metrics: Metrics
  readonly recorder: EventRecorder
}

/** By the name that a feature has in Helm's values, in the MetalLB resource and in the log. */
const OUTPUTS = {
  returnPath: { event: 'ReturnPathProblem', gauge: RETURN_PATH_METRICS.problems },
  keepConnections: { event: 'KeepConnectionsProblem', gauge: KEEP_CONNECTIONS_METRICS.problems },
  avoidDeadNodes: { event: 'AvoidDeadNodesProblem', gauge: AVOID_DEAD_NODES_METRICS.problems },
  ping: { event: 'PingProblem', gauge: PING_METRICS.problems },
}

export type FeatureName = keyof typeof OUTPUTS

/** Those of one feature, as warnings in the log and on the Node, and as a number. */
export class NodeProblems {
  current: readonly AgentProblem[] = []
  readonly #options: ReportOptions
  readonly #feature: FeatureName
  readonly #lasting = new LastingProblems()

  constructor(options: ReportOptions, feature: FeatureName) {
    this.#options = options
    this.#feature = feature
  }

  update(problems: readonly Reason<string>[]): void {
    const { log, recorder, metrics, node } = this.#options
    const feature = this.#feature
    const { event, gauge } = OUTPUTS[feature]
    // `kubectl describe node` looks for events whose uid is the node's name, as the kubelet writes them.
    const target = eventTarget(nodes, { name: node, uid: node })
    const codes = new Map(problems.map(({ message, code }) => [message, code]))
    for (const message of this.#lasting.update(node, [...codes.keys()])) {
      log.warn({ op: feature, reason: codes.get(message), msg: message })
      recorder.event(target, 'Warning', event, message)
    }
    metrics.gauge(gauge).set(codes.size)
    this.current = [...codes].map(([message, code]) => ({ feature, code, message }))
  }
}

/** The agent is ready in spite of it, because an unready Pod would stop a rollout, and heal nothing. */
export function kernelProblem(error: unknown): Reason<'kernelError'> {
  return { code: 'kernelError', message: `cannot install the rules: ${(error as Error).message}` }
}

export type DataPlaneProblem = Reason<'ebpf' | 'ipvs' | 'ovn' | 'unknownDataPlane'>

/** For a feature that needs kube-proxy's netfilter rules. `loss` says what does not happen without them. */
export function dataPlaneProblem({ kind, cni, message }: DataPlane, loss: string): DataPlaneProblem | undefined {
  if (kind === 'netfilter') return undefined
  const codes = {
    ipvs: 'ipvs',
    replaced: cni === 'OVN-Kubernetes' ? 'ovn' : 'ebpf',
    unknown: 'unknownDataPlane',
  } as const
  return { code: codes[kind], message: `${loss}: ${message}` }
}
