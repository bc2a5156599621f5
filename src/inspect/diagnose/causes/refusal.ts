/** Chooses, among the reasons of all nodes against announcing a Service, the one that is the cause. */
import { groupBy } from '../../../core/collections/group-by.ts'
import { EXCLUDE_LABEL } from '../../../core/kubernetes/service.ts'
import { formatReason, type Reason, type ReasonCode, wordingOf } from '../../../core/reasons/reason.ts'
import { announcersIn, decisionsOf, isUndecidable, type Protocol, type ServiceSubject } from '../facts.ts'
import { runningOn } from './processes.ts'

export interface Refusal {
  readonly code: ReasonCode
  readonly text: string
  readonly reason: Reason
  /** The nodes that have this reason. */
  readonly nodes: readonly string[]
  /** The reasons of the other nodes. */
  readonly others: readonly ReasonCode[]
  readonly evidence: readonly string[]
}

interface Cause {
  readonly node: string
  readonly code: ReasonCode
  readonly text: string
  readonly reason: Reason
}

export const PROTOCOLS: readonly Protocol[] = ['layer2', 'bgp']

/** No advertisement selects the node: the codes of layer 2 and of BGP. */
export const NOT_SELECTED: readonly ReasonCode[] = ['noMatchingAdvertisement', 'notOwner']

/** What keeps a Node that has it from announcing. */
export const LABELS_AND_CONDITIONS: Partial<Record<ReasonCode, string>> = {
  nodeLabeledExcludeBalancers: `the label ${EXCLUDE_LABEL}`,
  nodeNetworkUnavailable: 'the condition NetworkUnavailable',
}

/**
 * Nodes have these in a healthy cluster too. The reason of the node that came closest to announcing is first, so a node
 * that no advertisement selects counts only if none is selected. kubeadm gives the label to the control plane.
 */
const ORDINARY: readonly ReasonCode[] = [
  'nodeLabeledExcludeBalancers',
  'cannotServeSharer',
  'noLocalEndpoints',
  'electionLost',
  ...NOT_SELECTED,
]

/** With one of these a node would not announce the Service even if it were in order, so its state is not the cause. */
const DECISIVE: readonly ReasonCode[] = ['noEndpoints', ...NOT_SELECTED, 'noLocalEndpoints']

/** The main reason why no node announces the Service. Undefined if one does, or there is nothing to announce. */
export function refusalOf(subject: ServiceSubject): Refusal | undefined {
  const decisions = PROTOCOLS.flatMap(protocol => decisionsOf(subject, protocol))
  if (announcersIn(decisions).length > 0 || isUndecidable(subject)) return undefined
  if (subject.explained?.allocation.addresses.length === 0) return undefined
  const all = PROTOCOLS.map(protocol => causesIn(subject, protocol))
  const inUse = all.filter(causes => causes.some(({ code }) => !NOT_SELECTED.includes(code)))
  const groups = [...groupBy((inUse.length > 0 ? inUse : all).flat(), ({ text }) => text)].map(([text, causes]) => ({
    text,
    code: causes[0].code,
    reason: causes[0].reason,
    nodes: [...new Set(causes.map(({ node }) => node))],
  }))
  const [main] = groups.toSorted(
    (a, b) => ORDINARY.indexOf(a.code) - ORDINARY.indexOf(b.code) || b.nodes.length - a.nodes.length,
  )
  // A Service without endpoints is not announced, whatever else single nodes have against it.
  const found = groups.find(({ code }) => code === 'noEndpoints' || code === 'minorityPartition') ?? main
  if (found === undefined) return undefined
  // The calculation takes a speaker whose Pod is not ready for dead, which it need not be.
  const isGuess = found.code === 'memberMissing' && found.nodes.some(node => runningOn(subject).includes(node))
  if (isGuess && subject.answers.views.length === 0) return undefined
  return {
    ...found,
    others: groups.filter(group => group !== found).map(({ code }) => code),
    evidence: groups.length > 1 ? groups.map(({ text, nodes }) => `${nodes.join(', ')}: ${text}`) : [],
  }
}

/** One reason for each node that does not announce the Service by the protocol. */
export function causesIn(subject: ServiceSubject, protocol: Protocol): Cause[] {
  return decisionsOf(subject, protocol).flatMap(({ node, announces, reasons }) => {
    // With layer 2, `notOwner` only says that the node does not announce.
    const telling = reasons.filter(({ code }) => protocol === 'bgp' || code !== 'notOwner')
    const [reason] = [...DECISIVE.flatMap(code => telling.filter(one => one.code === code)), ...telling, ...reasons]
    return announces || reason === undefined ? [] : { node, code: reason.code, text: textOf(reason), reason }
  })
}

/** Neither the Service nor the node need be named again. */
function textOf(reason: Reason): string {
  if (Object.hasOwn(LABELS_AND_CONDITIONS, reason.code)) return `the Node has ${LABELS_AND_CONDITIONS[reason.code]}`
  if (reason.object?.kind === 'Pod') return `Pod ${reason.object.name} ${wordingOf(reason).statement}`
  if (reason.code === 'memberMissing') return `${reason.object?.name} has no live speaker`
  if (reason.object?.kind !== 'Service') return formatReason(reason)
  return reason.code === 'otherLoadBalancerClass' ? `it ${reason.message}` : wordingOf(reason).statement
}
