/** Where the replies to pings from the Service's address arrive. */
import type { AddressPing, TraceAnswer } from '../../../speaker-api/index.ts'

export interface RoundTrip {
  /** The node that has sent the ping. */
  readonly node: string
  /** `--client`, or else the node's gateway. */
  readonly host: string
  readonly address: string
  /** The node that got the reply. */
  readonly arrivedOn?: string
  /** Whether the host answers a ping from the node's own address. */
  readonly answersNode: boolean
}

/** A ping without a reply counts only if every node that could have got the reply was watched. */
export function roundTripsOf(
  pings: readonly (AddressPing & { readonly node: string })[],
  traces: readonly TraceAnswer[],
  possibleReceivers: readonly string[],
): RoundTrip[] {
  const arrivals = traces.flatMap(({ node, sightings }) =>
    sightings.filter(({ isOutgoing }) => !isOutgoing).map(packet => ({ ...packet, node })),
  )
  const repliesTo = (id: number) => arrivals.filter(packet => packet.id === id && packet.kind === 'echoReply')
  const isWatched = possibleReceivers.every(node =>
    traces.some(trace => trace.node === node && !trace.isBypassed && !trace.isIncomplete),
  )
  return pings.flatMap(({ node, host, address, id, ownId }) => {
    // No node has the address, so one that gets the reply may pass it on to another.
    const nodes = repliesTo(id).map(reply => reply.node)
    const arrivedOn = nodes.includes(node) ? node : nodes[0]
    if (arrivedOn === undefined && !isWatched) return []
    return { node, host, address, arrivedOn, answersNode: repliesTo(ownId).length > 0 }
  })
}
