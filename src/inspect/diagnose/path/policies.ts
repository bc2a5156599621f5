/** What may treat the test packets of nodes differently from those of clients: NetworkPolicies, and filters in Pods. */
import type { PolicyRule } from '../../../api/index.ts'
import { shortList } from '../../../core/text/words.ts'
import type { Backend } from '../evidence.ts'
import { hasLocalPolicy, isInRange, type PathFacts, realClientAdvice, slicesOf } from '../facts.ts'
import type { Details } from '../finding.ts'
import { type Loss, mayEndAt, type Observation } from './model.ts'
import { type Tested, testedIn } from './tested-endpoints.ts'

interface Packet {
  readonly source: string
  readonly protocol: string
  /** The destination port on the Pod. Undefined if the packet was lost before address translation. */
  readonly port: number | undefined
}

type Endpoints = readonly { readonly pod: string | undefined }[]

/** The NetworkPolicies that keep the flow from the endpoints. Empty if any endpoint admits the flow. */
export function policiesAgainst(
  endpoints: Endpoints,
  flow: Pick<Observation, 'source' | 'protocol' | 'to'>,
  subject: PathFacts,
): string[] {
  const packet = { source: flow.source ?? '', protocol: flow.protocol ?? 'TCP', port: flow.to?.port }
  const ports = packet.port ? [packet.port] : slicesOf(subject).flatMap(({ ports }) => ports?.map(({ port }) => port))
  const backends = endpoints.map(({ pod = '' }) => subject.clues?.backends?.[pod])
  const isClosed = (backend: Backend | undefined) =>
    backend?.policies?.length &&
    ports.some(port => !backend.ingress?.some(rule => letsIn(rule, { ...packet, port }, backend)))
  return backends.every(isClosed) ? [...new Set(backends.flatMap(backend => backend!.policies!))] : []
}

/** Marks the loss of a flow that was not masqueraded as doubtful, if a filter may have dropped it for its source. */
export function withSourceDoubt(flow: Observation, subject: PathFacts): Observation {
  const { sender, through = flow.from, to, end = 'node', obstacle } = flow
  const isFiltered = mayEndAt(flow, 'podReply') || (mayEndAt(flow, 'forwarded') && end === 'node' && !obstacle)
  if (sender !== 'node' || !isFiltered) return flow
  const pods = testedIn(subject).filter(({ node, address }) => node === through && address === (to?.address ?? address))
  // A policy is applied before the node masquerades. A filter in the Pod sees the source only with the policy Local.
  const { client } = subject
  const admitsClients =
    client === undefined
      ? admittedRanges(pods, subject).length > 0
      : policiesAgainst(pods, { ...flow, source: client }, subject).length === 0
  const isByPolicy = flow.test !== 'local' && policiesAgainst(pods, flow, subject).length > 0
  const isByPod = hasLocalPolicy(subject) && mayEndAt(flow, 'podReply') && pods.some(mayFilterBySource)
  return (isByPolicy ? admitsClients : isByPod) ? { ...flow, doubt: 'notRepresentative' } : flow
}

/** Whether the endpoint answers no other node than its own, and nothing shows that it is broken. */
function mayFilterBySource({ node, own, answered, unanswered }: Tested): boolean {
  return unanswered.length > 0 && answered.every(from => from === node) && (own?.isOpen || own?.isRefused === false)
}

function admittedRanges(endpoints: Endpoints, { clues }: PathFacts): string[] {
  return endpoints
    .flatMap(({ pod = '' }) => clues?.backends?.[pod]?.ingress ?? [])
    .flatMap(({ from = [] }) => from.flatMap(({ ipBlock }) => ipBlock?.cidr ?? []))
}

export function aboutPolicy(policies: readonly string[], loss: Loss, subject: PathFacts): Details {
  // On an overlay, a node masquerades with the address of its tunnel.
  const seen = loss.all.find(({ node, through, source }) => source && node !== through)
  const masqueraded = `the nodes' masquerade addresses${seen ? ` (${seen.through} uses ${seen.source})` : ''}`
  const sources = hasLocalPolicy(subject) ? (subject.client ?? "the clients' addresses") : masqueraded
  const fix = `let NetworkPolicy ${shortList(policies)} allow the Pods' port from an ipBlock with ${sources}`
  const admitted = shortList([...new Set(admittedRanges(testedIn(subject), subject))])
  return {
    fix: withClientAdvice(fix, loss, subject),
    ...(loss.status === 'unknown' && admitted && { cause: `it admits ${admitted}, and not the nodes that test` }),
  }
}

export function withClientAdvice(fix: string, { status }: Loss, subject: PathFacts): string {
  return status === 'unknown' ? `${realClientAdvice(subject)}; if the client fails too, ${fix}` : fix
}

function letsIn({ from, ports }: PolicyRule, { source, protocol, port = 0 }: Packet, backend: Backend): boolean {
  const isSource = from?.some(
    ({ ipBlock }) => ipBlock && isInRange(source, [ipBlock.cidr]) && !isInRange(source, ipBlock.except ?? []),
  )
  const isPort = ports?.some(({ protocol: its = 'TCP', port: first, endPort }) => {
    if (its !== protocol || first === undefined) return its === protocol
    if (typeof first === 'number') return port >= first && port <= (endPort ?? first)
    return backend.ports.some(({ name, containerPort }) => name === first && containerPort === port)
  })
  return (!from?.length || isSource === true) && (!ports?.length || isPort === true)
}
