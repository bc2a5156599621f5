/** Problems of the configuration: it is not valid, or a process does not use the newest one. */
import { groupBy } from '../../../../core/collections/group-by.ts'
import { formatProblem } from '../../../../core/config/index.ts'
import { shortList } from '../../../../core/text/words.ts'
import type { ConfigRefusal, ConfigStatus } from '../../../../speaker-api/index.ts'
import { lintCluster, staleProcesses, unqueriedStates } from '../../../explain/index.ts'
import { bgpModeOf, type Cluster, misplacedReasons, parsedConfig } from '../../../source/index.ts'
import { adviceOnSecrets, CATCH_UP } from '../../causes/advice.ts'
import { shortReason } from '../../causes/daemon-errors.ts'
import { namesOf } from '../../causes/frr-faults.ts'
import { CONFIGURATION_KINDS, missedBy } from '../../causes/processes.ts'
import { sessionsOfService } from '../../causes/sessions.ts'
import {
  type ClusterEvidence,
  type ConfigSubject,
  remedyOf,
  type ServiceSubject,
  stateOf,
  unreadAmong,
  warningsOf,
} from '../../facts.ts'
import { fail, pass, quoted, unknown, warn } from '../../finding.ts'
import { remedyFor } from '../../foreign/complaints.ts'
import { isForbidden } from '../../foreign/error-chains.ts'
import { isAboutSecret } from '../../foreign/frr.ts'
import { defineProblems, GUIDE } from '../../problem.ts'

export const VALIDATE = 'metallbctl validate --live shows what is wrong, and where'
const CORRECT = 'correct the objects that it names'

const FIELDS_THAT_MUST_AGREE = 'asn and id in spec.bgp.routers, and the settings of each neighbor that both have'

