/** How a problem is declared that names a located loss, and the words that such problems share. */
import { shortList } from '../../../core/text/words.ts'
import { endpointsOf, hasLocalPolicy, type PathFacts, type ServiceSubject } from '../facts.ts'
import { type Details, fail, pass, unknown, warn } from '../finding.ts'
import type { Problem } from '../problem.ts'
import { countOf, type Loss, type Observation, spanOf } from './model.ts'
import { pathOf } from './observe.ts'

export interface Description extends Details {
  readonly statement: string
}

interface LossProblem<Code extends string> extends Problem<Code> {
  /** Each loss matches one problem. */
  readonly matches: (loss: Loss, subject: ServiceSubject) => unknown
  readonly describe: (loss: Loss, subject: ServiceSubject) => Description | Description[]
}

export const RULES = 'nft list ruleset or iptables-save'

/** Declares a problem by its wording alone. Its status, and the findings that it explains, follow from the loss. */
export function lossProblem<Code extends string>({
  matches,
  describe,
  ...problem
}: LossProblem<Code>): Problem<NoInfer<Code>> {
  return {
    isSymptom: true,
    ...problem,
    service: subject =>
      pathOf(subject)
        .losses.filter(loss => matches(loss, subject))
        .flatMap(loss => [describe(loss, subject)].flat().map(description => report(loss, description))),
  }
}

function report(loss: Loss, { statement, ...details }: Description) {
  const { nodes, status } = loss
  const place = nodes.length > 1 && details.node === undefined ? { nodes } : { node: nodes[0] }
  return { fail, unknown, warn, pass }[status](statement, { ...place, ...details, breaks: spanOf(loss) })
}

/** How many packets were lost: `packets` for all, or `5 of 48 packets`. */
export function share({ lost, passed }: Loss, what = 'packets'): string {
  return passed === 0 ? what : `${lost} of ${lost + passed} ${what}`
}

/** A flow in words: `from client 192.0.2.7 to 192.0.2.10 port 80`. A source inside the cluster is left out. */
export function flowOf({ sender, from, address, port, protocol }: Observation): string {
  const source = sender === 'node' ? '' : `from ${sender} ${from} `
  return `${source}to ${address} ${protocol === 'UDP' ? 'UDP ' : ''}port ${port}`
}

export function sendersOf({ all }: Loss): string {
  return shortList([...new Set(all.map(({ from }) => from))].sort())
}

export function endpointAt(address: string | undefined, subject: PathFacts) {
  const { nodeName: node, targetRef } =
    endpointsOf(subject).find(endpoint => endpoint.addresses?.includes(address!)) ?? {}
  const pod = targetRef?.name
  return { address, node, pod, name: pod === undefined ? `the endpoint ${address}` : `Pod ${pod} (${address})` }
}

/** With fewer packets, an endpoint may get none by chance. */
const PACKETS_PER_ENDPOINT = 4

/** The endpoints of the lost packets. For a loss before address translation, the endpoints that no packet reached. */
export function endpointsBehind({ to, through, port, sender, address = '', all, passed }: Loss, subject: PathFacts) {
  if (to !== undefined)
    return [...new Set(all.flatMap(flow => flow.to?.address ?? []))].sort().map(ip => endpointAt(ip, subject))
  const alike = pathOf(subject).observations.filter(
    flow =>
      flow.test === 'trace' &&
      flow.through === through &&
      flow.port === port &&
      flow.sender === sender &&
      flow.start === all[0]!.start,
  )
  const eligible = endpointsOf(subject)
    .filter(
      ({ conditions, nodeName }) => conditions?.ready !== false && (!hasLocalPolicy(subject) || nodeName === through),
    )
    .flatMap(({ addresses = [] }) => addresses.slice(0, 1))
    .filter(ip => ip.includes(':') === address.includes(':'))
  if (passed > 0 && countOf(alike) < PACKETS_PER_ENDPOINT * eligible.length) return []
  return eligible.filter(ip => !alike.some(({ to }) => to?.address === ip)).map(ip => endpointAt(ip, subject))
}
