/** What a diagnosis consists of: checks, grouped into the phases that a Service goes through. */
import type { Span } from './path/model.ts'

/** The phases, in the order in which a Service goes through them. A later phase cannot work if an earlier one fails. */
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

/** `unknown`: the check could not find out. `skipped`: the check does not apply, or was not made. */
export type Status = 'pass' | 'warn' | 'fail' | 'unknown' | 'skipped'

/** One of several causes that fit what was seen. */
export interface Candidate {
  readonly cause: string
  /** The observation that would confirm this cause, as a clause that follows "if". */
  readonly test: string
}

/** A cause, as a clause, and its remedy. */
export interface Fault {
  readonly cause: string
  readonly fix: string
}

export interface Details {
  /** Why the statement holds, as a clause. */
  readonly cause?: string
  /** What follows from the statement, as a clause: `nothing is announced`. */
  readonly impact?: string
  /** Replaces the `check` of the row. */
  readonly check?: string
  /** The node that the finding is about. */
  readonly node?: string
  /** The nodes on which the finding's cause has to be, if these are not just `node`. */
  readonly nodes?: readonly string[]
  /** The facts behind the statement, a line each. */
  readonly evidence?: readonly string[]
  /** For programs: the code of a decision's reason, or a word of the check's own. */
  readonly reason?: string
  /** The field that is at fault, as `BGPPeer tor spec.nodeSelectors`, if other findings may be about it too. */
  readonly setting?: string
  /** What to do next. */
  readonly fix?: string
  readonly candidates?: readonly Candidate[]
  /** Something did not happen in time, and nothing says why. */
  readonly isTimeout?: boolean
  /** The finding's place on the path of packets. */
  readonly breaks?: Span
  /** The check was skipped although it applies to the Service. */
  readonly isUntested?: true
}

export interface Finding extends Details {
  readonly status: Status
  /** What is wrong, or what works. */
  readonly statement: string
  /** Statement, impact and cause in one sentence. It is only printed. */
  readonly summary: string
}

export interface Check<Code extends string = string> extends Finding {
  readonly phase: Phase
  /** A stable name for programs. */
  readonly check: string
  /** The code of the problem that was found. */
  readonly problem?: Code
  /** Another check explains this check, and has the remedy. */
  readonly isEffect?: true
}

/** A text may have line breaks, because it may quote the output of a program. */
function inOneLine(text: string): string {
  return text.replace(/\s*\n\s*/g, ' ')
}

/** A message as one clause, because a colon in a summary introduces the cause. */
export function quoted(text: string): string {
  return text.replaceAll(': ', ', ')
}

export function sentenceOf({ statement, impact, cause }: Pick<Finding, 'statement' | 'impact' | 'cause'>): string {
  return `${statement}${impact ? `, so ${impact}` : ''}${cause ? `: ${cause}` : ''}`
}

function findingOf(status: Status) {
  return (statement: string, { evidence, ...details }: Details = {}): Finding => ({
    status,
    statement: inOneLine(statement),
    summary: inOneLine(sentenceOf({ ...details, statement })),
    ...details,
    ...(details.cause && { cause: inOneLine(details.cause) }),
    ...(evidence?.length && { evidence: evidence.map(inOneLine) }),
  })
}

export const pass = findingOf('pass')
export const warn = findingOf('warn')
export const fail = findingOf('fail')
export const unknown = findingOf('unknown')
export const skipped = findingOf('skipped')

const SEVERITY: readonly Status[] = ['fail', 'unknown', 'warn', 'pass']

/** The most serious status; `skipped` if there is none. */
export function worstOf(checks: readonly Pick<Check, 'status'>[]): Status {
  return SEVERITY.find(status => checks.some(check => check.status === status)) ?? 'skipped'
}
