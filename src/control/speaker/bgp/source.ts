/** Chooses the source address for each attempt, since the configured one may appear or disappear. */
import { type Address, formatAddress } from '../../../core/ip/index.ts'
import type { NetworkInterface, StreamPort, StreamTarget } from '../../../ports/index.ts'
import { interfaceOf, scopeOf } from './own-addresses.ts'

/**
 * Dials from the configured source address if the node has it, otherwise from the system's default. `warn` gets the
 * reason for that. `interfaces` are those on which the peer can be.
 */
export function dialFrom(
  currentSource: () => Address | undefined,
  streams: StreamPort,
  interfaces: () => readonly NetworkInterface[],
  warn: (warning: string) => void,
): StreamPort {
  return {
    ...streams,
    connect: (target, events) => {
      const source = currentSource()
      if (source === undefined) return streams.connect(target, events)
      const problem = problemOf(source, target, interfaces())
      if (problem !== undefined) warn(problem)
      return streams.connect(problem === undefined ? withSource(target, source, interfaces()) : target, events)
    },
  }
}

/** A link-local source decides the link, if the peer's address names none. */
export function withSource(
  target: StreamTarget,
  source: Address,
  interfaces: readonly NetworkInterface[],
): StreamTarget {
  const scope = target.scope ?? scopeOf(source, interfaces)
  return { ...target, source, ...(scope && { scope }) }
}

function problemOf(
  source: Address,
  { address: peer, scope }: StreamTarget,
  known: readonly NetworkInterface[],
): string | undefined {
  const text = `address "${formatAddress(source)}"`
  if (source.family !== peer.family) return `${text} is of a different address family than the peer`
  // Interfaces may not be known yet: try it.
  if (known.length === 0 || interfaceOf(source, known) !== undefined) return undefined
  return `${text} doesn't exist on ${scope ?? 'this host'}`
}
