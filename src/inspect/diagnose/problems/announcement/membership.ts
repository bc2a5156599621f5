/** Problems between the speakers. Each decides for itself, and they agree as long as they see each other. */
import type { PodResource } from '../../../../api/index.ts'
import { groupBy } from '../../../../core/collections/group-by.ts'
import { shortList } from '../../../../core/text/words.ts'
import type { ServiceView, SpeakerView } from '../../../../speaker-api/index.ts'
import { membersOf } from '../../../explain/index.ts'
import { podsOf, settingOf } from '../../../source/index.ts'
import { adviceAgainst, LINK_ADVICE, MEMBERLIST_PORTS } from '../../causes/advice.ts'
import { differingKeys, keyRefusals, SAME_KEY } from '../../causes/memberlist-keys.ts'
import { missedBy } from '../../causes/processes.ts'
import { labelsUnder } from '../../causes/selectors.ts'
import { announcersIn, decisionsOf, layer2Nodes, type ServiceSubject, stateOf } from '../../facts.ts'
import { type Details, fail, warn } from '../../finding.ts'
import { defineProblems, GUIDE } from '../../problem.ts'

const FLAGS = {
  lbClass: '--lb-class',
  ignoreExcludeLb: '--ignore-exclude-lb',
  balanced: '--balanced-placement',
} as const

