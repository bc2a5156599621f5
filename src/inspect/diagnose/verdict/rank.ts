/** Chooses the headline: the cause that explains most of what fails, and that nothing else explains. */
import {
  type Check as AnyCheck,
  type Candidate,
  type Finding,
  type Phase,
  pass,
  sentenceOf,
  worstOf,
} from '../finding.ts'
import { explainsOnPath } from '../path/order.ts'
import { PROBLEMS, type ProblemCode } from '../problems/table.ts'

export type Check = AnyCheck<ProblemCode>

export interface Verdict extends Pick<Finding, 'status' | 'statement' | 'impact' | 'cause' | 'summary' | 'fix'> {
  /** The phase of the cause; without a failure, the first that is not known or has a warning. */
  readonly phase?: Phase
  /** The code of the cause. */
  readonly problem?: ProblemCode
  /** The heading of the troubleshooting guide that says more. */
  readonly anchor?: string
  /** The possible causes, if several fit what was seen. */
  readonly candidates?: readonly Candidate[]
  /** The other nodes on which the same is wrong. */
  readonly alsoOn?: readonly string[]
  /** The failures that follow from the cause. */
  readonly effects?: readonly string[]
  /** The failures that have another cause. */
  readonly others?: readonly string[]
  /** If all tests pass: what only the user can test, outside the cluster. */
  readonly outside?: readonly string[]
}

export function verdictOf(checks: readonly Check[]): Verdict {
  const status = worstOf(checks)
  if (status === 'pass' || status === 'skipped') return nothingFound(checks)
  const seen = checks.filter(check => check.status === status)
  const [first, ...rest] = causesOf(seen, checks)
  const { phase, problem, statement, impact, cause, summary, fix, candidates, node } = first!.cause
  const effects = onePerProblem(
    first!.effects.filter(effect => testOf(effect) !== testOf(first!.cause) && effect.summary !== summary),
  )
  const addsNothing = ({ cause, effects }: Cause) =>
    cause.status === 'unknown' && effects.every(effect => first!.effects.includes(effect))
  const causes = rest.filter(other => !addsNothing(other)).map(({ cause }) => cause)
  const others = onePerProblem(causes.filter(cause => cause.problem !== problem))
  const alsoOn = [
    ...new Set(causes.flatMap(other => (node && other.node !== node && other.problem === problem && other.node) || [])),
  ]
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
    ...(status === 'fail' && others.length > 0 && { others: others.map(other => other.summary) }),
  }
}

function nothingFound(checks: readonly Check[]): Verdict {
  const untested = [...new Set(checks.filter(({ isUntested }) => isUntested).map(({ phase }) => phase))]
  if (untested.length === 0) return pass('no problem was found in the cluster')
  const statement = 'no problem was found in what was checked'
  return { status: 'pass', statement, summary: `${statement}; not tested: ${untested.join(', ')}` }
}

interface Cause {
  readonly cause: Check
  /** The checks that the cause accounts for, which may include the cause itself. */
  readonly effects: readonly Check[]
}

/** Causes that account for more failures of clients come first. Equal causes stay in the order of the path. */
function causesOf(seen: readonly Check[], checks: readonly Check[]): Cause[] {
  const found = problemsAmong(checks)
  const roots = new Map(seen.map(check => [check, rootsOf(check, found)]))
  return found
    .map(cause => ({ cause, effects: seen.filter(check => roots.get(check)!.includes(cause)) }))
    .filter(({ effects }) => effects.length > 0)
    .sort((a, b) => weightOf(b) - weightOf(a))
}

/** Marks the checks that others explain. */
export function withEffectsMarked(checks: readonly Check[]): Check[] {
  const found = problemsAmong(checks)
  return checks.map(check => (directCauses(check, found).length > 0 ? { ...check, isEffect: true } : check))
}

function problemsAmong(checks: readonly Check[]): Check[] {
  return checks.filter(({ status }) => status !== 'pass' && status !== 'skipped')
}

/** Follows the causes of a check back to those that have none. */
function rootsOf(check: Check, found: readonly Check[]): Check[] {
  const causes = directCauses(check, found)
  const rest = found.filter(({ problem }) => problem !== check.problem)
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
  if (effect.isTimeout && rowOf(cause)?.affects?.includes('timeouts')) return true
  if (cause.breaks && effect.breaks) return explainsOnPath(cause, effect, precedes(cause, effect))
  if (rowOf(cause) === undefined || !rowOf(effect)?.isSymptom) return false
  // The candidates of the phase `endpoints` are guesses about a Pod, and not about its node.
  if (cause.isNodeFault && effect.candidates && effect.node === cause.node && effect.phase !== 'endpoints') return true
  if (affects(cause, effect)) return precedes(cause, effect) || !affects(effect, cause)
  if (!hurtsClients(cause) || affects(effect, cause)) return false
  if (rowOf(effect)!.stage === 'client') return rowOf(cause)!.stage !== 'client' || precedes(cause, effect)
  if (rowOf(cause)!.stage === 'client') return false
  // The problems of one check are alternatives.
  const areIndependent = testOf(cause) === testOf(effect) || INDEPENDENT_OF[effect.phase]?.includes(cause.phase)
  return rowOf(cause)!.affects === undefined && precedes(cause, effect) && !areIndependent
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

function rowOf({ problem }: Check) {
  return PROBLEMS.get(problem ?? '')
}

function onePerProblem(checks: readonly Check[]): Check[] {
  return checks.filter((check, index) => checks.findIndex(({ problem }) => problem === check.problem) === index)
}
