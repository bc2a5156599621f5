/** What `metallbctl status` prints: one screen, with the summary first. */
import { style } from '../../../adapters/system/terminal.ts'
import { escapeControls } from '../../../core/text/controls.ts'
import { counted, shortList } from '../../../core/text/words.ts'
import type { Status } from '../../../inspect/diagnose/index.ts'
import {
  type ClusterStatus,
  type PoolRow,
  type ProblemRow,
  protectionsText,
  usageText,
} from '../../../inspect/status/index.ts'
import { BUILD } from '../../version.ts'
import { Columns } from '../get/columns.ts'
import { barOf } from '../listing.ts'
import { MARKS, TITLE_WIDTH, wrapped } from '../marked-lines.ts'

export interface Shown extends Pick<ClusterStatus, 'summary' | 'problems' | 'pools' | 'routers'> {
  /** The namespace of MetalLB. */
  readonly namespace: string
  /** The flags that limit the Services. */
  readonly selection?: { readonly namespace?: string; readonly selector?: string }
  /** The summary of the forecast. */
  readonly ifNodeDies: string
  /** Kinds that the user may not list. */
  readonly unread: readonly string[]
}

interface Layout {
  /** No list is cut short. */
  readonly isComplete: boolean
  /** The width of the terminal. Without it lines are not broken. */
  readonly width?: number
}

const MAX_POOLS = 5
const MAX_PROBLEMS = 8

export function statusText(shown: Shown, layout: Layout): string {
  const { namespace, summary, problems } = shown
  const { status, headline, versions, mode, parts } = summary
  const listed = layout.isComplete ? problems : problems.slice(0, MAX_PROBLEMS)
  const lines = [
    `${style('MetalLB:', 'bold')} ${style(style(headline, MARKS[status][1]), 'bold')}`,
    '',
    field(' ', 'Version', (versions.join(', ') || 'not known') + (BUILD.version && ` (metallbctl ${BUILD.version})`)),
    field(' ', 'Namespace', namespace),
    field(' ', 'Mode', mode),
    field(' ', 'Protections', protectionsText(summary.protections)),
    ...forecastLines(shown, layout),
    ...parts.flatMap(({ id, title, status, text }) => [
      field(style(...MARKS[status]), title, id === 'services' ? text + selectionText(shown) : text),
      ...(id === 'pools' ? poolLines(shown.pools, layout) : []),
    ]),
    ...listed.flatMap(problem => ['', ...problemLines(problem, layout)]),
    ...(listed.length < problems.length ? ['', `and ${problems.length - listed.length} more: -o wide lists all`] : []),
    ...summary.notes.flatMap(note => ['', ...problemLines({ ...note, status: 'skipped', nodes: [] }, layout)]),
    '',
    hintAbout(problems),
  ]
  return `${lines.join('\n')}\n`
}

/** A Service that is announced may still be unreachable, and only `diagnose` tests that. */
function hintAbout(problems: readonly ProblemRow[]): string {
  const service = problems.find(({ status, services }) => status === 'fail' && services.length > 0)?.services[0]
  return `No traffic was sent. To test a Service: metallbctl diagnose ${escapeControls(service ?? 'NAMESPACE/NAME')}`
}

function field(mark: string, title: string, text: string): string {
  return `${mark} ${title.padEnd(TITLE_WIDTH)}${escapeControls(text)}`
}

function forecastLines({ ifNodeDies }: Shown, layout: Layout): string[] {
  const lines = wrapped(ifNodeDies, layout, TITLE_WIDTH + 2)
  return lines.map((line, index) => field(' ', index === 0 ? 'If a node dies' : '', line))
}

function selectionText({ selection: { namespace, selector } = {} }: Shown): string {
  return (namespace ? ` in namespace ${namespace}` : '') + (selector ? ` with ${selector}` : '')
}

/** The fullest pools. */
function poolLines(pools: readonly PoolRow[], { isComplete }: Layout): string[] {
  const sorted = pools.toSorted((a, b) => (b.percent ?? 0) - (a.percent ?? 0))
  const listed = isComplete ? sorted : sorted.slice(0, MAX_POOLS)
  const rows = listed.map(pool =>
    pool.percent === undefined
      ? [pool.id, usageText(pool)]
      : [pool.id, barOf(pool), `${pool.percent}%`.padStart(4), usageText(pool)],
  )
  const lines = new Columns().text(rows).split('\n').slice(0, -1)
  if (listed.length < pools.length) lines.push(`and ${pools.length - listed.length} more: metallbctl get pools`)
  return lines.map(line => ' '.repeat(TITLE_WIDTH + 2) + line)
}

/** A problem or a note. */
type Listed = Pick<ProblemRow, 'summary' | 'fix' | 'services' | 'nodes'> & { readonly status: Status }

function problemLines(problem: Listed, layout: Layout): string[] {
  const { status, summary, fix } = problem
  const subjects = subjectsOf(problem, layout)
  const [first, ...rest] = wrapped(
    summary.replace(/^[a-z]+ /, word => word[0]!.toUpperCase() + word.slice(1)),
    layout,
  )
  return [
    `${style(...MARKS[status])} ${style(first!, 'bold')}`,
    ...rest.map(line => `  ${style(line, 'bold')}`),
    ...[...subjects, ...(fix === undefined ? [] : [`Next: ${fix}`])]
      .flatMap(text => wrapped(text, layout))
      .map(line => `  ${line}`),
  ]
}

function subjectsOf({ services, nodes }: Listed, { isComplete }: Layout): string[] {
  const line = (names: readonly string[], what: string) => {
    if (names.length === 0) return []
    const title = names.length === 1 ? what : counted(names.length, what)
    return `${title}: ${isComplete ? names.join(', ') : shortList(names)}`
  }
  return [line(nodes, 'Node'), line(services, 'Service')].flat()
}
