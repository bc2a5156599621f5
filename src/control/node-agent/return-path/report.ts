/** Log lines, events and metrics of the return path. A lasting problem is logged once. */
import { nodes } from '../../../api/index.ts'
import { formatAddress } from '../../../core/ip/index.ts'
import { LastingProblems } from '../../../core/lasting-problems.ts'
import type { Reason } from '../../../core/reason.ts'
import type { NextHop, ReturnPathProblem } from '../../../core/return-path/index.ts'
import {
  type EventRecorder,
  eventTarget,
  type Gauge,
  type Logger,
  type Metrics,
  RETURN_PATH_METRICS,
} from '../../../ports/index.ts'

export interface ReportOptions {
  readonly node: string
  readonly log: Logger
  readonly metrics: Metrics
  readonly recorder: EventRecorder
}

const op = 'returnPath'

export class ReturnPathReport {
  readonly #options: ReportOptions
  readonly #problems: NodeProblems
  #nextHops: readonly string[] = []

  constructor(options: ReportOptions) {
    this.#options = options
    const gauge = options.metrics.gauge(RETURN_PATH_METRICS.problems)
    this.#problems = new NodeProblems(options, { op, event: 'ReturnPathProblem', gauge })
  }

  addresses(count: number): void {
    this.#options.metrics.gauge(RETURN_PATH_METRICS.addresses).set(count)
  }

  nextHops(hops: readonly NextHop[]): void {
    const { log, metrics } = this.#options
    const [before, now] = [this.#nextHops, hops.map(describe)]
    for (const nextHop of before) if (!now.includes(nextHop)) log.info({ op, nextHop, msg: 'next hop removed' })
    for (const nextHop of now) if (!before.includes(nextHop)) log.info({ op, nextHop, msg: 'next hop added' })
    this.#nextHops = now
    metrics.gauge(RETURN_PATH_METRICS.nextHops).set(hops.length)
  }

  problems(problems: readonly ReturnPathProblem[]): void {
    this.#problems.update(problems)
  }
}

interface ProblemOutputs {
  /** In the log. */
  readonly op: string
  /** The reason of the events. */
  readonly event: string
  readonly gauge: Gauge
}

/** Warnings in the log and on the Node, and their number. */
export class NodeProblems {
  readonly #options: ReportOptions
  readonly #outputs: ProblemOutputs
  readonly #lasting = new LastingProblems()

  constructor(options: ReportOptions, outputs: ProblemOutputs) {
    this.#options = options
    this.#outputs = outputs
  }

  update(problems: readonly Reason<string>[]): void {
    const { log, recorder, node } = this.#options
    const { op, event, gauge } = this.#outputs
    // `kubectl describe node` looks for events whose uid is the node's name, as the kubelet writes them.
    const target = eventTarget(nodes, { name: node, uid: node })
    const codes = new Map(problems.map(({ message, code }) => [message, code]))
    for (const message of this.#lasting.update(node, [...codes.keys()])) {
      log.warn({ op, reason: codes.get(message), msg: message })
      recorder.event(target, 'Warning', event, message)
    }
    gauge.set(codes.size)
  }
}

function describe({ family, link, mac, gateway, source }: NextHop): string {
  return `${gateway ? formatAddress(gateway) : mac} on ${link.name} (${family}, from ${source})`
}