export const MEMBERSHIP = defineProblems([
  {
    code: 'memberlistKeysDiffer',
    check: 'members',
    seen: 'a speaker refuses packets of others for their key, and does not see them',
    anchor: GUIDE.layer2,
    affects: ['membership'],
    cluster: ({ answers, cluster }) => differingKeys(answers.views, cluster),
    node(subject) {
      const state = stateOf(subject)
      const unseen = state && unseenBy(state.speaker, runningOn(subject))
      const evidence = unseen ? keyRefusals(state, subject.cluster).map(refusal => refusal.evidence) : []
      if (evidence.length === 0) return undefined
      return fail(`its speaker has another memberlist key than those on ${unseen}, and cannot read their packets`, {
        evidence,
        fix: SAME_KEY,
      })
    },
  },
  {
    code: 'memberlistLabelsWrong',
    check: 'members',
    seen: 'speakers do not see each other, and their Pods lack a label of `--ml-labels`',
    anchor: GUIDE.layer2,
    affects: ['membership'],
    cluster({ cluster, answers: { views } }) {
      const [pod] = podsOf('speaker', cluster.pods)
      if (pod === undefined || !areSplit(views)) return undefined
      const { labels = {} } = pod.metadata
      const terms = (settingOf(pod, 'ml-labels', 'METALLB_ML_LABELS') ?? '')
        .split(',')
        .map(term => /^([\w./-]+)=([\w.-]*)$/.exec(term))
      const [wanted, key = ''] = terms.find(term => term !== null && labels[term[1]!] !== term[2]) ?? []
      if (wanted === undefined) return undefined
      return warn(`the speakers look for each other by the label ${wanted}, and have ${labelsUnder([key], labels)}`, {
        fix: "correct METALLB_ML_LABELS or --ml-labels in the speakers' DaemonSet",
      })
    },
  },
  {
    code: 'memberlistSetUpWrong',
    check: 'members',
    seen: 'speakers do not see each other, and differ in a setting of memberlist, or bind it to a foreign address',
    anchor: GUIDE.layer2,
    affects: ['membership'],
    cluster({ cluster, answers: { views } }) {
      if (!areSplit(views)) return undefined
      const pods = podsOf('speaker', cluster.pods)
      const cause = foreignAddress(pods) ?? differingSetting(pods) ?? otherLabel(views)
      if (cause === undefined) return undefined
      return warn('the speakers do not see each other', {
        cause,
        fix: "give all speakers the same settings for memberlist, and each its Pod's address (status.podIP)",
      })
    },
  },
  {
    code: 'memberlistUdpLost',
    check: 'members',
    seen: "a speaker's probes of another get an answer by TCP, and none by UDP",
    unless: 'its heartbeats arrive',
    anchor: GUIDE.layer2,
    affects: ['membership'],
    service(subject) {
      const { views } = subject.answers
      const view = layer2Nodes(subject).length > 0 ? views.find(one => onlyByTcp(one).length > 0) : undefined
      if (view === undefined) return undefined
      const { node } = view
      // Then the others take it for dead again and again, until it joins them by a connection of its own.
      const isUnreachable = views.some(
        other =>
          onlyByTcp(view).includes(other.node) &&
          other.failedProbes?.some(probe => probe.node === node && !probe.answersByTcp),
      )
      const others = shortList(onlyByTcp(view))
      if (isUnreachable)
        return fail(`a filter drops what other speakers send to ${node}`, {
          impact: 'two nodes announce at times',
          cause: `its speaker reaches those on ${others} by TCP, and they do not reach it`,
          fix: `let the firewall of ${node} pass ${MEMBERLIST_PORTS}`,
        })
      return warn(`the speaker on ${node} reaches those on ${others} only by TCP`, {
        impact: 'failover is slow',
        cause: 'UDP is lost',
        fix: `let ${MEMBERLIST_PORTS} pass between the nodes`,
      })
    },
  },
  {
    code: 'memberlistOff',
    check: 'members',
    seen: 'the speakers run without memberlist, and the elected node has no speaker that works',
    anchor: GUIDE.layer2,
    service(subject) {
      const { views } = subject.answers
      const [idle] = layer2Nodes(subject).filter(node => membersOf(subject.cluster).nodes?.has(node) === false)
      if (idle === undefined || views.length === 0 || views.some(({ speaker }) => speaker.members)) return undefined
      if (views.some(({ node }) => node === idle)) return undefined
      return fail(`${idle} has no working speaker, and no other node takes over`, {
        cause: 'memberlist is turned off',
        fix: `set METALLB_ML_LABELS and METALLB_ML_BIND_ADDR in the speakers' DaemonSet, or run a speaker on ${idle}`,
      })
    },
  },
  {
    code: 'flagsDiffer',
    check: 'flags',
    seen: 'speakers run with different flags that change the election',
    affects: ['membership'],
    cluster: ({ answers: { views } }) =>
      (Object.keys(FLAGS) as (keyof typeof FLAGS)[]).flatMap(option => {
        const values = groupBy(views, ({ speaker }) => String(speaker.options[option] || 'not set'))
        if (values.size < 2) return []
        const found = [...values].map(([value, group]) => `${value} on ${shortList(group.map(({ node }) => node))}`)
        return warn(`the speakers differ in ${FLAGS[option]}`, {
          cause: found.join('; '),
          fix: 'let the rollout of the DaemonSet finish, or give all speakers the same flags',
        })
      }),
  },
  {
    code: 'twoOwners',
    check: 'owners',
    seen: 'two speakers say that they announce the address by layer 2',
    anchor: GUIDE.layer2,
    isSymptom: true,
    stage: 'membership',
    service(subject) {
      const owners = announcersIn(decisionsOf(subject, 'layer2').filter(({ by }) => by === 'speaker'))
      if (owners.length < 2) return undefined
      const views = subject.answers.views.filter(({ node }) => owners.includes(node))
      const who = owners.length > 2 ? `${shortList(owners)} all` : `${owners.join(' and ')} both`
      return fail(`${who} announce the address by layer 2`, {
        evidence: views.map(
          ({ node, speaker }) => `${node} sees the speakers on ${speaker.members?.join(', ') ?? 'every node'}`,
        ),
        reason: 'membershipSplit',
        ...whySplit(views, subject),
      })
    },
  },
  {
    code: 'membersUnseen',
    check: 'members',
    seen: 'a speaker does not see another one that runs',
    anchor: GUIDE.layer2,
    isSymptom: true,
    stage: 'membership',
    affects: ['announcement'],
    cluster({ answers: { views } }) {
      const fix = openPorts(views)
      return views.flatMap(({ node, speaker }) => {
        const unseen = speaker.waiting === undefined && unseenBy(speaker, startedAmong(views))
        const effect = speaker.minority ? ', and so announces nothing (--require-majority)' : ''
        return unseen ? warn(`the speaker on ${node} does not see those on ${unseen}${effect}`, { node, fix }) : []
      })
    },
    node(subject) {
      const state = stateOf(subject)
      const unseen = state && unseenBy(state.speaker, runningOn(subject))
      if (!unseen || subject.cluster.snapshot.pools?.length === 0) return undefined
      return fail(`its speaker does not see those on ${unseen}`, { fix: adviceAgainst('memberMissing') })
    },
  },
])

