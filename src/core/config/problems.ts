/**
 * An error in the configuration, and where it is. Logs, ConfigurationState, webhooks and the linter all show this
 * value.
 */

export interface Problem {
  readonly kind: string
  readonly namespace?: string
  readonly name: string
  /** The field's path in the object, e.g. `spec.addresses[1]`. Empty for the whole object. */
  readonly path: string
  /** What is wrong, with upstream's words, because people search for them. */
  readonly message: string
  /** The end of a long `message`, if that says it all. */
  readonly cause?: string
  /** How to repair it. */
  readonly hint?: string
  /** The name of the object of the same kind that it conflicts with. */
  readonly conflictsWith?: string
  readonly severity: 'error' | 'warning'
  /** The object is missing, but may be created later. */
  readonly transient?: boolean
}

/** A problem in one field. The caller adds the object and the field's path. */
export interface Finding {
  /** Relative to the checked field, e.g. `[1].matchExpressions[0].operator`. */
  readonly path: string
  readonly message: string
  readonly cause?: string
  readonly hint?: string
  readonly conflictsWith?: string
  readonly transient?: boolean
}

/** `IPAddressPool metallb-system/blue spec.addresses[0]: invalid CIDR "10.0.0.1" in pool "blue" …` */
export function formatProblem({ kind, namespace, name, path, message }: Problem): string {
  return `${kind} ${namespace ? `${namespace}/` : ''}${name}${path ? ` ${path}` : ''}: ${message}`
}

/** For places that have one line for a problem. */
export function formatWithHint(problem: Problem): string {
  return `${formatProblem(problem)}${problem.hint ? ` (${problem.hint})` : ''}`
}
