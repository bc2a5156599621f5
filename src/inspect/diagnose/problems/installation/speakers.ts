import type { Reason } from '../../../../core/reason.ts'
import { counted } from '../../../../core/words.ts'
import { membersOf } from '../../../explain/index.ts'
import { type Cluster, podsOf } from '../../../source/index.ts'
import { apiServerAdvice } from '../../causes/advice.ts'
import { expectedOn, nodeOf, type Placement, placementOf, whyExcluded } from '../../causes/placement.ts'
import { ailmentOf } from '../../causes/pod-trouble.ts'
import { containerIsReady, runningOn } from '../../causes/processes.ts'
import { whyNoPod, workloadOf } from '../../causes/workloads.ts'
import {
  announcersIn,
  complaintsOn,
  decisionsOf,
  endpointNodes,
  type Gathered,
  hasLocalPolicy,
  type Known,
  namespaceOf,
  type ServiceSubject,
  speakerOn,
  stateOf,
} from '../../facts.ts'
import { type Details, fail, pass, unknown, warn } from '../../finding.ts'
import { lacksFrrDaemon } from '../../foreign/bgp.ts'
import { endsOf, quoted } from '../../foreign/error-chains.ts'
import { warningAbout } from '../../foreign/kubernetes.ts'
import { defineProblems, GUIDE } from '../../problem.ts'

