/** What a NOTIFICATION says about why a session does not come up. */
import type { Notification } from '../../../protocols/bgp/index.ts'
import type { SessionCause } from '../../../speaker-api/index.ts'

/** By code and subcode: RFC 4271 section 6.2, RFC 5492 section 5, RFC 9234 section 4.2, RFC 4486 section 3. */
const NOTIFIED: Readonly<Record<string, SessionCause>> = {
  '2/2': 'badPeerAs',
  '2/3': 'badIdentifier',
  '2/6': 'badHoldTime',
  '2/7': 'noCommonFamily',
  '2/11': 'roleMismatch',
  '6/1': 'tooManyPrefixes',
  '6/2': 'refusedByRouter',
  '6/3': 'refusedByRouter',
  '6/5': 'refusedByRouter',
}
const OPEN_MESSAGE_ERROR = 2

/** Others, such as an expired hold timer or a reset, do not keep the next session from coming up. */
export function causeIn({ code, subcode }: Pick<Notification, 'code' | 'subcode'>): SessionCause | undefined {
  return NOTIFIED[`${code}/${subcode}`] ?? (code === OPEN_MESSAGE_ERROR ? 'refusedByRouter' : undefined)
}
