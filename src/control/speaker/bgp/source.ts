/** Chooses the source address for each attempt, since the configured one may appear or disappear. */
import { type Address, formatAddress } from '../../../core/ip/index.ts'
import { LastingProblems } from '../../../core/lasting-problems.ts'
import type { Interfaces, StreamPort } from '../../../ports/index.ts'
import { interfaceOf } from './own-addresses.ts'

/**
 * Dials from the configured source address if the node has it, otherwise from the system's default. `warn` gets the
 * warning when it changes.
 */
export function dialFrom(
  currentSource: () => Address | undefined,
  streams: StreamPort,
  interfaces: Interfaces,
  warn: (warning: string) => void,
): StreamPort {
  const problems = new LastingProblems()
  return {
    ...streams,
    connect: (target, events) => {
      const source = currentSource()
      if (source === undefined) return streams.connect(target, events)
      const problem = problemOf(source, target.address, interfaces)
      for (const warning of problems.update('source', problem === undefined ? [] : [problem])) warn(warning)
      return streams.connect(problem === undefined ? { ...target, source } : target, events)
    },
  }
}

function problemOf(source: Address, peer: Address, interfaces: Interfaces): string | undefined {
  const text = `address "${formatAddress(source)}"`
  if (source.family !== peer.family) return `${text} is of a different address family than the peer`
  const known = interfaces.current()
  // Interfaces may not be known yet: try it.
  if (known.length === 0 || interfaceOf(source, known) !== undefined) return undefined
  return `${text} doesn't exist on this host`
}
