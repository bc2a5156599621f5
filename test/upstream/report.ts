/** The results as a Markdown table, and as a list of failures. */
import { brokenGuarantees } from './guarantees.ts'
import {
  type Difference,
  type EventResult,
  failingSeconds,
  type Measurement,
  type Phase,
  POLICIES,
  PROTOCOLS,
  whyWorse,
} from './results.ts'
import { isTolerated } from './tolerated.ts'

const COLUMNS = PROTOCOLS.flatMap(protocol => POLICIES.map(policy => ({ protocol, policy })))
const LEGEND = `Each cell has upstream / ours by default / ours with high availability:
the seconds in which new connections failed.
"R" means that open connections were reset, and "H" that some hang. Bold is worse than upstream, or breaks a guarantee.`

const columnOf = ({ protocol, policy }: (typeof COLUMNS)[number]) =>
  `${protocol === 'bgp' ? 'BGP' : 'layer 2'}, ${policy}`
const titleOf = (event: string, { name }: Phase) => (name === 'return' ? `${event}, return` : event)

function reasonsOf(ours: Measurement, phase: Phase, result: EventResult): Difference[] {
  const upstream = phase.measurements.find(one => one.installation === 'upstream' && columnOf(one) === columnOf(ours))!
  return [...whyWorse(ours, upstream), ...brokenGuarantees(result, phase, ours)]
}

function figureOf(measurement: Measurement, phase: Phase, result: EventResult): string {
  const { open, restarts } = measurement
  const parts = [String(Number(failingSeconds(measurement).toFixed(1)))]
  if (open?.reset) parts.push('R')
  if (open?.hung) parts.push('H')
  if (restarts) parts.push(`(restarts: ${restarts})`)
  const text = parts.join(' ')
  return reasonsOf(measurement, phase, result).length > 0 ? `**${text}**` : text
}

function cellsOf(phase: Phase, result: EventResult): string[] {
  return COLUMNS.map(column =>
    phase.measurements
      .filter(one => columnOf(one) === columnOf(column))
      .map(one => figureOf(one, phase, result))
      .join(' / '),
  )
}

const line = (cells: readonly string[]) => `| ${cells.join(' | ')} |`

export function rowsOf(result: EventResult): string[] {
  const { cluster, event, phases, error } = result
  if (error !== undefined) return [line([cluster, event, ...COLUMNS.map(() => 'not measured')])]
  return phases.map(phase => line([cluster, titleOf(event, phase), ...cellsOf(phase, result)]))
}

export function tableOf(results: readonly EventResult[]): string {
  const header = ['cluster', 'event', ...COLUMNS.map(columnOf)]
  return [LEGEND, '', line(header), line(header.map(() => '---')), ...results.flatMap(rowsOf)].join('\n')
}

export function failuresOf(result: EventResult): string[] {
  const { cluster, event, error } = result
  if (error !== undefined) return [`${cluster}, ${event}: not measured: ${error}`]
  return linesOf(result, (ours, difference) => !isTolerated(result, ours, difference))
}

/** Where ours is worse for a known reason, which does not fail the test. */
export function toleratedOf(result: EventResult): string[] {
  return linesOf(result, (ours, difference) => isTolerated(result, ours, difference))
}

function linesOf(result: EventResult, isWanted: (ours: Measurement, difference: Difference) => boolean): string[] {
  const { cluster, event, phases } = result
  return phases.flatMap(phase =>
    phase.measurements.flatMap(one => {
      const where = `${cluster}, ${titleOf(event, phase)} (${one.installation}, ${columnOf(one)})`
      return reasonsOf(one, phase, result)
        .filter(difference => isWanted(one, difference))
        .map(({ text }) => `${where}: ${text}`)
    }),
  )
}
