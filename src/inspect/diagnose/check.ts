/** What a diagnosis consists of: checks, grouped into the phases that a Service goes through. */
import { formatReason, type Reason } from '../../core/reason.ts'

/** In the order in which a Service goes through them. A later phase cannot work if an earlier one fails. */
export const PHASES = [
  'installation',
  'configuration',
  'allocation',
  'announcement',
  'l2-answer',
  'bgp-advertise',
  'node',
  'endpoints',
] as const

export type Phase = (typeof PHASES)[number]

/** `unknown`: it could not be found out. `skipped`: it does not apply, or nobody asked for it. */
export type Status = 'pass' | 'warn' | 'fail' | 'unknown' | 'skipped'

export interface Check {
  readonly phase: Phase
  /** A stable name for programs. */
  readonly check: string
  readonly status: Status
  /** The node that it is about. */
  readonly node?: string
  /** One sentence. */
  readonly summary: string
  /** The facts behind it, a line each. */
  readonly evidence?: readonly string[]
  /** The code of the reason, if a decision has one. */
  readonly reason?: string
  /** What to do next. */
  readonly fix?: string
}

export type Finding = Omit<Check, 'phase' | 'check' | 'status'>

/** Makes the checks of one phase. */
export function checksOf(phase: Phase) {
  const make = (status: Status) => (check: string, finding: Finding | string) => {
    const { summary, ...rest } = typeof finding === 'string' ? { summary: finding } : finding
    return { phase, check, status, summary, ...rest } satisfies Check
  }
  return {
    pass: make('pass'),
    warn: make('warn'),
    fail: make('fail'),
    unknown: make('unknown'),
    skipped: make('skipped'),
  }
}

const SEVERITY: readonly Status[] = ['fail', 'unknown', 'warn', 'pass', 'skipped']

/** The most serious status; `skipped` if there is none. */
export function worstOf(checks: readonly Pick<Check, 'status'>[]): Status {
  return SEVERITY.find(status => checks.some(check => check.status === status)) ?? 'skipped'
}

/** `notOwner: …` as the speakers log it. */
export function reasonText(reason: Reason): string {
  return `${reason.code}: ${formatReason(reason)}`
}
