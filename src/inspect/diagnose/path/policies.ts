/** Which NetworkPolicies keep a packet from outside the Pod network away from an endpoint. */
import type { PolicyRule } from '../../../api/index.ts'
import { shortList } from '../../../core/words.ts'
import type { Backend } from '../evidence.ts'
import { hasLocalPolicy, isInRange, type ServiceSubject, slicesOf } from '../facts.ts'
import { type Finding, pass, unknown } from '../finding.ts'
import { type Loss, report } from './losses.ts'

interface Packet {
  readonly source: string
  readonly protocol: string
  /** That of the Pod. Absent: it is not known which of them. */
  readonly port: number | undefined
}

type Endpoints = readonly { readonly pod: string | undefined }[]

/** Empty unless every one of the endpoints is closed to the packet. */
export function policiesAgainst(endpoints: Endpoints, packet: Packet, subject: ServiceSubject): string[] {
  const ports = packet.port ? [packet.port] : slicesOf(subject).flatMap(({ ports }) => ports?.map(({ port }) => port))
  const backends = endpoints.map(({ pod = '' }) => subject.clues?.backends?.[pod])
  const isClosed = (backend: Backend | undefined) =>
    backend?.policies?.length &&
    ports.some(port => !backend.ingress?.some(rule => letsIn(rule, { ...packet, port }, backend)))
  return backends.every(isClosed) ? [...new Set(backends.flatMap(backend => backend!.policies!))] : []
}

/** With the policy Local, Pods see the addresses of clients, which a policy may admit while it refuses the nodes. */
export function reportPolicy(loss: Loss, subject: ServiceSubject, summary: string, endpoints: Endpoints): Finding {
  const { series, fate } = loss
  const { client } = subject
  const against = (source: string) => policiesAgainst(endpoints, { ...series, source, port: fate.to?.port }, subject)
  const policies = against(fate.source!)
  const isAdmitted = client !== undefined && hasLocalPolicy(subject) && against(client).length === 0
  if (isAdmitted) return pass(`NetworkPolicy ${shortList(policies)} admits ${client}, and not the nodes`)
  const admitted = endpoints
    .flatMap(({ pod = '' }) => subject.clues?.backends?.[pod]?.ingress ?? [])
    .flatMap(({ from = [] }) => from.flatMap(({ ipBlock }) => ipBlock?.cidr ?? []))
  const fix = policyAdvice(policies, subject)
  if (client !== undefined || !hasLocalPolicy(subject) || admitted.length === 0)
    return report(loss, subject, summary, { fix })
  return unknown(`NetworkPolicy ${shortList(policies)} admits only ${shortList(admitted)}, and drops test packets`, {
    fix: `test a client with --client; if it is not admitted, ${fix}`,
  })
}

export function policyAdvice(policies: readonly string[], subject: ServiceSubject): string {
  const sources = hasLocalPolicy(subject)
    ? "the clients' addresses"
    : "the nodes' addresses, which replace the clients'"
  return `let NetworkPolicy ${shortList(policies)} allow the Pods' port from an ipBlock with ${sources}`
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
