/** Whether a node announces the Service, and whether the speakers and the ServiceL2Status agree on which. */
import { parseNode } from '../../api/index.ts'
import {
  type AnnouncementOptions,
  drainReason,
  type Exclusion,
  limitationOf,
  nodesNotForwarding,
  notForwarding,
  objections,
} from '../../core/announcement/index.ts'
import { excerpt } from '../../core/excerpt.ts'
import { formatReason, type Reason, type ReasonCode } from '../../core/reason.ts'
import { EXCLUDE_LABEL, type Node } from '../../core/service.ts'
import { groupBy } from '../../core/sets.ts'
import { counted } from '../../core/words.ts'
import type { ServiceView, SpeakerView } from '../../speaker-api/index.ts'
import { isHidden, membersOf, whyIdle } from '../explain/index.ts'
import { speakerOptions } from '../source/index.ts'
import { adviceAgainst, LINK_ADVICE } from './advice.ts'
import { type Finding, fail, orElse, pass, skipped, unknown, warn } from './check.ts'
import {
  announcersIn,
  type Decision,
  decisionsOf,
  noAnnouncer,
  type PhaseChecks,
  type ServiceSubject,
} from './facts.ts'

export const announcementChecks: PhaseChecks = {
  service(subject) {
    const { cluster, explained, answers } = subject
    const [layer2, bgp] = [decisionsOf(subject, 'layer2'), decisionsOf(subject, 'bgp')]
    const isAnnounced = [...layer2, ...bgp].some(({ announces }) => announces)
    if (explained?.allocation.addresses.length === 0 && !isAnnounced)
      return skipped('announced', 'there is no address to announce')
    if (isHidden(cluster, answers)) return byStatus(subject)
    return [
      checkOwners(subject, layer2) ?? (isAnnounced ? announced : notAnnounced)(subject, layer2, bgp),
      ...checkViews(answers.views),
      ...checkKubeProxy(answers.views),
      ...checkStatus(subject),
    ]
  },

  node({ name, cluster, state }) {
    const resource = cluster.snapshot.nodes?.find(({ metadata }) => metadata.name === name)
    const view = state instanceof Error ? undefined : state?.speaker
    const options = view?.options ?? speakerOptions(cluster.pods?.filter(({ spec }) => spec?.nodeName === name))
    const found = [
      ...(resource ? checkNodeObject(parseNode(resource), options, view) : []),
      ...(view ? checkOwnView(name, view, [...(membersOf(cluster).nodes ?? [])]) : []),
    ]
    return orElse(found, pass('eligible', 'it may announce Services'))
  },
}

function because(reason: ReasonCode) {
  return { reason, fix: adviceAgainst(reason) }
}

function byStatus(subject: ServiceSubject): Finding {
  const { reported = [] } = subject.explained ?? {}
  if (reported.length === 0) return noAnnouncer('announced', subject)
  return pass('announced', `its ServiceL2Status says that ${reported.join(', ')} announces it`)
}

/** Each speaker decides for itself. They agree as long as they see each other. */
function checkOwners({ answers: { views }, probes }: ServiceSubject, layer2: readonly Decision[]): Finding | undefined {
  const owners = announcersIn(layer2.filter(({ by }) => by === 'speaker'))
  if (owners.length < 2) return undefined
  const unplugged = (probes?.answers ?? [])
    .filter(({ node }) => owners.includes(node))
    .flatMap(({ node, interfaces }) =>
      interfaces.flatMap(({ name, carrier }) => (carrier ? [] : `interface ${name} of ${node} has no carrier`)),
    )
  const who = `${owners.join(' and ')} ${owners.length > 2 ? 'all' : 'both'}`
  const why = unplugged.join(', and ') || 'their speakers do not see each other'
  return fail('owners', `${who} announce the address by layer 2, because ${why}`, {
    evidence: views
      .filter(({ node }) => owners.includes(node))
      .map(({ node, speaker }) => `${node} sees the speakers on ${speaker.members?.join(', ') ?? 'every node'}`),
    reason: 'membershipSplit',
    fix: unplugged.length > 0 ? LINK_ADVICE : adviceAgainst('memberMissing'),
  })
}

