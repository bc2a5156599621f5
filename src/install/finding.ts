/** The reasons that the plan gives, and the checks that a user can skip. */

/** The names that `--skip-check` takes. */
export const CHECKS = [
  'admission',
  'configuration',
  'downgrade',
  'exclude-label',
  'host-ports',
  'image-import',
  'image-pull',
  'job-sidecar',
  'manager',
  'memory-limit',
  'nodes',
  'other-load-balancer',
  'room',
  'skipped-release',
  'status',
  'strict-arp',
  'stuck-pods',
  'taints',
] as const

export type Check = (typeof CHECKS)[number]

export interface Finding {
  /** An error stops the command. */
  readonly severity: 'error' | 'warning' | 'note'
  readonly message: string
  /** The check that has failed. */
  readonly check?: Check
}

/** Any check can be wrong in a cluster that nobody has foreseen, so the user can skip it by its name. */
export const failure = (check: Check, message: string): Finding => ({ severity: 'error', message, check })
/** For what is certain, such as a value that the chart refuses. */
export const error = (message: string): Finding => ({ severity: 'error', message })
export const note = (message: string): Finding => ({ severity: 'note', message })
export const warning = (message: string): Finding => ({ severity: 'warning', message })

export const isError = ({ severity }: Finding): boolean => severity === 'error'

/** A skipped check still runs, and its failure is a warning. */
export function withSkipped(skipped: readonly Check[], findings: readonly Finding[]): Finding[] {
  return findings.map(one => (one.check && skipped.includes(one.check) ? { ...one, severity: 'warning' } : one))
}

export function formatFinding({ severity, check, message }: Finding): string {
  return check ? `${severity}: [${check}] ${message}` : `${severity}: ${message}`
}

export function howToSkip(...checks: readonly Check[]): string {
  const subject = checks.length === 1 ? 'the check is' : 'the checks are'
  return `If ${subject} wrong for this cluster, add --skip-check ${checks.join()}`
}

/** Throws if one of them is an error. The caller has printed them. */
export function requireNoError(findings: readonly Finding[]): void {
  const errors = findings.filter(isError)
  if (errors.length === 0) return
  const checks = new Set(errors.flatMap(({ check }) => check ?? []))
  throw new Error(`the errors above stop this run.${checks.size > 0 ? ` ${howToSkip(...checks)}` : ''}`)
}
