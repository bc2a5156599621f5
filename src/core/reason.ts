import type { ReasonCode } from './reason-codes.ts'

export type * from './reason-codes.ts'

/**
 * Why a decision was made. Decision functions return every reason, in order. Logs, events, status, metrics and the
 * command line all print this value. Decisions that are not about a Service have their own `Code`.
 */
export interface Reason<Code extends string = ReasonCode> {
  /** A stable code for programs. Upstream's word, or a more precise one. */
  readonly code: Code
  /** One sentence for people, without the object and field. */
  readonly message: string
  /** Replaces `message` in the events and conditions of a Service, whose owner may have no right to read the object. */
  readonly forTenant?: string
  /** The object that caused the decision. */
  readonly object?: { readonly kind: string; readonly namespace?: string; readonly name: string }
  /** The path of the field in that object, e.g. `spec.nodeSelectors`. */
  readonly field?: string
}

/** `IPAddressPool metallb-system/blue spec.autoAssign: not used for automatic assignment` */
export function formatReason({ object, field, message }: Reason<string>): string {
  if (object === undefined) return message
  const name = object.namespace ? `${object.namespace}/${object.name}` : object.name
  return `${object.kind} ${name}${field ? ` ${field}` : ''}: ${message}`
}
