/** The form of a problem, and how equal ones become one. */
import { groupBy } from '../../core/collections/group-by.ts'
import { type Check, PROBLEMS, type ProblemCode } from '../diagnose/index.ts'

/** The lines of the summary. */
export type PartId = 'controller' | 'speakers' | 'configuration' | 'pools' | 'bgp' | 'services'

export interface ProblemRow {
  readonly id: string
  readonly status: 'fail' | 'warn' | 'unknown'
  readonly part: PartId
  /** For programs. From the table of `metallbctl diagnose`. */
  readonly code: ProblemCode
  /** The cause, in one sentence. */
  readonly summary: string
  /** The remedy. */
  readonly fix?: string
  /** The heading of the troubleshooting guide that says more. */
  readonly anchor?: string
  /** What it concerns, by the `id` of the rows. */
  readonly services: readonly string[]
  readonly nodes: readonly string[]
  readonly pools: readonly string[]
  readonly routers: readonly string[]
}

export type Found = Pick<ProblemRow, 'status' | 'part' | 'code' | 'summary'> &
  Partial<Omit<ProblemRow, 'id' | 'anchor'>> &
  Pick<Check, 'setting'>

/** Nothing if the check passes or does not apply. */
export function foundBy({ status, problem, summary, fix, node, setting }: Check, part: PartId): Found[] {
  if (status === 'pass' || status === 'skipped' || problem === undefined) return []
  return [{ status, part, code: problem, summary, fix, setting, nodes: node ? [node] : [] }]
}

const SEVERITY: readonly ProblemRow['status'][] = ['fail', 'unknown', 'warn']

/** The warning of `validate` about a setting adds nothing to a problem that says what the setting breaks. */
function withoutRepeats(found: readonly Found[]): Found[] {
  const named = new Set(found.flatMap(({ code, setting }) => (code === 'probableMistake' ? [] : (setting ?? []))))
  return found.filter(
    ({ code, setting = '' }) => code !== 'probableMistake' || !named.has(setting.replace(/\[\d+\]$/, '')),
  )
}

/** One row for each cause and remedy, with all that they concern. The worst come first, equal ones as given. */
export function merged(found: readonly Found[]): ProblemRow[] {
  const bySeverity = withoutRepeats(found).toSorted((a, b) => SEVERITY.indexOf(a.status) - SEVERITY.indexOf(b.status))
  return [...groupBy(bySeverity, ({ summary, fix = '' }) => `${summary} ${fix}`)].map(([id, group]) => {
    const { status, part, code, summary, fix } = group[0]
    const all = (field: 'services' | 'nodes' | 'pools' | 'routers') => [
      ...new Set(group.flatMap(one => one[field] ?? [])),
    ]
    return {
      id,
      status,
      part,
      code,
      summary,
      ...(fix !== undefined && { fix }),
      anchor: PROBLEMS.get(code)!.anchor,
      services: all('services'),
      nodes: all('nodes'),
      pools: all('pools'),
      routers: all('routers'),
    }
  })
}
