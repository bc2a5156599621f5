/** Decides from a probe whether a node still serves. */
import type { Reason } from '../../../core/reasons/reason.ts'
import { CONNECT_MS, PROGRAMS, type ProbeResult, type Program, RESPONSE_MS } from './probe.ts'

/** `unproven`: nothing shows that the node serves, nor that it has failed, as behind a firewall. */
export type NodeVerdict = Reason<'serving' | 'unproven' | 'hung' | 'stopped' | 'unreachable'>

/**
 * The programs whose ports were open in earlier probes of a node. Only these can be found to have failed: any other
 * port may be closed by a firewall, or its program may not run on that node.
 */
export type Baseline = ReadonlySet<Program>

/** Linux sends a host one ICMP error a second, so a firewall that rejects connections is silent in between. */
const REJECT_INTERVAL_MS = 1200
/**
 * If no port of a node was ever open, probes cannot tell a stalled speaker from a hung node. Clients then stay for this
 * time, which is about as long as with upstream.
 */
const WITHOUT_BASELINE_MS = 4500
/** A node that is back at the very end of a pause needs this long to answer. */
const ANSWER_MS = 200

export interface Evidence {
  readonly result: ProbeResult
  readonly baseline: Baseline
  /** The time since the first of the probes that have failed in a row began. */
  readonly failingMs: number
  /** The time since the last probe that found the node's programs stopped. Undefined if none of these did. */
  readonly sinceStoppedMs: number | undefined
  /** The node's speaker has announced that it stops. Upstream then moves its addresses at once. */
  readonly hasLeft: boolean
  /** False if the health port is that of a CNI, which forwards without it, or if it has closed on this node too. */
  readonly needsKubeProxy: boolean
}

/** Whether the node is known not to serve. */
export const hasFailed = ({ code }: NodeVerdict): boolean => code !== 'serving' && code !== 'unproven'

/** The longest time that a probe takes to come to this verdict. */
export const probeMsOf = ({ code }: NodeVerdict): number => (code === 'hung' ? RESPONSE_MS : CONNECT_MS)

/** How much longer a node with this verdict must stay silent before a pause of `pauseMs` is ruled out. */
export function msUntilPauseIsRuledOut(verdict: NodeVerdict, pauseMs: number): number {
  if (verdict.code === 'stopped') return 0 // the ports of a paused node do not close
  return pauseMs + ANSWER_MS - probeMsOf(verdict)
}

export function openPorts(result: ProbeResult): Program[] {
  return [...programsWith('responded', result), ...programsWith('accepted', result)]
}

/** Undefined while the node still has time to answer. */
export function judge(evidence: Evidence): NodeVerdict | undefined {
  const { result, baseline, failingMs, hasLeft, sinceStoppedMs, needsKubeProxy } = evidence
  const wasStopped = sinceStoppedMs !== undefined
  if (isSilent(result) && baseline.size > 0) {
    if (wasStopped && sinceStoppedMs < REJECT_INTERVAL_MS) return undefined
    return { code: 'unreachable', message: 'the node no longer answers' }
  }
  const responding = programsWith('responded', result)
  const hanging = programsWith('accepted', result)
  if (hanging.length > 0) {
    const message = `the node accepts connections, but there is no response from its ${hanging.join(' and ')}`
    return { code: responding.length === 0 ? 'hung' : 'unproven', message }
  }
  const isOverdue = failingMs >= (baseline.size > 0 ? RESPONSE_MS : WITHOUT_BASELINE_MS)
  if (responding.length === 0) return isOverdue || hasLeft ? withoutResponse(result, baseline) : undefined
  // Programs that stopped and respond again suggest a reboot, after which kube-proxy's rules may be missing.
  if (wasStopped) return isOverdue ? { code: 'unproven', message: "the node's programs have restarted" } : undefined
  // Both programs must respond. Without kubelet, nobody reports that the node's Pods have ended. kube-proxy usually
  // runs in a Pod, so its silence suggests that the other Pods have failed too.
  const needed = PROGRAMS.filter(program => needsKubeProxy || program !== 'kube-proxy')
  const missing = needed.find(program => baseline.has(program) && !responding.includes(program))
  if (missing === undefined) return { code: 'serving', message: `the node's ${responding.join(' and ')} responded` }
  return isOverdue ? { code: 'unproven', message: `the node's ${missing} no longer responds` } : undefined
}

/** The programs that have responded before, and whose ports are closed. None if any program still runs. */
export function stoppedPrograms(result: ProbeResult, baseline: Baseline): Program[] {
  if (openPorts(result).length > 0) return []
  return programsWith('refused', result).filter(program => baseline.has(program))
}

function withoutResponse(result: ProbeResult, baseline: Baseline): NodeVerdict {
  const stopped = stoppedPrograms(result, baseline)
  if (stopped.length > 0) return { code: 'stopped', message: `the node's ${stopped.join(' and ')} stopped` }
  return { code: 'unproven', message: "neither the node's kubelet nor its kube-proxy can be reached" }
}

function programsWith(answer: ProbeResult[Program], result: ProbeResult): Program[] {
  return PROGRAMS.filter(program => result[program] === answer)
}

function isSilent(result: ProbeResult): boolean {
  return PROGRAMS.every(program => result[program] === 'silent')
}
