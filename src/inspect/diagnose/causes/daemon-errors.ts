/** Words the errors that daemons report. MetalLB's own part stays whole; only that of other programs is shortened. */
import { formatReason } from '../../../core/reasons/reason.ts'
import type { ConfigRefusal } from '../../../speaker-api/index.ts'
import type { LogLine } from '../evidence.ts'
import { quoted } from '../finding.ts'
import { apiRefusalIn, endsOf } from '../foreign/error-chains.ts'

export function wholeLine(line: LogLine): string {
  return typeof line === 'string' ? line : [line.msg, line.error].filter(Boolean).join(': ')
}

export function logEvidence(lines: readonly LogLine[]): string[] {
  return lines.map(line => `log: ${wholeLine(line)}`)
}

/** As one clause. */
export function shortLine(line: LogLine): string {
  if (typeof line === 'string') return endsOf(line)
  const { msg, error = '' } = line
  return quoted(wholeLine({ msg, error: apiRefusalIn(error) ?? error }))
}

/** As one clause. */
export function shortReason({ message, statement, cause, ...place }: Omit<ConfigRefusal, 'code'>): string {
  const short = cause === undefined ? message : shortLine({ msg: statement, error: cause })
  return quoted(formatReason({ ...place, message: short }))
}