export const SPEAKERS = defineProblems([
  {
    code: 'noSpeaker',
    check: 'speakers',
    seen: 'no speaker Pod exists, or none is ready',
    unless: 'a speaker runs in a Pod that is not ready',
    anchor: GUIDE.running,
    isSymptom: true,
    affects: ['installation', 'announcement'],
    cluster(gathered) {
      const { cluster } = gathered
      if (cluster.pods === undefined || runningOn(gathered).length > 0) return undefined
      const isStarted = podsOf('speaker', cluster.pods).some(({ status }) =>
        status?.containerStatuses?.some(({ name, state }) => name === 'speaker' && state?.running),
      )
      const [[node, reason] = []] = membersOf(cluster).absent
      const { cause, ...details } =
        node === undefined || reason === undefined ? whyMissing(undefined, gathered) : whyDown(node, reason, gathered)
      return fail(`no speaker ${isStarted ? 'is ready' : 'runs'}`, {
        impact: 'nothing is announced',
        cause,
        ...details,
        nodes: [...membersOf(cluster).absent.keys()],
      })
    },
  },
  {
    code: 'noSpeakerAnswers',
    check: 'speakers',
    seen: 'nothing comes back from any speaker',
    anchor: GUIDE.running,
    isSymptom: true,
    cluster(gathered) {
      if (!areAllSilent(gathered)) return undefined
      // Queries go through the API server.
      const isSlow = gathered.clues?.slowApiServerMs !== undefined
      return (isSlow ? unknown : fail)('no speaker answers', {
        impact: isSlow ? undefined : 'nothing is announced',
        cause: quoted(gathered.answers.silent[0]!.error),
        reason: 'speakerSilent',
        isTimeout: true,
        fix: listPods(gathered.cluster),
      })
    },
  },
  {
    code: 'speakerDown',
    check: 'speakers',
    seen: "a speaker's Pod or its node is not ready",
    unless: 'the speaker itself runs',
    anchor: GUIDE.running,
    isSymptom: true,
    affects: ['announcement'],
    cluster(gathered) {
      const running = runningOn(gathered)
      if (running.length === 0) return undefined
      return [...membersOf(gathered.cluster).absent]
        .filter(([node]) => !running.includes(node))
        .map(([node, reason]) =>
          warn(`the speaker on ${node} is not working`, { node, ...whyDown(node, reason, gathered) }),
        )
    },
    node(subject) {
      const reason = membersOf(subject.cluster).absent.get(subject.name)
      if (reason === undefined || stateOf(subject) !== undefined) return undefined
      return fail('its speaker is not working', { check: 'speaker', ...whyDown(subject.name, reason, subject) })
    },
  },
  {
    code: 'speakerNotReady',
    check: 'speakers',
    seen: 'a speaker runs, but its Pod is not ready',
    anchor: GUIDE.running,
    isSymptom: true,
    cluster: gathered => notReady(gathered).filter(({ node }) => !isFrrDown(node!, gathered.cluster)),
    node(subject) {
      const reason = membersOf(subject.cluster).absent.get(subject.name)
      if (reason === undefined || stateOf(subject) === undefined) return undefined
      return fail('its speaker runs, but is not ready', { check: 'speaker', ...whyDown(subject.name, reason, subject) })
    },
  },
  {
    code: 'frrDown',
    check: 'speakers',
    seen: "the container `frr` of a speaker's Pod does not run",
    anchor: GUIDE.running,
    isSymptom: true,
    affects: ['bgp-advertise'],
    cluster: gathered => notReady(gathered).filter(({ node }) => isFrrDown(node!, gathered.cluster)),
  },
  {
    code: 'speakerMissing',
    check: 'speakers',
    seen: 'a node fits the DaemonSet of the speakers, and has no Pod of it',
    anchor: GUIDE.running,
    isSymptom: true,
    affects: ['announcement'],
    cluster: gathered =>
      lacking(gathered).map(node =>
        warn(`no speaker runs on ${node}`, { impact: 'it announces nothing', node, ...whyMissing(node, gathered) }),
      ),
    node(subject) {
      if (!lacking(subject).includes(subject.name)) return undefined
      return fail('no speaker runs on it', { check: 'speaker', ...whyMissing(subject.name, subject) })
    },
  },
  {
    code: 'speakerExcluded',
    check: 'speakers',
    seen:
      'a label or taint keeps the speakers from a node that alone could announce, ' +
      'or that has an endpoint with `externalTrafficPolicy: Local`',
    anchor: GUIDE.running,
    affects: ['announcement'],
    service(subject) {
      const local = hasLocalPolicy(subject) ? endpointNodes(subject) : []
      return [...new Set([...local, ...onlyCandidates(subject)])].flatMap(node => {
        const { cause, fix } = exclusionOf(node, subject) ?? {}
        const role = local.includes(node) ? 'has an endpoint' : 'the advertisement selects'
        return cause === undefined ? [] : warn(`no speaker runs on ${node}, which ${role}`, { cause, node, fix })
      })
    },
    node(subject) {
      const { name, cluster } = subject
      if (cluster.pods === undefined || speakerOn(name, cluster) !== undefined) return undefined
      if (lacking(subject).includes(name) || membersOf(cluster).absent.has(name)) return undefined
      const { cause, fix } = exclusionOf(name, subject) ?? {
        cause: "the speakers' DaemonSet puts no Pod there",
        fix: 'look at its affinity, and at its events',
      }
      return warn('no speaker runs on it', { cause, check: 'speaker', fix })
    },
  },
  {
    code: 'speakerLacksApiServer',
    check: 'speakers',
    seen: 'a speaker whose Pod is ready does not answer or is behind, and logs failed requests to the API server',
    anchor: GUIDE.apiServer,
    affects: ['installation', 'configuration', 'membership', 'announcement', 'l2-answer'],
    isSymptom: true,
    cluster: known =>
      podsOf('speaker', known.cluster.pods).flatMap(({ spec: { nodeName: node = '' } = {} }) => {
        const said = complaintsOn(node, known)
        if (said.length === 0) return []
        return warn(`the speaker on ${node} learns of no changes from the API server`, {
          cause: endsOf(said.at(-1)!),
          node,
          evidence: said.map(line => `log: ${line}`),
          fix: apiServerAdvice(node),
        })
      }),
  },
  {
    code: 'speakerHangs',
    check: 'speakers',
    seen: "a speaker answers at none of its ports, and the others do not hear it, while its node's kubelet answers",
    anchor: GUIDE.running,
    affects: ['installation', 'announcement'],
    cluster: ({ cluster, clues, answers: { views } }) =>
      (clues?.hung ?? [])
        .filter(node => views.length > 0 && views.every(({ speaker }) => speaker.members?.includes(node) === false))
        .map(node =>
          warn(`the speaker on ${node} hangs`, {
            cause: 'it answers neither at its ports nor other speakers, and its kubelet does',
            node,
            fix: `kubectl -n ${namespaceOf(cluster)} delete pod ${speakerOn(node, cluster)?.metadata.name}`,
          }),
        ),
  },
  {
    code: 'speakerSilent',
    check: 'speakers',
    seen: 'a speaker whose Pod is ready does not answer, or refuses the user',
    anchor: GUIDE.permissions,
    isSymptom: true,
    cluster(gathered) {
      const { absent } = membersOf(gathered.cluster)
      if (areAllSilent(gathered)) return undefined
      return gathered.answers.silent
        .filter(({ node }) => !absent.has(node))
        .map(({ node, error, isUnreachable }) =>
          warn(`the speaker on ${node} cannot be queried`, {
            cause: quoted(error),
            node,
            reason: 'speakerSilent',
            isTimeout: isUnreachable,
            fix: adviceOnSilence(node, isUnreachable, gathered),
          }),
        )
    },
    node: ({ name, cluster, state }) =>
      state instanceof Error && !membersOf(cluster).absent.has(name)
        ? unknown('its speaker cannot be queried', { cause: quoted(state.message), check: 'speaker' })
        : undefined,
  },
  {
    check: 'speakers',
    cluster: gathered =>
      gathered.cluster.pods && pass(`speakers run on ${counted(runningOn(gathered).length, 'node')}`),
    node: ({ cluster }) =>
      cluster.pods === undefined
        ? unknown('the Pods of MetalLB cannot be read', { check: 'speaker' })
        : pass('its speaker runs', { check: 'speaker' }),
  },
])

