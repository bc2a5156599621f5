import type { Reason } from '../../../../core/reasons/reason.ts'
import { counted } from '../../../../core/text/words.ts'
import { membersOf } from '../../../explain/index.ts'
import { type Cluster, podsOf } from '../../../source/index.ts'
import { expectedOn, nodeOf, type Placement, placementOf, whyExcluded } from '../../causes/placement.ts'
import { podTroubleOf } from '../../causes/pod-trouble.ts'
import { listPods, runningOn } from '../../causes/processes.ts'
import { whyNoPod, workloadOf } from '../../causes/workloads.ts'
import {
  announcersIn,
  type ClusterEvidence,
  decisionsOf,
  endpointNodes,
  hasLocalPolicy,
  type NodeSubject,
  namespaceOf,
  type ServiceFacts,
  type ServiceSubject,
  speakerOn,
  stateOf,
} from '../../facts.ts'
import { type Details, fail, pass, unknown, warn } from '../../finding.ts'
import { lacksFrrDaemon } from '../../foreign/frr.ts'
import { warningAbout } from '../../foreign/kubernetes.ts'
import { defineProblems } from '../../problem.ts'

export const SPEAKERS = defineProblems([
  {
    code: 'noSpeaker',
    check: 'speakers',
    seen: 'no speaker Pod exists, or none is ready',
    unless: 'a speaker runs in a Pod that is not ready',
    isSymptom: true,
    affects: ['installation', 'announcement'],
    cluster(gathered) {
      const { cluster } = gathered
      if (cluster.pods === undefined || runningOn(gathered).length > 0) return undefined
      const isStarted = podsOf('speaker', cluster.pods).some(({ status }) =>
        status?.containerStatuses?.some(({ name, state }) => name === 'speaker' && state?.running),
      )
      const [[node, reason] = []] = membersOf(cluster).absent
      return fail(`no speaker ${isStarted ? 'is ready' : 'runs'}`, {
        impact: isStarted ? undefined : 'nothing is announced',
        ...(node && reason ? whyDown(node, reason, gathered) : whyMissing(undefined, gathered)),
        nodes: [...membersOf(cluster).absent.keys()],
      })
    },
  },
  {
    code: 'speakerDown',
    check: 'speakers',
    seen: "a speaker's Pod or its node is not ready",
    unless: 'the speaker itself runs',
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
    node: subject => unreadyNode(subject, 'is not working'),
  },
  {
    code: 'speakerNotReady',
    check: 'speakers',
    seen: 'a speaker runs, but its Pod or its node is not ready',
    isSymptom: true,
    cluster: gathered => notReady(gathered).filter(({ node }) => !isFrrDown(node!, gathered.cluster)),
    node: subject => unreadyNode(subject, 'runs, but is not ready'),
  },
  {
    code: 'frrDown',
    check: 'speakers',
    seen: "the container `frr` of a speaker's Pod does not run",
    affects: ['configuration', 'bgp-advertise'],
    isSymptom: true,
    cluster: gathered => notReady(gathered).filter(({ node }) => isFrrDown(node!, gathered.cluster)),
  },
  {
    code: 'speakerMissing',
    check: 'speakers',
    seen: 'a node fits the DaemonSet of the speakers, and has no Pod of it',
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
    affects: ['announcement'],
    service(subject) {
      const local = hasLocalPolicy(subject) ? endpointNodes(subject) : []
      return [...new Set([...local, ...onlyCandidates(subject)])].flatMap(node => {
        const { cause, fix } = exclusionOf(node, subject) ?? {}
        const role = local.includes(node) ? 'has an endpoint' : 'the advertisement selects'
        const other = local.includes(node)
          ? 'set externalTrafficPolicy: Cluster'
          : 'let the advertisement select other nodes'
        const details = { cause, node, fix: fix === undefined ? other : `${fix}, or ${other}` }
        return cause === undefined ? [] : warn(`no speaker runs on ${node}, which ${role}`, details)
      })
    },
    node(subject) {
      const { name, cluster } = subject
      if (cluster.pods === undefined || speakerOn(name, cluster) !== undefined) return undefined
      if (lacking(subject).includes(name) || membersOf(cluster).absent.has(name)) return undefined
      return warn('no speaker runs on it', {
        check: 'speaker',
        cause: "the speakers' DaemonSet puts no Pod there",
        fix: 'look at its affinity, and at its events',
        ...exclusionOf(name, subject),
      })
    },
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

function unreadyNode(subject: NodeSubject, wanted: 'runs, but is not ready' | 'is not working') {
  const { absent, stale } = membersOf(subject.cluster)
  const reason = absent.get(subject.name)
  const state = stateOf(subject) || stale.has(subject.name) ? 'runs, but is not ready' : 'is not working'
  if (reason === undefined || state !== wanted) return undefined
  return fail(`its speaker ${state}`, { check: 'speaker', ...whyDown(subject.name, reason, subject) })
}

function isFrrDown(node: string, cluster: Cluster): boolean {
  return speakerOn(node, cluster)?.status?.containerStatuses?.find(({ name }) => name === 'frr')?.ready === false
}

function notReady(gathered: ServiceFacts) {
  const running = runningOn(gathered)
  const { absent, stale } = membersOf(gathered.cluster)
  return [...absent]
    .filter(([node]) => running.includes(node))
    .map(([node, reason]) => {
      const details = { node, ...(withoutDaemon(node, gathered) ?? whyDown(node, reason, gathered)) }
      // One that logs no reason may hang.
      const hasReason = stale.has(node) && gathered.clues?.logs?.[reason.object!.name]?.[0] !== undefined
      const [what, impact] =
        reason.code === 'podNotReady'
          ? ['is', hasReason ? 'it serves its last state' : undefined]
          : ['its node is', 'it may attract traffic for Pods that are gone']
      return warn(`the speaker on ${node} runs, but ${what} not ready`, { ...details, impact })
    })
}

function withoutDaemon(node: string, { cluster, clues }: ClusterEvidence): Details | undefined {
  const event = warningAbout(speakerOn(node, cluster)?.metadata.name ?? '', clues?.warnings)
  if (!isFrrDown(node, cluster) || !lacksFrrDaemon(event)) return undefined
  return {
    cause: 'a daemon of its container frr does not run, such as bgpd or bfdd (/livez answers 404)',
    fix: 'compare the file daemons in the ConfigMap frr-startup with the original, and read the log of the container',
    evidence: [`event: ${event!.message}`],
  }
}

function whyDown(node: string, reason: Reason, known: ClusterEvidence): Details {
  const pod = speakerOn(node, known.cluster)
  if (reason.code === 'podNotReady' && pod !== undefined)
    return { reason: reason.code, fix: listPods(known.cluster), ...podTroubleOf(pod, known) }
  return {
    cause: `${reason.object?.kind} ${reason.object?.name} ${reason.message}`,
    reason: reason.code,
    fix: `start ${node} or repair its network: kubectl describe node ${node}`,
  }
}

/** Why one node, or every node, has no speaker: the Pod waits for the scheduler, or was never created. */
function whyMissing(node: string | undefined, known: ClusterEvidence): Details {
  const { cluster } = known
  const waiting = podsOf('speaker', cluster.pods).find(
    pod => !pod.spec?.nodeName && (node ?? nodeOf(pod)) === nodeOf(pod),
  )
  const found = waiting ? podTroubleOf(waiting, known) : whyNoPod('speaker', namespaceOf(cluster), known)
  return { fix: listPods(cluster), ...found }
}

/** Nodes that should have a Pod of the speakers, and have none. */
function lacking(known: ClusterEvidence): string[] {
  const { cluster } = known
  const { absent } = membersOf(cluster)
  const placed = new Set(podsOf('speaker', cluster.pods).map(({ spec }) => spec?.nodeName))
  const expected = placed.size === 0 ? [] : expectedOn(cluster, placementIn(known))
  return expected.filter(node => !absent.has(node) && !placed.has(node))
}

function placementIn({ cluster, clues }: ClusterEvidence): Placement | undefined {
  const workload = workloadOf('speaker', clues)
  return typeof workload === 'object' ? workload.placement : placementOf(cluster)
}

function exclusionOf(name: string, known: ClusterEvidence): Details | undefined {
  const placement = placementIn(known)
  const node = known.cluster.snapshot.nodes?.find(({ metadata }) => metadata.name === name)
  if (placement === undefined || node === undefined || speakerOn(name, known.cluster)) return undefined
  if (node.metadata.labels?.['kubernetes.io/os'] !== 'windows') return whyExcluded(placement, node)
  return { cause: 'it runs Windows, and speakers need Linux', fix: undefined }
}

/** While no node announces the Service: the nodes that lack nothing but a speaker. */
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