export const CONFIGURATION = defineProblems([
  {
    code: 'configurationInvalid',
    check: 'valid',
    seen: 'the objects in the cluster break a rule',
    affects: ['configuration', 'allocation', 'advertisement', 'announcement', 'bgp-advertise'],
    sparesTraffic: true,
    service({ explanation, cluster, answers: { views } }) {
      if (explanation.kind !== 'invalid configuration') return undefined
      const { kind, name, path, message, cause = message, hint } = explanation.problems[0]!
      const what = `${path ? `${path} of ` : ''}${kind} ${name}`
      const hasNone = views.some(({ configuration }) => configuration.refused && configuration.since === undefined)
      const effect = hasNone
        ? 'restarted speakers have no configuration'
        : 'the last valid configuration stays in force'
      // An object that the error names may exist in another namespace.
      return fail(`${what} is not valid`, {
        impact: effect,
        cause: quoted(cause),
        evidence: explanation.problems.map(formatProblem),
        fix: [hint ?? `correct ${what}`, misplacedReasons(cluster)[0]?.message, VALIDATE].filter(Boolean).join('; '),
      })
    },
    config({ cluster }) {
      const parsed = parsedConfig(cluster.snapshot)
      return 'problems' in parsed
        ? parsed.problems.map(error => fail(formatProblem(error), { fix: error.hint }))
        : undefined
    },
  },
  {
    code: 'objectsInOtherNamespace',
    check: 'namespace',
    seen: "pools, advertisements or peers are in another namespace than MetalLB's",
    affects: ['pool', 'advertisement'],
    service: subject => warningsOf(subject, 'otherNamespace'),
  },
  {
    code: 'probableMistake',
    check: 'probably-meant',
    seen: 'a setting is valid, but `metallbctl validate` warns of it',
    config: ({ cluster }) =>
      lintCluster(cluster).map(problem =>
        warn(formatProblem(problem), { fix: problem.hint, setting: `${problem.kind} ${problem.name} ${problem.path}` }),
      ),
  },
  {
    code: 'configurationRefused',
    check: 'in-force',
    seen: 'a process says that it refuses the newest configuration',
    unless: 'frr-k8s reports a failed reload, no FRRConfiguration has `spec.raw`, and the routes are sent',
    isSymptom: true,
    affects: ['configuration', 'allocation', 'advertisement', 'announcement', 'bgp-advertise'],
    sparesTraffic: true,
    service(subject) {
      const { stale } = subject.explanation
      const speakers = subject.answers.views.flatMap(({ node, configuration: { refused, refusal } }) =>
        refused ? { process: `speaker-${node}`, refused, refusal } : [],
      )
      // Processes with the same complaint are one check.
      return [...groupBy([...speakers, ...stale], ({ refused }) => refused)].map(([refused, group]) => {
        const processes = group.map(({ process }) => process)
        const evidence = [`${shortList(processes)}: ${refused}`]
        const refusal = speakers.find(speaker => speaker.refused === refused && speaker.refusal)?.refusal
        const cause = causeOf(refused, refusal)
        if (refusal?.code === 'reloadFailed' && mayBeOver(subject))
          return unknown('frr-k8s reports an error of its last reload, which may be over', {
            cause,
            evidence,
            fix:
              'no FRRConfiguration has spec.raw now, so repeat this in a minute; ' +
              'if it lasts, read the log of the container reloader of frr-k8s',
          })
        return fail(`the newest configuration is refused by ${namesOfProcesses(processes)}`, {
          cause,
          evidence,
          fix: refusal
            ? (adviceOnSecret(refusal, subject) ?? adviceOnRefusal(refusal, subject))
            : (remedyFor(refused) ?? CORRECT),
        })
      })
    },
    node(subject) {
      const { refused, refusal } = stateOf(subject)?.configuration ?? {}
      if (refused === undefined) return undefined
      return fail('it refuses the newest configuration', {
        cause: causeOf(refused, refusal),
        fix: 'metallbctl diagnose config',
      })
    },
    config: subject => [
      ...answered(subject).flatMap(({ node, status: { since, refused, refusal, differs } }) => {
        if (refused === undefined) return []
        return fail(`speaker-${node} refuses the newest configuration`, {
          cause: causeOf(refused, refusal),
          evidence: [`in force is ${since === undefined ? 'none' : `that of ${since}`}`, ...differs],
          fix: CORRECT,
        })
      }),
      ...staleProcesses(subject.cluster, subject.speakers).map(({ process, refused }) =>
        fail(`${process} refuses the newest configuration`, { cause: refused, fix: CORRECT }),
      ),
    ],
  },
  {
    code: 'configurationBehind',
    check: 'in-force',
    seen: 'the objects that a speaker runs with are not those in the cluster',
    unless: 'it refuses the newest ones',
    anchor: GUIDE.apiServer,
    affects: ['configuration', 'advertisement', 'membership', 'announcement'],
    service: ({ cluster, answers: { views } }) =>
      views.flatMap(({ node, configuration }) =>
        behind(`the speaker on ${node} does not use the newest configuration yet`, configuration, cluster, node),
      ),
    node(subject) {
      const status = stateOf(subject)?.configuration
      return status && behind('it does not use the newest configuration yet', status, subject.cluster)
    },
    config: subject =>
      answered(subject).flatMap(({ node, status }) =>
        status.since === undefined && status.refused === undefined
          ? warn(`speaker-${node} has no configuration yet`)
          : behind(`speaker-${node} does not use the newest one yet`, status, subject.cluster),
      ),
  },
  {
    check: 'in-force',
    node: subject => (stateOf(subject)?.configuration.since ? pass('it uses the newest configuration') : undefined),
  },
  {
    check: 'processes',
    config: subject =>
      [
        ...subject.speakers.flatMap(({ node, status }) => {
          if (status instanceof Error)
            return unknown(`speaker-${node} cannot be queried`, { cause: status.message, ...remedyOf(status) })
          const { since, refused } = status
          if (since === undefined || refused !== undefined || missedBy(status, subject.cluster).length > 0) return []
          return pass(`speaker-${node} uses the newest one, since ${since}`)
        }),
        ...unqueriedStates(subject.cluster, subject.speakers).flatMap(({ metadata: { name }, status }) => {
          if (status?.result === 'Valid') return pass(`${name} has a valid one, as its ConfigurationState says`)
          return status?.errorSummary ? [] : unknown(`${name} has not reported a configuration yet`)
        }),
      ].map(found => ({ ...found, check: 'in-force' })),
  },
  {
    check: 'configuration',
    after: ['valid', 'in-force'],
    service: ({ cluster }) =>
      unreadAmong(cluster, CONFIGURATION_KINDS).length > 0
        ? unknown('you may not read the configuration')
        : pass('the newest configuration is valid'),
    config({ cluster }) {
      const unread = unreadAmong(cluster, [...CONFIGURATION_KINDS, 'configurationstates'])
      return unread.length > 0 ? unknown(`you may not read ${unread.join(', ')}`) : undefined
    },
  },
])

