/** Extending and releasing a lease: RFC 2131 sections 4.4.5 and 4.4.6. */
import type { Binding } from '../../core/dhcp/index.ts'
import { formatAddress, sameAddress } from '../../core/ip/index.ts'
import { acknowledges, refusal } from './acquire.ts'
import {
  ask,
  type Context,
  type Effect,
  type Event,
  IDLE,
  newXid,
  type Offer,
  type Renewing,
  type Step,
} from './state.ts'
import { leaseTimes, renewalRetryMs, SHORTEST_LEASE_SECONDS } from './timing.ts'

/**
 * The server has this long to answer, even if the lease has ended while no speaker ran. It usually grants the address
 * again (section 3.2), and the Service keeps it.
 */
const LAST_CHANCE_MS = 10_000

/**
 * The request is that of INIT-REBOOT (section 4.3.2), without ciaddr. With ciaddr the server would send its answer to
 * the Service's address, and so to whichever node announces that, or to none.
 */
export function renew(binding: Binding, context: Context, giveUpAt?: number): Step {
  const { now } = context
  const xid = newXid(context)
  const end = giveUpAt ?? Math.max(binding.expiresAt, now + LAST_CHANCE_MS)
  const retryMs = now < binding.expiresAt ? renewalRetryMs(binding, now) : LAST_CHANCE_MS / 4
  return [
    { at: 'renewing', xid, binding, sentAt: now, giveUpAt: end, timeoutAt: Math.min(end, now + retryMs) },
    [ask('request', xid, { requestedAddress: binding.address }, context)],
  ]
}

export function renewing(state: Renewing, event: Event, context: Context): Step {
  const { binding, giveUpAt } = state
  if (event.kind === 'timeout') return context.now < giveUpAt ? renew(binding, context, giveUpAt) : expire(binding)
  if (event.kind !== 'message' || event.message.server === undefined) return [state, []]
  const { message, source } = event
  const { server } = event.message
  const isOwnServer = sameAddress(server, binding.server)
  // Every server hears the broadcast, and an authoritative one refuses addresses that it does not know.
  if (message.type === 'nak' && isOwnServer)
    return [IDLE, [{ kind: 'lost', binding, problem: refusal(binding, message) }]]
  const mayExtend = isOwnServer || context.now >= binding.rebindAt
  if (!mayExtend || !acknowledges(message, binding) || message.leaseSeconds! < SHORTEST_LEASE_SECONDS)
    return [state, []]
  const renewed = { address: binding.address, server, serverMac: source, ...leaseTimes(message, state.sentAt) }
  return [{ at: 'bound', binding: renewed, timeoutAt: renewed.renewAt }, [{ kind: 'renewed', binding: renewed }]]
}

function expire(binding: Binding): Step {
  const [address, server] = [binding.address, binding.server].map(formatAddress)
  const message = `the lease of ${address} has expired: the DHCP server ${server} does not answer`
  return [IDLE, [{ kind: 'lost', binding, problem: { reason: 'Expired', message } }]]
}

/** The server does not answer it. If it is lost, the lease ends by itself. */
export function release({ address, server, serverMac }: Offer, context: Context): Effect {
  const { clientId, mac } = context.client
  const common = { xid: newXid(context), broadcast: false, clientId, mac }
  const to = { mac: serverMac, address: server }
  return { kind: 'send', message: { type: 'release', ...common, clientAddress: address, server }, to }
}
