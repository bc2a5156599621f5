/** Chooses the headline: the cause of what harms clients most, which nothing else explains. */
import { type Check as AnyCheck, type Finding, type Phase, pass, sentenceOf, unknown, worstOf } from '../finding.ts'
import { explainsOnPath } from '../path/order.ts'
import { PROBLEMS, type ProblemCode } from '../problems/table.ts'

export type Check = AnyCheck<ProblemCode>

export interface Verdict
  extends Pick<Finding, 'status' | 'statement' | 'impact' | 'cause' | 'summary' | 'fix' | 'candidates'> {
  /** The phase of the cause. */
  readonly phase?: Phase
  /** The code of the cause. */
  readonly problem?: ProblemCode
  /** The heading of the troubleshooting guide that says more. */
  readonly anchor?: string
  /** The other nodes on which the same is wrong. */
  readonly alsoOn?: readonly string[]
  /** The failures that follow from the cause. */
  readonly effects?: readonly string[]
  /** The failures that have another cause. */
  readonly others?: readonly string[]
  /** If no test has found a cause: what only the user can test, the likeliest cause first. */
  readonly outside?: readonly string[]
}

/** The status is the worst of all checks, even if the headline is a warning. */
export function verdictOf(checks: readonly Check[]): Verdict {
  const status = worstOf(checks)
  const [first, ...rest] = causesOf(problemsAmong(checks))
  if (first === undefined) return nothingFound(checks)
  const { phase, problem, statement, impact, cause, summary, fix, candidates, node } = first.cause
  const effects = onePerProblem(
    first.effects.filter(effect => testOf(effect) !== testOf(first.cause) && effect.summary !== summary),
  )
  const addsNothing = ({ cause, effects }: Cause) =>
    cause.status === 'unknown' && effects.every(effect => first.effects.includes(effect))
  const causes = rest.filter(other => !addsNothing(other))
  const failures = causes.filter(({ effects }) => worstOf(effects) === 'fail').map(({ cause }) => cause)
  const others = onePerProblem(failures.filter(cause => cause.problem !== problem))
  const alike = causes.map(({ cause }) => cause).filter(other => other.problem === problem && other.node !== node)
  const alsoOn = node === undefined ? [] : [...new Set(alike.flatMap(other => other.node ?? []))]
  return {
    status,
    phase,
    ...(problem && { problem, anchor: PROBLEMS.get(problem)!.anchor }),
    statement,
    impact,
    cause,
    summary,
    fix,
    ...(candidates && { candidates }),
    ...(alsoOn.length > 0 && { alsoOn }),
    ...(effects.length > 0 && {
      effects: effects.map(effect =>
        effect.cause === cause ? sentenceOf({ ...effect, cause: undefined }) : effect.summary,
      ),
    }),
    ...(others.length > 0 && { others: others.map(other => other.summary) }),
  }
}

function nothingFound(checks: readonly Check[]): Verdict {
  const untested = [...new Set(checks.filter(({ isUntested }) => isUntested).map(({ phase }) => phase))]
  const statement = 'no problem was found in what was checked'
  if (checks.some(isUnfinished)) return unknown(statement)
  if (untested.length === 0) return pass('no problem was found in the cluster')
  return { status: 'pass', statement, summary: `${statement}; not tested: ${untested.join(', ')}` }
}

interface Cause {
  readonly cause: Check
  /** The checks that the cause accounts for, which may include the cause itself. */
  readonly effects: readonly Check[]
}

/** The kinds of findings, by their harm to clients. A finding is of the first kind that fits. */
const GRAVEST_FIRST: readonly ((check: Check) => unknown)[] = [
  hurtsClients,
  check => check.status === 'warn' && concernsClients(check),
  concernsClients,
  check => check.status === 'fail',
  check => check.status === 'unknown' && check.problem && !check.isTimeout,
  check => check.status === 'warn' && !rowOf(check)?.sparesTraffic,
  // What could not be checked may hide harm, which the remaining warnings do not.
  check => check.status === 'unknown',
  check => check.status === 'warn',
]

function rankOf(...checks: Check[]): number {
  return GRAVEST_FIRST.findIndex(fits => checks.some(fits))
}

/** The cause of the gravest finding comes first, and then that of more failures. Equals stay in the table's order. */
function causesOf(found: readonly Check[]): Cause[] {
  const [gravest] = found.toSorted((a, b) => rankOf(a) - rankOf(b))
  const seen = found.filter(({ status }) => status === gravest?.status || status === 'fail')
  const roots = new Map(seen.map(check => [check, rootsOf(check, found)]))
  return found
    .map(cause => ({ cause, effects: seen.filter(check => roots.get(check)!.includes(cause)) }))
    .filter(({ effects }) => effects.length > 0)
    .sort((a, b) => rankOf(...a.effects) - rankOf(...b.effects) || weightOf(b) - weightOf(a))
}

