/** Problems of frr-k8s, which has the BGP sessions of its node in that mode. */
import type { PodResource } from '../../api/index.ts'
import { whyIdle } from '../explain/index.ts'
import { bgpModeOf, podsOf, settingOf } from '../source/index.ts'
import { fail, warn } from './check.ts'
import type { ServiceSubject } from './facts.ts'
import { namespaceOf } from './installation.ts'
import { nodeOf, whyExcluded } from './placement.ts'
import { type Ailment, ailmentOf } from './pod-trouble.ts'
import { GUIDE, type Rows } from './row.ts'
import { SESSION_PROBLEMS } from './session-causes.ts'
import { advertising, sessionsOfService } from './sessions.ts'

const OWNER = 'the DaemonSet of frr-k8s'

export const FRR_K8S: Rows = [
  {
    code: 'frrK8sInOtherNamespace',
    check: 'frr-k8s',
    seen: 'frr-k8s runs beside the speakers, and `--frrk8s-namespace` names another namespace',
    unless: 'a session is reported',
    anchor: GUIDE.running,
    explains: ['sessionNotReported', 'routeNotSent', 'speakerNotReady', ...SESSION_PROBLEMS],
    service(subject) {
      const { pods = [] } = subject.cluster
      const [speaker] = podsOf('speaker', pods)
      const wanted = speaker && settingOf(speaker, 'frrk8s-namespace', 'FRRK8S_NAMESPACE')
      const actual = pods.find(isDaemon)?.metadata.namespace
      const sessions = sessionsOfService(subject)
      if (!wanted || actual === undefined || wanted === actual || sessions.length === 0) return undefined
      if (sessions.some(({ state }) => state !== 'unknown')) return undefined
      return fail(`the speakers configure frr-k8s in namespace ${wanted}, and it runs in ${actual}`, {
        fix: `set FRRK8S_NAMESPACE or --frrk8s-namespace in the speakers' DaemonSet to ${actual}`,
      })
    },
  },
  {
    code: 'frrK8sDown',
    check: 'frr-k8s',
    seen: 'a node that announces by BGP has no ready Pod of frr-k8s, and no session',
    unless: "frr-k8s runs in another namespace than MetalLB's, and reports the session",
    anchor: GUIDE.running,
    explains: ['sessionNotReported', ...SESSION_PROBLEMS],
    service(subject) {
      const { pods = [] } = subject.cluster
      const daemons = pods.filter(isDaemon)
      if (bgpModeOf(pods) !== 'frr-k8s') return undefined
      const views = advertising(subject)
      // If it runs in another namespace, it shows by its reports and its connections.
      const isAbsent = (node: string) =>
        sessionsOfService(subject).some(
          one => one.node === node && one.state === 'unknown' && one.test?.answer === 'open' && !one.cause,
        )
      const lacking = views
        .filter(({ node }) => daemons.length > 0 || isAbsent(node))
        .filter(({ sessions }) => sessions.every(({ state }) => state !== 'established'))
        .filter(({ node }) => !daemons.some(pod => nodeOf(pod) === node && whyIdle(pod) === undefined))
      const report = lacking.length === views.length ? fail : warn
      return lacking.map(({ node }) => {
        const { why, ...details } = whyNotOn(node, daemons, subject)
        return report(`frr-k8s does not work on ${node}: ${why}`, { node, ...details })
      })
    },
  },
]

/** The Pod that cleans up its statuses has the same labels, and no FRR. */
function isDaemon({ metadata, spec }: PodResource): boolean {
  const hasFrr = spec?.containers?.some(({ name }) => name === 'frr') ?? false
  return hasFrr && metadata.labels?.['app.kubernetes.io/component'] === 'frr-k8s'
}

function whyNotOn(name: string, daemons: readonly PodResource[], subject: ServiceSubject): Ailment {
  if (daemons.length === 0)
    return {
      why: 'it reports no session, and does not connect to the router, which takes connections',
      fix: `install frr-k8s, which has no Pod in ${namespaceOf(subject.cluster)}, or correct --frrk8s-namespace`,
    }
  const own = daemons.find(pod => nodeOf(pod) === name)
  if (own !== undefined) return ailmentOf(own, subject)
  const node = subject.cluster.snapshot.nodes?.find(({ metadata }) => metadata.name === name)
  const excluded = node && whyExcluded(daemons[0]!.spec!, node, OWNER)
  return excluded ?? { why: 'it has no Pod there', fix: `read the events of ${OWNER}` }
}
