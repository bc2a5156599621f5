/** Goes through the phases of a Service and names the first that fails. Makes no decision of its own: see `../explain`. */
import {
  type Answers,
  type Cluster,
  controllerTrouble,
  type ExplainOptions,
  explainService,
  membersOf,
} from '../explain/index.ts'
import { checkAllocation } from './allocation.ts'
import { checkAnnouncement } from './announcement.ts'
import { checkBgp } from './bgp.ts'
import { type Check, PHASES, type Phase, type Status, worstOf } from './check.ts'
import { checkConfiguration } from './configuration.ts'
import { checkEndpoints } from './endpoints.ts'
import { announcingNodes, type Facts, resourceOf } from './facts.ts'
import { checkInstallation } from './installation.ts'
import { checkLayer2 } from './layer2.ts'
import { checkNode } from './node.ts'
import type { Probes } from './probers.ts'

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

/** What was gathered. */
export interface Gathered {
  readonly cluster: Cluster
  readonly answers: Answers
  /** Whether the cluster was asked, and not files. */
  readonly isLive: boolean
  readonly probes?: Probes
  /** The client that cannot connect, if one was given. */
  readonly client?: string
}

const CHECKS: readonly ((facts: Facts) => Check[])[] = [
  checkInstallation,
  checkConfiguration,
  checkAllocation,
  checkAnnouncement,
  checkLayer2,
  checkBgp,
  checkNode,
  checkEndpoints,
]

/** If there is no such Service, returns those with the same name in other namespaces. */
export function diagnoseService(
  gathered: Gathered,
  key: string,
  options: ExplainOptions,
): Diagnosis | { readonly namesakes: readonly string[] } {
  const { cluster, answers } = gathered
  const explanation = explainService(cluster, key, options, answers)
  if (explanation.kind === 'no such service') return { namesakes: explanation.namesakes }
  const controller = controllerTrouble(cluster)
  const facts: Facts = {
    ...gathered,
    ...{ key, explanation, members: membersOf(cluster) },
    ...(explanation.kind === 'explained' && { explained: explanation }),
    ...(controller && { controller }),
  }
  const checks = CHECKS.flatMap(check => check(facts))
  const diagnosis = diagnosisOf(`Service ${key}`, checks, cluster.unread)
  if (gathered.probes === undefined || diagnosis.verdict.status !== 'pass') return diagnosis
  return { ...diagnosis, verdict: { ...diagnosis.verdict, fix: captureOn(facts) } }
}

/** If every check passes, the problem is probably between the client and the node. */
function captureOn(facts: Facts): string {
  const [node = 'NODE'] = announcingNodes(facts)
  const { spec, status } = resourceOf(facts) ?? {}
  const [ip = 'ADDRESS'] = (status?.loadBalancer?.ingress ?? []).flatMap(({ ip }) => ip ?? [])
  const port = spec?.ports?.[0]?.port ?? 'PORT'
  return `if clients get no answer, see whether their packets arrive: on ${node}, tcpdump -n -i any host ${ip} and port ${port}`
}

export function diagnosisOf(subject: string, checks: readonly Check[], unread: readonly string[] = []): Diagnosis {
  const phases = PHASES.map(phase => ({ phase, status: worstOf(checks.filter(check => check.phase === phase)) }))
  return { subject, verdict: verdictOf(checks), phases, checks, unread }
}

function verdictOf(checks: readonly Check[]): Verdict {
  const status = worstOf(checks)
  const found = status === 'pass' || status === 'skipped' ? undefined : checks.find(check => check.status === status)
  if (found === undefined) return { status: 'pass', summary: HEALTHY }
  const { phase, summary, fix } = found
  return { status, phase, summary, ...(fix && { fix }) }
}

const HEALTHY = 'no problem was found in the cluster'
