/** The log lines for events of the responder's thread. */
import type { LogFields } from '../../ports/index.ts'
import type { PacketDetails } from '../ethernet/index.ts'
import type { Conflict, Failure, ResponderEvent } from '../responder/index.ts'

export interface LogLine {
  readonly level: 'debug' | 'info' | 'warn' | 'error'
  readonly fields: LogFields
}

export type Protocol = 'ARP' | 'NDP'

export function responderLogLine(protocol: Protocol, event: Exclude<ResponderEvent, Conflict>): LogLine {
  const word = protocol.toLowerCase()
  switch (event.kind) {
    case 'created':
      return info(`create${protocol}Responder`, event.interface, `created ${protocol} responder for interface`)
    case 'deleted':
      return info(`delete${protocol}Responder`, event.interface, `deleted ${protocol} responder for interface`)
    case 'answered': {
      const msg = `got ${protocol} request for service IP, sending response`
      return { level: 'debug', fields: { ...packetFields(protocol, event.packet), msg } }
    }
    case 'ignored': {
      const { ip, interface: name } = event.packet
      return {
        level: 'debug',
        fields: { op: `${word}RequestIgnore`, ip, interface: name, reason: 'notMatchInterface' },
      }
    }
    case 'replyFailed': {
      const fields = { op: `${word}Reply`, ...packetFields(protocol, event.packet), error: event.error.message }
      return { level: 'error', fields: { ...fields, msg: `failed to send ${protocol} reply` } }
    }
    case 'suppressionEnded': {
      const { interface: name, node, reason, addresses } = event
      const msg = `gratuitous ${protocol} no longer suppressed for ${node}: ${SUPPRESSION_END[reason]}`
      return { level: 'info', fields: { event: 'quietTakeoverEnded', interface: name, node, reason, addresses, msg } }
    }
    default:
      return failure(protocol, event)
  }
}

const SUPPRESSION_END = {
  noEvidence: 'the node does not answer on this interface',
  unreachable: 'the node no longer answers',
} as const

function info(event: string, name: string, msg: string): LogLine {
  return { level: 'info', fields: { event, interface: name, msg } }
}

function failure(protocol: Protocol, { kind, interface: name, ip, error }: Failure): LogLine {
  const [op, msg] = failureText(protocol)[kind]
  return { level: 'error', fields: { op, ...(ip && { ip }), interface: name, error: error.message, msg } }
}

function failureText(protocol: Protocol): Record<Failure['kind'], readonly [op: string, msg: string]> {
  const consequence = 'NDP responder will not respond to requests for this address'
  return {
    createFailed: [`create${protocol}Responder`, `failed to create ${protocol} responder`],
    gratuitousFailed: ['gratuitousAnnounce', `failed to make gratuitous ${protocol} announcement`],
    watchFailed: ['watchMulticastGroup', `failed to watch NDP multicast group for IP, ${consequence}`],
    unwatchFailed: ['unwatchMulticastGroup', 'failed to unwatch NDP multicast group for IP'],
  }
}

/** Upstream names the sender's MAC differently for NDP. */
function packetFields(protocol: Protocol, { senderMAC, ...packet }: PacketDetails): LogFields {
  return protocol === 'ARP' ? { ...packet, senderMAC } : { ...packet, senderLLAddr: senderMAC }
}
