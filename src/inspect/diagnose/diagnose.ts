/** Goes through the phases and names the first that fails. Makes no decision of its own: see `../explain`. */
import { objectKey } from '../../core/object.ts'
import { type Cluster, type ExplainOptions, explainService } from '../explain/index.ts'
import { allocationChecks } from './allocation.ts'
import { announcementChecks } from './announcement.ts'
import { bgpChecks } from './bgp.ts'
import { type Check, PHASES, type Phase, type Status, worstOf } from './check.ts'
import { configurationChecks } from './configuration.ts'
import { endpointChecks } from './endpoints.ts'
import {
  announcingNodes,
  type ConfigSubject,
  type Findings,
  type Gathered,
  type NodeSubject,
  type PeerSubject,
  type PhaseChecks,
  type ServiceSubject,
} from './facts.ts'
import { installationChecks } from './installation.ts'
import { layer2Checks } from './layer2.ts'
import { nodeChecks } from './node.ts'

export interface Verdict {
  readonly status: Status
  /** The first phase that fails; without a failure, the first that is not known or has a warning. */
  readonly phase?: Phase
  /** One sentence. */
  readonly summary: string
  readonly fix?: string
}

export interface Diagnosis {
  /** `Service shop/web`. */
  readonly subject: string
  readonly verdict: Verdict
  readonly phases: readonly { readonly phase: Phase; readonly status: Status }[]
  readonly checks: readonly Check[]
  /** Kinds that the user may not list. */
  readonly unread: readonly string[]
}

const CHECKS: Readonly<Record<Phase, PhaseChecks>> = {
  installation: installationChecks,
  configuration: configurationChecks,
  allocation: allocationChecks,
  announcement: announcementChecks,
  'l2-answer': layer2Checks,
  'bgp-advertise': bgpChecks,
  node: nodeChecks,
  endpoints: endpointChecks,
}

/** If there is no such Service, returns those with the same name in other namespaces. */
export function diagnoseService(
  gathered: Gathered,
  key: string,
  options: ExplainOptions,
): Diagnosis | { readonly namesakes: readonly string[] } {
  const { cluster, answers, probes } = gathered
  const explanation = explainService(cluster, key, options, answers)
  if (explanation.kind === 'no such service') return { namesakes: explanation.namesakes }
  const subject: ServiceSubject = {
    ...gathered,
    key,
    service: cluster.services.find(({ metadata }) => objectKey(metadata) === key)!,
    explanation,
    explained: explanation.kind === 'explained' ? explanation : undefined,
  }
  const diagnosis = diagnosisOf(`Service ${key}`, cluster, checks => checks.service(subject))
  if (probes === undefined || diagnosis.verdict.status !== 'pass') return diagnosis
  return { ...diagnosis, verdict: { ...diagnosis.verdict, fix: captureOn(subject) } }
}

/** What keeps one node from announcing and forwarding. */
export function diagnoseNode(subject: NodeSubject): Diagnosis {
  return diagnosisOf(`Node ${subject.name}`, subject.cluster, checks => checks.node?.(subject))
}

/** The sessions of one BGPPeer, on every node that should have one. */
export function diagnosePeer(subject: PeerSubject): Diagnosis {
  return diagnosisOf(`BGPPeer ${subject.name}`, subject.cluster, checks => checks.peer?.(subject))
}

/** What is wrong with the configuration, and which process uses an older one. */
export function diagnoseConfig(subject: ConfigSubject): Diagnosis {
  return diagnosisOf('Configuration', subject.cluster, checks => checks.config?.(subject))
}

/** If every check passes, the problem is probably between the client and the node. */
function captureOn(subject: ServiceSubject): string {
  const [node = 'NODE'] = announcingNodes(subject)
  const { spec, status } = subject.service
  const [ip = 'ADDRESS'] = (status?.loadBalancer?.ingress ?? []).flatMap(({ ip }) => ip ?? [])
  const command = `tcpdump -n -i any host ${ip} and port ${spec?.ports?.[0]?.port ?? 'PORT'}`
  return `if clients get no answer, see whether their packets arrive: on ${node}, ${command}`
}

function diagnosisOf(
  subject: string,
  { unread = [] }: Cluster,
  run: (checks: PhaseChecks) => Findings | undefined,
): Diagnosis {
  const checks = PHASES.flatMap(phase => [run(CHECKS[phase]) ?? []].flat().map(finding => ({ phase, ...finding })))
  const phases = PHASES.map(phase => ({ phase, status: worstOf(checks.filter(check => check.phase === phase)) }))
  return { subject, verdict: verdictOf(checks), phases, checks, unread }
}

function verdictOf(checks: readonly Check[]): Verdict {
  const status = worstOf(checks)
  if (status === 'pass' || status === 'skipped')
    return { status: 'pass', summary: 'no problem was found in the cluster' }
  const { phase, summary, fix } = checks.find(check => check.status === status)!
  return { status, phase, summary, fix }
}
