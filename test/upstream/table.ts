/** The results as Markdown, in the form that test/upstream/RESULTS.md has and tools/chart reads. */
import type { ComparedCluster } from './clusters.ts'
import type { EventName } from './events.ts'
import { reasonsOf, serviceTitleOf } from './report.ts'
import { type EventResult, failingSeconds, INSTALLATIONS, LOSSES, type Measurement, type Phase } from './results.ts'
import { EVENT_TITLES, INSTALLATION_TITLES } from './titles.ts'

const HEADER = ['event', 'Service', ...INSTALLATIONS.map(installation => INSTALLATION_TITLES[installation])]

const line = (cells: readonly string[]) => `| ${cells.join(' | ')} |`

export function sectionOf({ name, title }: ComparedCluster, results: readonly EventResult[], version: string): string {
  return [
    `## ${title}`,
    '',
    `Measured on ${version} with \`npm run test:upstream -- --cluster ${name}\`.`,
    '',
    line(HEADER),
    line(HEADER.map(() => '---')),
    ...results.filter(({ cluster }) => cluster === name).flatMap(rowsOf),
  ].join('\n')
}

export function rowsOf(result: EventResult): string[] {
  const eventTitle = `${EVENT_TITLES[result.event as EventName]} (\`${result.event}\`)`
  if (result.error !== undefined) return [line([eventTitle, 'all', ...INSTALLATIONS.map(() => 'not measured')])]
  return result.phases.flatMap(phase => {
    const title = phase.name === 'return' ? '… after the repair' : eventTitle
    return serviceRowsOf(phase, result).map((cells, index) => line([index === 0 ? title : '', ...cells]))
  })
}

/** One row for each kind of Service, or a single row if several kinds all have the same figures. */
function serviceRowsOf(phase: Phase, result: EventResult): string[][] {
  const rows = [...new Set(phase.measurements.map(serviceTitleOf))].map(service => ({
    service,
    cells: phase.measurements.filter(one => serviceTitleOf(one) === service).map(one => cellOf(one, phase, result)),
  }))
  const areAlike = rows.length > 1 && new Set(rows.map(({ cells }) => line(cells))).size === 1
  return areAlike ? [['all', ...rows[0]!.cells]] : rows.map(({ service, cells }) => [service, ...cells])
}

function cellOf(measurement: Measurement, phase: Phase, result: EventResult): string {
  const { open, restarts, lost, sessionsBackSeconds } = measurement
  const parts = [`${Number(failingSeconds(measurement).toFixed(1))} s`]
  if (open?.reset) parts.push('reset')
  if (open?.hung) parts.push('stalled')
  if (sessionsBackSeconds) parts.push(`BGP back: ${Number(sessionsBackSeconds.toFixed(1))} s`)
  if (restarts) parts.push(`restarts: ${restarts}`)
  for (const what of LOSSES) if (lost?.[what]) parts.push(`lost ${what}: ${lost[what]}`)
  const text = parts.join(', ')
  return reasonsOf(measurement, phase, result).length > 0 ? `**${text}**` : text
}
