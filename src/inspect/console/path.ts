/**
 * The path from clients to a Service, from its pool to its endpoints, with the checks of `diagnose` at the link that
 * they are about.
 */
import {
  type Check,
  culpritOf,
  type Diagnosis,
  diagnoseService,
  type ServiceFacts,
  type Status,
  worstOf,
} from '../diagnose/index.ts'
import { type ExplainOptions, explainService } from '../explain/index.ts'
import { decisionsIn, type NodeDecision, namesOnPath } from './path-names.ts'

export const LINKS = ['pool', 'advertisement', 'node', 'router', 'endpoints'] as const

export interface PathStep {
  readonly link: (typeof LINKS)[number]
  /** The worst of its checks; `skipped` without any; `unreached` behind the link that is broken. */
  readonly status: Status | 'unreached'
  /** What stands there: names and addresses. */
  readonly names: readonly string[]
  readonly checks: readonly Check[]
}

export interface ServicePath {
  readonly service: string
  readonly verdict: Diagnosis['verdict']
  readonly links: readonly PathStep[]
  /** The hops of the test packets, if the nodes have sent some. */
  readonly route?: Diagnosis['path']
  /** The decision of every node. */
  readonly decisions: readonly NodeDecision[]
  /** Those for which an advertisement selects the Service. */
  readonly protocols: readonly NodeDecision['protocol'][]
}

const PLACES: Readonly<Record<Check['phase'], PathStep['link']>> = {
  installation: 'pool',
  configuration: 'pool',
  allocation: 'pool',
  announcement: 'node',
  'l2-answer': 'router',
  'bgp-advertise': 'router',
  node: 'node',
  endpoints: 'endpoints',
}

/** Undefined if there is no such Service. */
export function pathOf(gathered: ServiceFacts, key: string, options: ExplainOptions): ServicePath | undefined {
  const { cluster, answers } = gathered
  const diagnosis = diagnoseService(gathered, key, options)
  if ('namesakes' in diagnosis) return undefined
  const explanation = explainService(cluster, key, options, answers)
  const { checks, verdict } = diagnosis
  const decisions = decisionsIn(explanation, cluster, answers.views)
  const names = namesOnPath(cluster, key, explanation, decisions)
  const broken = LINKS.findIndex(link => checks.some(check => check.status === 'fail' && placeOf(check) === link))
  const links = LINKS.map((link, index): PathStep => {
    const own = checks.filter(check => placeOf(check) === link)
    const status = broken >= 0 && index > broken ? 'unreached' : statusOf(link, own, names[link])
    const isUntested = gathered.probes !== undefined && status === 'pass' && own.some(check => check.isUntested)
    return { link, status: isUntested ? 'skipped' : status, names: names[link], checks: own }
  })
  return {
    service: key,
    verdict,
    links,
    route: diagnosis.path,
    decisions,
    protocols: names.protocols,
  }
}

function placeOf({ phase, check, reason = '' }: Check): PathStep['link'] {
  if (phase === 'installation') return check === 'speakers' ? 'node' : 'pool'
  return phase === 'announcement' ? culpritOf(reason) : PLACES[phase]
}

function statusOf(link: PathStep['link'], checks: readonly Check[], names: readonly string[]): Status {
  // This link shows the nodes that announce, so a warning about another node is only listed among the findings.
  const isAboutOtherNode = ({ status, node }: Check) =>
    link === 'node' && status === 'warn' && node !== undefined && names.length > 0 && !names.includes(node)
  const worst = worstOf(checks.filter(check => !isAboutOtherNode(check)))
  // The speakers may be healthy, but without a node that announces the Service this link carries nothing.
  if (link === 'node' && worst === 'pass' && names.length === 0) return 'skipped'
  // An advertisement that selects the Service works. It has no check of its own.
  return worst === 'skipped' && names.length > 0 && link === 'advertisement' ? 'pass' : worst
}
