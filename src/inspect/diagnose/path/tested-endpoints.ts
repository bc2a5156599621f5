/** What the nodes found when they connected to the endpoints. */
import { groupBy } from '../../../core/sets.ts'
import type { Connection } from '../../../speaker-api/index.ts'
import { endpointsOf, hasLocalPolicy, type ServiceSubject } from '../facts.ts'
import type { Fate } from './follow.ts'
import { lossesOf, tracedIn } from './losses.ts'

interface Tried extends Connection {
  readonly from: string
}

/** One port of an endpoint, and what the nodes found. */
export interface Tested {
  readonly address: string
  readonly port: number
  readonly node: string | undefined
  readonly pod: string | undefined
  /** The NetworkPolicies that select its Pod. Undefined if they are not known. */
  readonly policies: readonly string[] | undefined
  /** Its name in a sentence. */
  readonly place: string
  readonly tried: readonly Tried[]
  readonly answered: readonly string[]
  readonly unanswered: readonly string[]
  readonly why: string | undefined
}

/**
 * With policy Local, clients reach an endpoint only through its own node. What other nodes find counts only if packets
 * like those of clients fail there too: then it shows that the cause is not the Service's address.
 */
export function testedIn(subject: ServiceSubject): Tested[] {
  const tried = (subject.probes?.answers ?? [])
    .flatMap(({ node, connections }) => connections.map((one): Tried => ({ ...one, from: node })))
    .filter(({ to }) => to === 'endpoint')
    .filter(({ on, from }) => !hasLocalPolicy(subject) || on === undefined || on === from || dropsClients(on, subject))
  const endpoints = endpointsOf(subject)
  const all = [...groupBy(tried, ({ address, port }) => `${address} port ${port}`)].map(([name, own]) => {
    const { address, port, on: node } = own[0]
    const pod = endpoints.find(({ addresses }) => addresses?.includes(address))?.targetRef?.name
    const closed = own.filter(({ isOpen }) => !isOpen)
    return {
      address,
      port,
      node,
      pod,
      policies: subject.clues?.backends?.[pod ?? '']?.policies,
      place: `${pod === undefined ? `the endpoint ${name}` : `Pod ${pod} (${name})`}${node ? ` on ${node}` : ''}`,
      tried: own,
      answered: nodesOf(own.filter(({ isOpen }) => isOpen)),
      unanswered: nodesOf(closed),
      why: (closed.find(({ from }) => from === node) ?? closed[0])?.why,
    }
  })
  return all.filter(one => one.answered.length > 0 || !isLostElsewhere(one, subject))
}

/** Test packets show that it is not the Pod: they are lost before it, or it answers them. */
function isLostElsewhere({ address, port, tried }: Tested, subject: ServiceSubject): boolean {
  const fates = tracedIn(subject).flatMap(({ protocol, fates }) => (protocol === 'TCP' ? fates : []))
  const own = fates.filter(({ to }) => to?.address === address && to.port === port)
  const isSentAway = ({ nextHop }: Fate) => tried.some(({ defaultGateway = '' }) => defaultGateway === nextHop?.address)
  if (tried[0]!.protocol === 'UDP') return false
  if (own.some(fate => fate.end === 'pod' && !isSentAway(fate))) return false
  return own.some(({ end }) => end === 'passed') || lossesOf(subject).some(({ series }) => series.kind === 'node')
}

function dropsClients(node: string, { probes }: ServiceSubject): boolean {
  return (probes?.attempts ?? []).some(({ through, answer }) => through === node && answer === 'none')
}

export function nodesOf(tried: readonly Tried[]): string[] {
  return [...new Set(tried.map(({ from }) => from))]
}

export function untestedIn({ probes }: ServiceSubject): string[] {
  return [...new Set(probes?.answers.flatMap(({ untested = [] }) => untested))]
}
