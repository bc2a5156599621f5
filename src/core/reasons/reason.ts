import type { ReasonCode } from './reason-codes.ts'

export type * from './reason-codes.ts'

/** The parts of a message. A message without them is a statement as a whole. */
export interface Wording {
  readonly statement: string
  /** Why the statement holds. */
  readonly cause?: string
  /** The remedy. */
  readonly fix?: string
}

/**
 * Why a decision was made. Decision functions return every reason, in order. Logs, events, status, metrics and the
 * command line all print this value. Decisions that are not about a Service have their own `Code`.
 */
export interface Reason<Code extends string = ReasonCode> extends Partial<Wording> {
  /** A stable code for programs. Upstream's word, or a more precise one. */
  readonly code: Code
  /** One sentence for people, without the object and field. */
  readonly message: string
  /**
   * Replaces `message` in the events and conditions of a Service, whose owner may have no permission to read the
   * object. If that is another Service, it replaces the object's name too.
   */
  readonly forTenant?: string
  /** The object that caused the decision. */
  readonly object?: { readonly kind: string; readonly namespace?: string; readonly name: string }
  /** The path of the field in that object, e.g. `spec.nodeSelectors`. */
  readonly field?: string
}

/** The parts, and the message that they make. */
export function worded(parts: Wording): Wording & Pick<Reason, 'message'> {
  return { message: [parts.statement, parts.cause, parts.fix].filter(Boolean).join(': '), ...parts }
}

export function wordingOf({ message, statement = message, cause, fix }: Reason<string>): Wording {
  return { statement, cause, fix }
}

/** `IPAddressPool metallb-system/blue spec.autoAssign: not used for automatic assignment` */
export function formatReason({ object, field, message }: Omit<Reason, 'code'>): string {
  if (object === undefined) return message
  // Many messages about a node name it, because events and logs show them without their object.
  if (object.kind === 'Node' && !field && message.includes(`node ${object.name} `)) return message
  const name = object.namespace ? `${object.namespace}/${object.name}` : object.name
  return `${object.kind} ${name}${field ? ` ${field}` : ''}: ${message}`
}