/** Marks the checks that others explain. */
export function withEffectsMarked(checks: readonly Check[]): Check[] {
  const found = problemsAmong(checks)
  return checks.map(check => (directCauses(check, found).length > 0 ? { ...check, isEffect: true } : check))
}

export function problemsAmong(checks: readonly Check[]): Check[] {
  return checks.filter(check => check.status !== 'pass' && check.status !== 'skipped' && !isUnfinished(check))
}

/** A test of our own that has timed out says nothing about the Service. */
export function isUnfinished({ problem }: Check): boolean {
  return problem === 'testUnfinished'
}

/** Follows the causes of a check back to those that have none. */
function rootsOf(check: Check, found: readonly Check[]): Check[] {
  const causes = directCauses(check, found)
  // What only delays answers loses no packets, although it may explain why the speaker of their node is silent.
  const rest = found.filter(other => other.problem !== check.problem && !(check.breaks && delays(other)))
  return causes.length === 0 ? [check] : [...new Set(causes.flatMap(cause => rootsOf(cause, rest)))]
}

/** Causes on single nodes count only if every node that shows the effect has one. */
function directCauses(effect: Check, found: readonly Check[]): Check[] {
  const { node, nodes = node ? [node] : [] } = effect
  const possible = found.filter(cause => explains(cause, effect))
  if (rowOf(effect)?.stage === 'client') return possible
  const isCovered = nodes.every(name => possible.some(cause => cause.node === name))
  const near = possible.filter(cause => cause.node === undefined || (isCovered && nodes.includes(cause.node)))
  return near.some(cause => affects(cause, effect)) ? near.filter(cause => affects(cause, effect)) : near
}

/** A problem's `affects` counts before the table's order. Of two problems that affect each other, the earlier wins. */
function explains(cause: Check, effect: Check): boolean {
  if (effect.isTimeout && delays(cause)) return true
  if (cause.breaks && effect.breaks) return explainsOnPath(cause, effect, precedes(cause, effect))
  if (rowOf(cause) === undefined || !rowOf(effect)?.isSymptom) return false
  if (isComplaint(cause) && isGuessAbout(cause.node, effect)) return !explains(effect, cause)
  if (affects(cause, effect)) return precedes(cause, effect) || !affects(effect, cause)
  if (!hurtsClients(cause) || affects(effect, cause)) return false
  if (rowOf(effect)!.stage === 'client') return rowOf(cause)!.stage !== 'client' || precedes(cause, effect)
  if (rowOf(cause)!.stage === 'client') return false
  // The problems of one check are alternatives.
  const areIndependent = testOf(cause) === testOf(effect) || INDEPENDENT_OF[effect.phase]?.includes(cause.phase)
  return rowOf(cause)!.affects === undefined && precedes(cause, effect) && !areIndependent
}

function isComplaint({ status, candidates }: Check): boolean {
  return status !== 'unknown' && candidates === undefined
}

/** The candidates of the phase `endpoints` are guesses about a Pod, and not about its node. */
function isGuessAbout(name: string | undefined, { node, candidates, phase }: Check): boolean {
  return node !== undefined && node === name && candidates !== undefined && phase !== 'endpoints'
}

function delays(cause: Check): boolean {
  return rowOf(cause)?.affects?.includes('timeouts') ?? false
}

/** The two protocols work side by side, and nodes test the endpoints without the Service's address. */
const INDEPENDENT_OF: Partial<Record<Phase, readonly Phase[]>> = {
  'bgp-advertise': ['l2-answer'],
  endpoints: ['allocation', 'announcement', 'bgp-advertise'],
}

function affects(cause: Check, effect: Check): boolean {
  const { isSymptom, stage = effect.phase } = rowOf(effect)!
  return Boolean(isSymptom && rowOf(cause)!.affects?.includes(stage))
}

function precedes(a: Check, b: Check): boolean {
  return rowOf(a)!.position < rowOf(b)!.position
}

/** A check counts once, on however many nodes and for however many problems it fails. */
function weightOf({ effects }: Cause): number {
  return new Set(effects.filter(hurtsClients).map(testOf)).size
}

function testOf({ phase, check }: Check): string {
  return `${phase} ${check}`
}

function hurtsClients(check: Check): boolean {
  return check.status === 'fail' && !rowOf(check)?.sparesTraffic
}

function concernsClients(check: Check): boolean {
  const { breaksClients, stage, affects = [] } = rowOf(check) ?? {}
  if (breaksClients || [stage, ...affects].includes('client')) return true
  // A loss is only a warning if it is on a path that clients do not need.
  return check.breaks !== undefined && !(check.breaks.isLoss && check.status === 'warn')
}

function rowOf({ problem }: Check) {
  return PROBLEMS.get(problem ?? '')
}

function onePerProblem(checks: readonly Check[]): Check[] {
  return checks.filter((check, index) => checks.findIndex(({ problem }) => problem === check.problem) === index)
}