/** ConfigurationStates and the bundles of release 0.1.0 have only the text, with a line for each error. */
function causeOf(refused: string, refusal: ConfigRefusal | undefined): string {
  return shortReason(refusal ?? { message: refused.split('\n', 1)[0]! })
}

function namesOfProcesses(processes: readonly string[]): string {
  const speakers = processes.filter(name => name.startsWith('speaker-'))
  if (speakers.length < 2) return processes.join(' and ')
  return [...processes.filter(name => !speakers.includes(name)), `${speakers.length} speakers`].join(' and ')
}

/** FRR refuses only lines that users have written, and frr-k8s reports that for a while after they are gone. */
function mayBeOver(subject: ServiceSubject): boolean {
  const hasRawLines = subject.clues?.frrAdditions?.some(({ isRaw }) => isRaw) ?? true
  const areRoutesSent = sessionsOfService(subject).every(
    ({ state, notSent, withheld = [] }) => state === 'established' && notSent.length + withheld.length === 0,
  )
  return !hasRawLines && areRoutesSent
}

/** FRR may refuse what users add to its configuration, although MetalLB's own objects are valid. */
function adviceOnRefusal(
  { code, cause = '' }: ConfigRefusal,
  { cluster, clues: { frrAdditions } = {} }: ClusterEvidence,
): string {
  if (code === 'invalid') return VALIDATE
  if (isForbidden(cause)) return remedyFor(cause) ?? VALIDATE
  const mode = bgpModeOf(cluster.pods)
  if (mode === 'frr')
    return (
      `${VALIDATE}; if it finds nothing, ` +
      'look at the ConfigMap bgpextras and the log of the container reloader, or restart the Pod'
    )
  if (mode !== 'frr-k8s' || frrAdditions?.length === 0) return VALIDATE
  const raw = namesOf(frrAdditions?.filter(({ isRaw }) => isRaw))
  if (raw !== undefined && code === 'reloadFailed') return `correct that line in spec.raw of ${raw}`
  const names = namesOf(frrAdditions)
  return names === undefined
    ? `${VALIDATE}; FRRConfigurations of your own must agree with MetalLB's: kubectl get frrconfigurations -A`
    : `let ${names} agree with the BGPPeers, as frr-k8s merges them: ${FIELDS_THAT_MUST_AGREE}`
}

/** Only the daemons read Secrets, so `validate` would find nothing. */
function adviceOnSecret(
  { code, message, object, field }: ConfigRefusal,
  { cluster }: ClusterEvidence,
): string | undefined {
  const { peers = [] } = cluster.snapshot
  if (code === 'invalid' ? field !== 'spec.passwordSecret' : !isAboutSecret(message)) return undefined
  const named = peers.filter(({ metadata }) => object === undefined || metadata.name === object.name)
  const names = new Set(named.flatMap(({ spec }) => spec?.passwordSecret?.name || []))
  return names.size === 0 ? undefined : adviceOnSecrets([...names])
}

function behind(summary: string, status: ConfigStatus, cluster: Cluster, node?: string) {
  const evidence = missedBy(status, cluster)
  if (evidence.length === 0 || status.refused !== undefined) return []
  return [warn(summary, { ...(node && { node }), evidence, isTimeout: true, fix: CATCH_UP })]
}

function answered({ speakers }: ConfigSubject): { node: string; status: ConfigStatus }[] {
  return speakers.flatMap(({ node, status }) => (status instanceof Error ? [] : { node, status }))
}