function whySplit(owners: readonly ServiceView[], { probes, answers, cluster }: ServiceSubject): Details {
  const names = owners.map(({ node }) => node)
  const unplugged = (probes?.answers ?? [])
    .filter(({ node }) => names.includes(node))
    .flatMap(({ node, interfaces }) =>
      interfaces.flatMap(({ name, carrier }) => (carrier ? [] : `interface ${name} of ${node} has no carrier`)),
    )
  if (unplugged.length > 0) return { cause: unplugged.join(', and '), fix: LINK_ADVICE }
  const odd = oddNode(answers.views)
  const who =
    odd === undefined ? 'their speakers do not see each other' : `the speaker on ${odd} is cut off from the others`
  if (owners.some(({ speaker }) => unseenBy(speaker, names))) return { cause: who, fix: openPorts(answers.views) }
  return {
    cause: 'their speakers see each other, but decide differently',
    nodes: owners.filter(({ configuration }) => missedBy(configuration, cluster).length > 0).map(({ node }) => node),
    fix: 'see whether they reach the API server: one decides by an older state of the cluster',
  }
}

function onlyByTcp({ failedProbes = [] }: ServiceView): string[] {
  return failedProbes.filter(({ answersByTcp }) => answersByTcp).map(({ node }) => node)
}

/** A speaker is a member for the others only once it has started. Without any pool it does not get that far. */
function startedAmong(views: readonly ServiceView[]): string[] {
  return views.filter(({ speaker }) => speaker.state !== 'Starting').map(({ node }) => node)
}

function areSplit(views: readonly ServiceView[]): boolean {
  return views.some(({ speaker }) => unseenBy(speaker, startedAmong(views)))
}

/** The only node that is part of every pair of speakers of which one does not see the other. */
function oddNode(views: readonly ServiceView[]): string | undefined {
  const nodes = startedAmong(views)
  const pairs = views.flatMap(({ node, speaker: { members } }) =>
    nodes.filter(other => members?.includes(other) === false).map(other => [node, other]),
  )
  const common = nodes.filter(node => pairs.every(pair => pair.includes(node)))
  return common.length === 1 ? common[0] : undefined
}

function openPorts(views: readonly ServiceView[]): string {
  const odd = oddNode(views)
  if (odd === undefined) return adviceAgainst('memberMissing')
  return `let the firewall of ${odd} pass ${MEMBERLIST_PORTS}: the other speakers see each other`
}

function foreignAddress(pods: readonly PodResource[]): string | undefined {
  for (const pod of pods) {
    const given = settingOf(pod, 'ml-bindaddr', 'METALLB_ML_BIND_ADDR')
    const own = (pod.status?.podIPs ?? []).map(({ ip }) => ip)
    if (!given || own.length === 0 || own.includes(given)) continue
    return `on ${pod.spec?.nodeName} --ml-bindaddr (METALLB_ML_BIND_ADDR) is ${given}, and the others try ${own[0]}`
  }
  return undefined
}

const MEMBERLIST_SETTINGS = {
  'ml-bindport': 'METALLB_ML_BIND_PORT',
  'ml-labels': 'METALLB_ML_LABELS',
  'ml-secret-key-path': 'METALLB_ML_SECRET_KEY_PATH',
}

function differingSetting(pods: readonly PodResource[]): string | undefined {
  for (const [flag, variable] of Object.entries(MEMBERLIST_SETTINGS)) {
    const values = groupBy(pods, pod => settingOf(pod, flag, variable) || 'not set')
    const nodesOf = (group: readonly PodResource[]) => shortList(group.map(({ spec }) => spec?.nodeName ?? ''))
    const found = [...values].map(([value, group]) => `${value} on ${nodesOf(group)}`)
    if (values.size > 1) return `--${flag} (${variable}) is ${found.join('; ')}`
  }
  return undefined
}

function otherLabel(views: readonly ServiceView[]): string | undefined {
  for (const { node, refusedPackets = [] } of views) {
    const refused = refusedPackets.find(({ code }) => code === 'WRONG_LABEL')
    if (refused) return `${node} refuses packets from ${refused.from} for another Label in the memberlist configuration`
  }
  return undefined
}

function runningOn({ cluster }: Pick<ServiceSubject, 'cluster'>): string[] {
  return [...(membersOf(cluster).nodes ?? [])]
}

function unseenBy({ members }: SpeakerView, nodes: readonly string[]): string {
  return nodes.filter(node => members?.includes(node) === false).join(', ')
}