function isFrrDown(node: string, cluster: Cluster): boolean {
  return containerIsReady('frr', speakerOn(node, cluster)?.status) === false
}

function notReady(gathered: Gathered) {
  const running = runningOn(gathered)
  return [...membersOf(gathered.cluster).absent]
    .filter(([node]) => running.includes(node))
    .map(([node, reason]) =>
      warn(`the speaker on ${node} runs, but is not ready`, {
        node,
        ...(withoutDaemon(node, gathered) ?? whyDown(node, reason, gathered)),
      }),
    )
}

function withoutDaemon(node: string, { cluster, clues }: Known): Details | undefined {
  const event = warningAbout(speakerOn(node, cluster)?.metadata.name ?? '', clues?.warnings)
  if (!isFrrDown(node, cluster) || !lacksFrrDaemon(event)) return undefined
  return {
    cause: 'a daemon of its container frr does not run, such as bgpd or bfdd (/livez answers 404)',
    fix: 'compare the file daemons in the ConfigMap frr-startup with the original, and read the log of the container',
    evidence: [`event: ${event!.message}`],
  }
}

function whyDown(node: string, reason: Reason, known: Known): Details {
  const pod = speakerOn(node, known.cluster)
  if (reason.code === 'podNotReady' && pod !== undefined)
    return { reason: reason.code, fix: listPods(known.cluster), ...ailmentOf(pod, known) }
  const fix = `start ${node} or repair its network: kubectl describe node ${node}`
  return { cause: `${reason.object?.kind} ${reason.object?.name} ${reason.message}`, reason: reason.code, fix }
}

/** For one node, or for all: the Pod waits for the scheduler, or was never created. */
function whyMissing(node: string | undefined, known: Known): Details {
  const { cluster } = known
  const waiting = podsOf('speaker', cluster.pods).find(
    pod => !pod.spec?.nodeName && (node ?? nodeOf(pod)) === nodeOf(pod),
  )
  const found = waiting ? ailmentOf(waiting, known) : whyNoPod('speaker', namespaceOf(cluster), known)
  return { fix: listPods(cluster), ...found }
}

function adviceOnSilence(node: string, isUnreachable: boolean | undefined, known: Known): string {
  if (complaintsOn(node, known).length > 0) return apiServerAdvice(node)
  if (isUnreachable) return `see whether ${node} is reachable, and read the log of its speaker`
  return 'docs/guide/troubleshooting.md has the RBAC for querying speakers'
}

function areAllSilent(gathered: Gathered): boolean {
  const running = runningOn(gathered)
  const isSilent = (name: string) => gathered.answers.silent.some(one => one.node === name && one.isUnreachable)
  return running.length > 0 && running.every(isSilent)
}

/** Nodes that should have a Pod of the speakers, and have none. */
function lacking(known: Known): string[] {
  const { cluster } = known
  const { absent } = membersOf(cluster)
  const placed = new Set(podsOf('speaker', cluster.pods).map(({ spec }) => spec?.nodeName))
  const expected = placed.size === 0 ? [] : expectedOn(cluster, placementIn(known))
  return expected.filter(node => !absent.has(node) && !placed.has(node))
}

function placementIn({ cluster, clues }: Known): Placement | undefined {
  const workload = workloadOf('speaker', clues)
  return typeof workload === 'object' ? workload.placement : placementOf(cluster)
}

function exclusionOf(name: string, known: Known) {
  const placement = placementIn(known)
  const node = known.cluster.snapshot.nodes?.find(({ metadata }) => metadata.name === name)
  return placement && node && !speakerOn(name, known.cluster) ? whyExcluded(placement, node) : undefined
}

/** While no node announces the Service: those that lack nothing but a speaker. */
function onlyCandidates(subject: ServiceSubject): string[] {
  const decisions = [...decisionsOf(subject, 'layer2'), ...decisionsOf(subject, 'bgp')]
  if (announcersIn(decisions).length > 0 || podsOf('speaker', subject.cluster.pods).length === 0) return []
  return decisions
    .filter(
      ({ reasons }) =>
        reasons.at(-1)?.code === 'memberMissing' &&
        !reasons.some(({ code }) => code === 'noMatchingAdvertisement' || code === 'noEndpoints'),
    )
    .map(({ node }) => node)
}

function listPods(cluster: Cluster): string {
  return `kubectl -n ${namespaceOf(cluster)} get pods -o wide, and read the logs of the speakers`
}
