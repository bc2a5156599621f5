/** Real connections, which `metallbctl` makes if it runs on the client. */
import { announcingNodes, type PathFacts } from '../../facts.ts'
import { type Observation, REPEATED } from '../model.ts'

export function fromOwnConnections(subject: PathFacts): Observation[] {
  const { clientConnections = [], client, probes } = subject
  const announcing = announcingNodes(subject)
  const through = announcing.length === 1 ? announcing[0] : undefined
  return clientConnections.map(({ address, port, why, hasNoRoute, isRefused, isProhibited, reaction, otherSource }) => {
    const flow = {
      test: 'connect',
      sender: 'client',
      from: client!,
      through,
      address,
      port,
      protocol: 'TCP',
      start: 'client',
      count: REPEATED,
      why,
    } as const
    if (reaction === 'ignores') {
      // A program that ignores the connections of nodes too may only be slow.
      const isUsual = probes?.answers.some(({ connections }) => connections.some(({ isIgnored }) => isIgnored))
      return { ...flow, reached: 'clientReply', missed: isUsual ? undefined : 'data' }
    }
    if (why === undefined) return { ...flow, reached: 'data' }
    if (hasNoRoute) return { ...flow, reached: 'client', missed: 'sent' }
    if (otherSource !== undefined && !probes?.roundTrips?.some(({ arrivedOn }) => arrivedOn))
      return { ...flow, reached: 'client', missed: 'sent', source: otherSource }
    if (isProhibited) return { ...flow, reached: 'client', missed: 'clientReply', rejection: 'prohibited' }
    return { ...flow, reached: 'client', missed: 'clientReply', rejection: isRefused ? 'reset' : undefined }
  })
}
