/** The DHCP client of one lease, as a function. */
import { checking, discover, requesting, selecting } from './acquire.ts'
import type { Message } from './message.ts'
import { release, renew, renewing } from './renew.ts'
import { type Context, type Event, IDLE, type Offer, type State, type Step } from './state.ts'

export function step(state: State, event: Event, context: Context): Step {
  if (event.kind === 'start') return discover(0, context)
  if (event.kind === 'adopt') return [{ at: 'bound', binding: event.binding, timeoutAt: event.binding.renewAt }, []]
  if (event.kind === 'sent') return [postponed(state, event.waitedMs), []]
  if (event.kind === 'release') {
    const held = addressHeld(state)
    return [IDLE, held === undefined ? [] : [release(held, context)]]
  }
  if (event.kind === 'message' && !isAnswer(event.message, state, context)) return [state, []]
  switch (state.at) {
    case 'idle':
      return [state, []]
    case 'init':
      return event.kind === 'timeout' ? discover(state.failures, context) : [state, []]
    case 'selecting':
      return selecting(state, event, context)
    case 'requesting':
      return requesting(state, event, context)
    case 'checking':
      return checking(state, event, context)
    case 'bound':
      return event.kind === 'timeout' ? renew(state.binding, context) : [state, []]
    case 'renewing':
      return renewing(state, event, context)
  }
}

/** Servers and hosts have their full time to answer, however long the frame has waited. */
function postponed(state: State, ms: number): State {
  if (state.at === 'idle' || state.at === 'bound') return state
  const next = { ...state, timeoutAt: state.timeoutAt + ms }
  if ('startedAt' in next && next.secs === 0) next.startedAt += ms
  if (next.at === 'renewing' && next.last !== 'discover') next.sentAt += ms
  return next
}

/** What the server may have on record for this client. */
function addressHeld(state: State): Offer | undefined {
  if (state.at === 'requesting') return state.offer
  return 'binding' in state ? state.binding : undefined
}

/** RFC 2131 section 4.4.1. A server that repeats the client identifier must repeat ours, RFC 6842 section 3. */
function isAnswer({ xid, mac, clientId }: Message, state: State, { client }: Context): boolean {
  return 'xid' in state && state.xid === xid && mac === client.mac && (clientId ?? client.clientId) === client.clientId
}
