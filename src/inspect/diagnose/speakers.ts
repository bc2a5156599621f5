/** Problems of the speakers' Pods. One missing speaker is only a warning, unless it explains a later failure. */
import type { PodResource } from '../../api/index.ts'
import type { Reason } from '../../core/reason.ts'
import { counted } from '../../core/words.ts'
import { membersOf } from '../explain/index.ts'
import { type Cluster, podsOf } from '../source/index.ts'
import { type Details, fail, pass, unknown, warn } from './check.ts'
import type { Clues } from './clues.ts'
import { endpointNodes, type Gathered, hasLocalPolicy, stateOf } from './facts.ts'
import { namespaceOf } from './installation.ts'
import { expectedOn, placementOf, whyExcluded } from './placement.ts'
import { aboutPod, ailmentOf, missingPod } from './pod-trouble.ts'
import { GUIDE, type Rows } from './row.ts'
import { clauseOf, endsOf, quoted } from './sentence.ts'
import { SESSION_PROBLEMS } from './sessions.ts'

export const SPEAKERS: Rows = [
  {
    code: 'noSpeaker',
    check: 'speakers',
    seen: 'no speaker Pod exists, or none is ready',
    unless: 'a speaker runs in a Pod that is not ready',
    anchor: GUIDE.running,
    explains: ['notAnnounced'],
    cluster(gathered) {
      const { cluster, clues } = gathered
      if (cluster.pods === undefined || runningOn(gathered).length > 0) return undefined
      const summary = 'no speaker runs, so nothing is announced'
      const [[node, reason] = []] = membersOf(cluster).absent
      if (node !== undefined && reason !== undefined)
        return fail(`${summary}: ${whyDown(node, reason, cluster, clues)}`, aboutSpeaker(node, reason, cluster, clues))
      const excluded = (cluster.snapshot.nodes ?? []).map(one => clues?.placement && whyExcluded(clues.placement, one))
      if (excluded[0] === undefined || excluded.includes(undefined))
        return fail(...missingPod(summary, 'speaker', clues, listPods(cluster)))
      return fail(`${summary}: ${excluded[0].why}`, { fix: excluded[0].fix })
    },
  },
  {
    code: 'noSpeakerAnswers',
    check: 'speakers',
    seen: 'nothing comes back from any speaker',
    anchor: GUIDE.running,
    cluster(gathered) {
      if (!areAllSilent(gathered)) return undefined
      const summary = `no speaker answers, so nothing is announced: ${quoted(gathered.answers.silent[0]!.error)}`
      return fail(summary, { reason: 'speakerSilent', fix: listPods(gathered.cluster) })
    },
  },
  {
    code: 'speakerDown',
    check: 'speakers',
    seen: "a speaker's Pod or its node is not ready",
    unless: 'the speaker itself runs',
    anchor: GUIDE.running,
    explains: ['notAnnounced'],
    cluster(gathered) {
      const { cluster, clues } = gathered
      const running = runningOn(gathered)
      if (running.length === 0) return undefined
      return [...membersOf(cluster).absent]
        .filter(([node]) => !running.includes(node))
        .map(([node, reason]) =>
          warn(`the speaker on ${node} is not working: ${whyDown(node, reason, cluster, clues)}`, {
            node,
            ...aboutSpeaker(node, reason, cluster, clues),
          }),
        )
    },
    node(subject) {
      const { name, cluster, clues } = subject
      const reason = membersOf(cluster).absent.get(name)
      if (reason === undefined || stateOf(subject) !== undefined) return undefined
      const details = { check: 'speaker', ...aboutSpeaker(name, reason, cluster, clues) }
      return fail(`its speaker is not working: ${whyDown(name, reason, cluster, clues)}`, details)
    },
  },
  {
    code: 'speakerNotReady',
    check: 'speakers',
    seen: 'a speaker runs, but its Pod is not ready',
    anchor: GUIDE.running,
    cluster: gathered => notReady(gathered).filter(({ node }) => !isFrrDown(node!, gathered.cluster)),
    node(subject) {
      const { name, cluster, clues } = subject
      const reason = membersOf(cluster).absent.get(name)
      if (reason === undefined || stateOf(subject) === undefined) return undefined
      const details = { check: 'speaker', ...aboutSpeaker(name, reason, cluster, clues) }
      return fail(`its speaker runs, but ${whyDown(name, reason, cluster, clues)}`, details)
    },
  },
  {
    code: 'frrDown',
    check: 'speakers',
    seen: "the container `frr` of a speaker's Pod does not run",
    anchor: GUIDE.running,
    explains: SESSION_PROBLEMS,
    cluster: gathered => notReady(gathered).filter(({ node }) => isFrrDown(node!, gathered.cluster)),
  },
  {
    code: 'speakerMissing',
    check: 'speakers',
    seen: 'a node fits the DaemonSet of the speakers, and has no Pod of it',
    anchor: GUIDE.running,
    explains: ['notAnnounced'],
    cluster: ({ cluster, clues }) =>
      lacking(cluster).map(node => {
        const statement = `no speaker runs on ${node}, so it announces nothing`
        return { ...warn(...missingPod(statement, 'speaker', clues, listPods(cluster))), node }
      }),
    node({ name, cluster, clues }) {
      if (!lacking(cluster).includes(name)) return undefined
      return { ...fail(...missingPod('no speaker runs on it', 'speaker', clues, listPods(cluster))), check: 'speaker' }
    },
  },
  {
    code: 'speakerExcluded',
    check: 'speakers',
    seen: 'a label or taint keeps the speakers from a node that has an endpoint, with `externalTrafficPolicy: Local`',
    anchor: GUIDE.running,
    explains: ['notAnnounced'],
    service(subject) {
      if (!hasLocalPolicy(subject)) return undefined
      return endpointNodes(subject).flatMap(node => {
        const excluded = exclusionOf(node, subject.cluster)
        if (excluded === undefined) return []
        return warn(`no speaker runs on ${node}, which has an endpoint: ${excluded.why}`, { node, fix: excluded.fix })
      })
    },
    node({ name, cluster, clues }) {
      if (cluster.pods === undefined || speakerOn(name, cluster) !== undefined) return undefined
      if (lacking(cluster).includes(name) || membersOf(cluster).absent.has(name)) return undefined
      const { why, fix } = exclusionOf(name, cluster, clues) ?? {
        why: "the speakers' DaemonSet puts no Pod there",
        fix: 'look at its affinity, and at its events',
      }
      return warn(`no speaker runs on it, because ${why}`, { check: 'speaker', fix })
    },
  },
  {
    code: 'speakerLacksApiServer',
    check: 'speakers',
    seen: 'a speaker whose Pod is ready does not answer, and logs that its watches fail',
    anchor: GUIDE.apiServer,
    explains: ['speakerSilent', 'noSpeakerAnswers', 'notAnnounced', 'arpUnanswered'],
    cluster: ({ cluster, clues, answers }) =>
      answers.silent.flatMap(({ node }) => {
        const said = clues?.complaints?.[speakerOn(node, cluster)?.metadata.name ?? ''] ?? []
        if (said.length === 0) return []
        return warn(`the speaker on ${node} learns of no changes from the API server: ${endsOf(said.at(-1)!)}`, {
          node,
          evidence: said.map(line => `log: ${line}`),
          fix:
            `see that ${node} reaches the Service kubernetes (kube-proxy, firewall), ` +
            'and that speakers have their Roles',
        })
      }),
  },
  {
    code: 'speakerSilent',
    check: 'speakers',
    seen: 'a speaker whose Pod is ready does not answer, or refuses the user',
    anchor: GUIDE.rights,
    cluster(gathered) {
      const { absent } = membersOf(gathered.cluster)
      if (areAllSilent(gathered)) return undefined
      return gathered.answers.silent
        .filter(({ node }) => !absent.has(node))
        .map(({ node, error, isUnreachable }) =>
          warn(`the speaker on ${node} cannot be asked: ${quoted(error)}`, {
            node,
            reason: 'speakerSilent',
            fix: isUnreachable
              ? `see whether ${node} is reachable, and read the log of its speaker`
              : 'docs/guide/troubleshooting.md has the RBAC for querying speakers',
          }),
        )
    },
    node: ({ name, cluster, state }) =>
      state instanceof Error && !membersOf(cluster).absent.has(name)
        ? unknown(`its speaker cannot be asked: ${quoted(state.message)}`, { check: 'speaker' })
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
]

/** Nodes whose speaker runs: it answers, or Kubernetes says that its container is ready. */
export function runningOn({ cluster, answers: { views } }: Gathered): string[] {
  const { absent } = membersOf(cluster)
  const isRunning = ({ spec: { nodeName = '' } = {}, status }: PodResource) =>
    !absent.has(nodeName) ||
    views.some(({ node }) => node === nodeName) ||
    (absent.get(nodeName)?.code === 'podNotReady' && containerIsReady('speaker', status) === true)
  return [...new Set(podsOf('speaker', cluster.pods).flatMap(pod => (isRunning(pod) && pod.spec?.nodeName) || []))]
}

/** Undefined if the Pod has no such container. */
function containerIsReady(container: string, status: PodResource['status']): boolean | undefined {
  return status?.containerStatuses?.find(({ name }) => name === container)?.ready
}

function isFrrDown(node: string, cluster: Cluster): boolean {
  return containerIsReady('frr', speakerOn(node, cluster)?.status) === false
}

function notReady(gathered: Gathered) {
  const { cluster, clues } = gathered
  const running = runningOn(gathered)
  return [...membersOf(cluster).absent]
    .filter(([node]) => running.includes(node))
    .map(([node, reason]) =>
      warn(`the speaker on ${node} runs, but ${whyDown(node, reason, cluster, clues)}`, {
        node,
        ...aboutSpeaker(node, reason, cluster, clues),
      }),
    )
}

function whyDown(node: string, reason: Reason, cluster: Cluster, clues: Clues | undefined): string {
  const pod = speakerOn(node, cluster)
  return reason.code === 'podNotReady' && pod !== undefined ? ailmentOf(pod, clues) : clauseOf(reason)
}

function areAllSilent(gathered: Gathered): boolean {
  const running = runningOn(gathered)
  const isSilent = (name: string) => gathered.answers.silent.some(one => one.node === name && one.isUnreachable)
  return running.length > 0 && running.every(isSilent)
}

/** Nodes that should have a Pod of the speakers, and have none. */
function lacking(cluster: Cluster): string[] {
  const { absent } = membersOf(cluster)
  const placed = new Set(podsOf('speaker', cluster.pods).map(({ spec }) => spec?.nodeName))
  return expectedOn(cluster).filter(node => !absent.has(node) && !placed.has(node))
}

function exclusionOf(name: string, cluster: Cluster, clues?: Clues) {
  const placement = placementOf(cluster) ?? clues?.placement
  const node = cluster.snapshot.nodes?.find(({ metadata }) => metadata.name === name)
  return placement && node && speakerOn(name, cluster) === undefined ? whyExcluded(placement, node) : undefined
}

function aboutSpeaker(node: string, { code }: Reason, cluster: Cluster, clues: Clues | undefined): Details {
  if (code === 'nodeNotReady')
    return { reason: code, fix: `start ${node} or repair its network: kubectl describe node ${node}` }
  return { reason: code, ...aboutPod(speakerOn(node, cluster), clues, listPods(cluster)) }
}

export function speakerOn(node: string, { pods }: Cluster): PodResource | undefined {
  return podsOf('speaker', pods).find(({ spec }) => spec?.nodeName === node)
}

function listPods(cluster: Cluster): string {
  return `kubectl -n ${namespaceOf(cluster)} get pods -o wide, and read the logs of the speakers`
}
