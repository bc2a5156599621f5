/** A reason that the plan gives. */
export interface Finding {
  /** An error stops the command. */
  readonly severity: 'error' | 'warning' | 'note'
  readonly message: string
}

export const error = (message: string): Finding => ({ severity: 'error', message })
export const note = (message: string): Finding => ({ severity: 'note', message })
export const warning = (message: string): Finding => ({ severity: 'warning', message })

export const isError = ({ severity }: Finding): boolean => severity === 'error'

export const formatFinding = ({ severity, message }: Finding): string => `${severity}: ${message}`