function announced({ explained }: ServiceSubject, layer2: readonly Decision[], bgp: readonly Decision[]): Finding {
  const [owners, routed] = [announcersIn(layer2), announcersIn(bgp)]
  const protocols = [
    ...(owners.length > 0 ? [`by layer 2 from ${owners.join(', ')}`] : []),
    ...(routed.length > 0 ? [`by BGP from ${routed.length} of ${counted(bgp.length, 'node')}`] : []),
  ]
  const isCalculated =
    explained?.layer2.announcers.nodes.length && !layer2.some(({ announces, by }) => announces && by === 'speaker')
  const doubt = isCalculated ? ' (calculated, because its speaker did not answer)' : ''
  const refusals = routed.length > 0 ? causesIn(bgp.filter(({ announces }) => !announces)) : []
  return pass('announced', `announced ${protocols.join(', and ')}${doubt}`, {
    evidence: refusals.map(({ node, text }) => `${node} does not: ${text}`),
  })
}

/** No advertisement selects the node: the codes of layer 2 and of BGP. */
const NOT_SELECTED: readonly ReasonCode[] = ['noMatchingAdvertisement', 'notOwner']
/** Nodes have these in a healthy cluster too. The cause is on the node that was elected, or has the endpoint. */
const ORDINARY: readonly ReasonCode[] = [...NOT_SELECTED, 'noLocalEndpoints', 'electionLost']

function notAnnounced(subject: ServiceSubject, layer2: readonly Decision[], bgp: readonly Decision[]): Finding {
  const all = [causesIn(layer2), causesIn(bgp)]
  const inUse = all.filter(causes => causes.some(({ code }) => !NOT_SELECTED.includes(code)))
  const groups = [...groupBy((inUse.length > 0 ? inUse : all).flat(), ({ text }) => text)].map(([text, causes]) => ({
    text,
    code: causes[0].code,
    nodes: [...new Set(causes.map(({ node }) => node))],
  }))
  const [main] = groups.toSorted(
    (a, b) => ORDINARY.indexOf(a.code) - ORDINARY.indexOf(b.code) || b.nodes.length - a.nodes.length,
  )
  if (main === undefined) return unknown('announced', 'no node is known that could announce the Service')
  const { why, ...details } = (main.code === 'noEndpoints' ? whyNoEndpoint(subject) : undefined) ?? {
    why: main.text,
    evidence: groups.length > 1 ? groups.map(({ text, nodes }) => `${nodes.join(', ')}: ${text}`) : [],
  }
  return fail('announced', `no node announces the Service: ${why}`, { ...because(main.code), ...details })
}

/** `notOwner` only says that the node does not announce; the reason after it says why. */
function causesIn(decisions: readonly Decision[]): { node: string; code: ReasonCode; text: string }[] {
  return decisions.flatMap(({ node, reasons }) => {
    const reason = reasons.find(({ code }) => code !== 'notOwner') ?? reasons[0]
    if (reason === undefined) return []
    // The Service need not be named again.
    return { node, code: reason.code, text: reason.object?.kind === 'Service' ? reason.message : formatReason(reason) }
  })
}

/** What the Service's selector finds. Undefined if the Pods are not known, or one is ready. */
function whyNoEndpoint({ service, cluster: { backends } }: ServiceSubject) {
  const labels = Object.entries(service.spec?.selector ?? {}).map(([name, value]) => `${name}=${value}`)
  if (labels.length === 0)
    return {
      why: 'the Service has no selector, and no EndpointSlice written for it has an endpoint that is ready',
      fix: 'give the Service a selector, or write EndpointSlices with the label kubernetes.io/service-name',
    }
  if (backends === undefined || backends.some(pod => whyIdle(pod) === undefined)) return undefined
  const [first, ...others] = backends.flatMap(pod => whyIdle(pod) ?? []).map(formatReason)
  if (first === undefined)
    return {
      why: `no Pod has the labels that the Service selects: ${excerpt(labels.join(', '))}`,
      fix: 'correct spec.selector of the Service or the labels of the Pods, and see that the Pods exist in its namespace',
    }
  return {
    why:
      others.length === 0
        ? `the only Pod that the Service selects is not ready: ${first}`
        : `none of the ${backends.length} Pods that the Service selects is ready: ${first}`,
    evidence: others,
    fix: 'kubectl describe pod shows the events and the readiness probe, kubectl logs what the container says',
  }
}

