/** Pings of announcing nodes to the client or the gateway. */
import type { PathFacts } from '../../facts.ts'
import { reachOfAll, returnRoutes } from '../entry-nodes.ts'
import { type Observation, REPEATED } from '../model.ts'
import { fromTraces } from './traces.ts'

/** Pings from the node's own address. Many hosts ignore pings, so a loss counts only if another node is answered. */
export function fromPings(subject: PathFacts): Observation[] {
  return returnRoutes(subject).flatMap(
    ({ node, to, address, gateway, answersPing, loses, passes }): Observation | [] => {
      const others = reachOfAll(subject).filter(ping => ping.address === address)
      const flow = {
        test: 'ping',
        sender: 'client',
        from: address,
        through: node,
        node,
        start: 'client',
        count: REPEATED,
      } as const
      if (answersPing === false && others.some(ping => ping.answersPing))
        return { ...flow, reached: 'client', missed: 'clientReply' }
      if (loses === undefined) return []
      const cut = { ...flow, reached: 'data', missed: 'fullSize', loses, passes } as const
      if (to === 'client') return cut
      const isOwnFault = others.some(ping => ping.gatewayAnswersPing && ping.loses === undefined)
      return isOwnFault ? { ...cut, sender: 'gateway', from: gateway!, doubt: 'notNeeded' } : []
    },
  )
}

/** Pings from the Service's address. A host's reply, like its reset of a spoofed SYN, takes the path of requests. */
export function fromRoundTrips(subject: PathFacts): Observation[] {
  const { roundTrips = [], gatewayTrips = [] } = subject.probes ?? {}
  const trips = [...gatewayTrips, ...roundTrips]
  const resets = fromTraces(subject).filter(({ abort, sender }) => abort && sender !== 'node')
  const arrivals = [
    ...trips
      .filter(({ arrivedOn }) => arrivedOn)
      .map(({ host, node, address }) => ({ from: host, through: node, address })),
    ...resets.map(({ from, through, address }) => ({ from, through, address })),
  ]
  const flowOf = (from: string) =>
    from === subject.client
      ? ({ test: 'roundTrip', sender: 'client', from, start: 'client', count: REPEATED } as const)
      : ({ test: 'roundTrip', sender: 'gateway', from, start: 'sent', count: REPEATED } as const)
  return [
    ...arrivals.map((arrival): Observation => ({ ...arrival, ...flowOf(arrival.from), reached: 'clientReply' })),
    ...trips
      .filter(
        ({ answersNode, host, address }) =>
          answersNode && !arrivals.some(arrival => arrival.from === host && arrival.address === address),
      )
      .map(
        ({ host, node, address }): Observation => ({
          ...flowOf(host),
          node,
          address,
          reached: flowOf(host).start,
          missed: 'clientReply',
        }),
      ),
  ]
}
