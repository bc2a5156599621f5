/** What this node does for a layer 2 address. Every exception to the result of the election is made here. */
import type { Reason } from '../../../core/reasons/reason.ts'
import type { ElectionOutcome, Role } from '../announce/index.ts'

export interface RoleFacts {
  readonly election: ElectionOutcome
  /** This node has lost the API server, and has found that nobody answers for the address (`unanswered.ts`). */
  readonly isUnanswered: boolean
  /** Why none of the interfaces that the advertisements select can be used. */
  readonly whyNoInterface: Reason | undefined
  /** Why this node, which is isolated, leaves the address to another speaker that answers for it (`yielding.ts`). */
  readonly whyYielded: Reason | undefined
  /** Clients still use the previous owner, whose node forwards without a speaker (`clients/`). */
  readonly isPreviousOwnerServing: boolean
}

export const UNANSWERED: Reason = {
  code: 'apiServerLost',
  message: 'no node answers for the service IP, and the record of its owner may be outdated: announcing it',
}

const INTERIM: Reason = { code: 'owner', message: 'answers for a node that still forwards while its speaker is absent' }

/** The first rule that applies decides. */
export function roleOf(facts: RoleFacts): Role {
  const { election, isUnanswered, whyNoInterface, whyYielded, isPreviousOwnerServing } = facts
  const byElection = () => election.reasons()[0]!
  if (!election.announces && !isUnanswered) return { name: 'Standby', reason: byElection }
  if (whyNoInterface !== undefined) return { name: 'Standby', reason: () => whyNoInterface }
  if (whyYielded !== undefined) return { name: 'Yielded', reason: () => whyYielded }
  if (isPreviousOwnerServing) return { name: 'Interim', reason: () => INTERIM }
  return { name: 'Owner', reason: election.announces ? byElection : () => UNANSWERED }
}

/** Whether a node in this role answers ARP and NDP requests. */
export function answers({ name }: Role): boolean {
  return name === 'Owner' || name === 'Interim'
}