/** Speakers that see fewer others than the rest, and those that decide nothing yet. */
function checkViews(views: readonly ServiceView[]): Finding[] {
  const answering = views.map(({ node }) => node)
  return views.flatMap(({ node, speaker }) => {
    if (speaker.waiting !== undefined)
      return warn('decides', `the speaker on ${node} announces nothing yet: ${speaker.waiting}`, { node })
    const unseen = unseenBy(speaker, answering)
    const fix = adviceAgainst('memberMissing')
    return unseen ? warn('members', `the speaker on ${node} does not see those on ${unseen}`, { node, fix }) : []
  })
}

function unseenBy({ members }: SpeakerView, nodes: readonly string[]): string {
  return nodes.filter(node => members?.includes(node) === false).join(', ')
}

/**
 * Without kube-proxy's rules a speaker may lose the API server, and then cannot be asked. The other speakers still know
 * its report.
 */
function checkKubeProxy(views: readonly ServiceView[]): Finding[] {
  const reasons = new Map<string, Reason>()
  for (const { speaker } of views)
    for (const node of nodesNotForwarding(new Map(Object.entries(speaker.reports ?? {}))))
      reasons.set(node, notForwarding(node))
  for (const { node, speaker } of views) if (speaker.notForwarding) reasons.set(node, speaker.notForwarding)
  return [...reasons].map(([node, { code, message }]) => warn('kube-proxy', message, { node, ...because(code) }))
}

/** The status may be a moment behind, so a contradiction is only a warning. */
function checkStatus({ explained }: ServiceSubject): Finding[] {
  if (explained === undefined) return []
  const { reported, layer2 } = explained
  const { nodes, summary } = layer2.announcers
  if (reported.length === 0 || reported.some(node => nodes.includes(node))) return []
  return [warn('status', `ServiceL2Status names ${reported.join(', ')}, but: ${summary}`)]
}

/** The messages of these reasons are upstream's, and speak of "speaker's node". */
const EXCLUSIONS: Readonly<Record<Exclusion['code'], string>> = {
  nodeLabeledExcludeBalancers: `it has the label ${EXCLUDE_LABEL}`,
  nodeNetworkUnavailable: 'its condition NetworkUnavailable is true',
}

function checkNodeObject(node: Node, options: AnnouncementOptions, view: SpeakerView | undefined): Finding[] {
  const { members, reports = {} } = view ?? {}
  const excluded = objections(node, options).map(({ code }) =>
    fail('eligible', `it announces nothing, because ${EXCLUSIONS[code]}`, because(code)),
  )
  if (drainReason(node, options) === undefined) return excluded
  const limitation =
    view && limitationOf({ members: members && new Set(members), reports: new Map(Object.entries(reports)) })
  const effect = limitation
    ? `but layer 2 ignores that, because ${limitation}`
    : 'so it answers only for addresses that no other node can take, and asks routers to prefer other nodes'
  return [...excluded, warn('eligible', `it is drained, ${effect}`, { reason: 'nodeDrained' })]
}

/** `expected`: the nodes whose speaker runs. */
function checkOwnView(name: string, view: SpeakerView, expected: readonly string[]): Finding[] {
  const { notForwarding, minority, held } = view
  const unseen = unseenBy(view, expected)
  return [
    notForwarding && fail('eligible', notForwarding.message, because(notForwarding.code)),
    minority &&
      fail(
        'eligible',
        `its speaker sees ${minority.seen} of ${minority.expected} speakers, which is not a majority`,
        because('minorityPartition'),
      ),
    held.includes(name) && warn('eligible', 'it came back a short time ago, and takes addresses later (--hold-down)'),
    unseen && fail('members', `its speaker does not see those on ${unseen}`, { fix: adviceAgainst('memberMissing') }),
  ].flatMap(finding => finding || [])
}
