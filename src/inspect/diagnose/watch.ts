/** `metallbctl diagnose --watch`: reports changes of a Service while a user waits for a problem to occur again. */

import {
  type EndpointSliceResource,
  type PodResource,
  parseEndpoints,
  parseService,
  type ServiceResource,
} from '../../api/index.ts'
import { groupBy } from '../../core/collections/group-by.ts'
import { counted, shortList, times } from '../../core/text/words.ts'
import type { AddressProbe, ServiceView } from '../../speaker-api/index.ts'
import { type Answers, speakerNodes } from '../source/index.ts'
import type { Decision } from './facts.ts'
import { layer2OwnersIn } from './facts.ts'
import { protocolOf } from './path/neighbor-answers.ts'

/** The state of a Service at one moment: facts by subject, such as `endpoint 10.0.0.1 on n1`. */
export type Observation = ReadonlyMap<string, Fact>

interface Fact {
  readonly kind: keyof typeof KINDS
  readonly is: string
  /** Printed with a change, but no change by itself. */
  readonly why?: string
  /** What the summary counts, if that is not the subject. */
  readonly thing?: string
}

/** For the summary. */
const KINDS = {
  address: ['Service whose address changed', 'Services whose address changed'],
  announcing: ['node that began or ceased to announce', 'nodes that began or ceased to announce'],
  owners: ['address that several nodes announced at once', 'addresses that several nodes announced at once'],
  endpoints: ['endpoint that came, went or changed', 'endpoints that came, went or changed'],
  sessions: ['BGP session that changed', 'BGP sessions that changed'],
  speakers: ['speaker lost or found again', 'speakers lost or found again'],
  pods: ['container of MetalLB that started or ended', 'containers of MetalLB that started or ended'],
} as const

const ANSWERS = 'answers'
const IS_SILENT = 'does not answer'
const ONE_OWNER = 'is no longer announced by layer 2 from several nodes'
const DOES_NOT_ANNOUNCE = 'does not announce it'

export interface Observed {
  readonly service: ServiceResource | undefined
  readonly endpointSlices: readonly EndpointSliceResource[]
  /** Of MetalLB. */
  readonly pods: readonly PodResource[]
  readonly answers: Answers
  /** Who has answered ARP or NDP for each address. It is only asked while a speaker is silent. */
  readonly probes?: readonly AddressProbe[]
}

export function observe({ service, endpointSlices, pods, answers, probes }: Observed): Observation {
  const { views, silent } = answers
  const facts = new Map<string, Fact>()
  const add = (about: string, kind: Fact['kind'], is: string) => void facts.set(about, { kind, is })
  const addresses = service === undefined ? [] : parseService(service).ingress.map(({ text }) => text)
  add(
    'the Service',
    'address',
    service === undefined ? 'does not exist' : `has ${addresses.join(', ') || 'no address'}`,
  )
  for (const slice of endpointSlices)
    for (const { addresses, nodeName = 'an unknown node', canServe } of parseEndpoints(slice))
      add(`endpoint ${addresses[0]} on ${nodeName}`, 'endpoints', canServe ? 'is ready' : 'is not ready')
  for (const { node, speaker, verdict, sessions } of views) {
    facts.set(`the speaker on ${node}`, { kind: 'speakers', is: ANSWERS, why: verdict && announcedBy(verdict) })
    if (verdict === undefined) continue
    const unseen = [...(speakerNodes(pods) ?? [])].filter(other => speaker.members?.includes(other) === false)
    facts.set(`${node}, by layer 2,`, announcing(verdict.layer2, unseen))
    facts.set(`${node}, by BGP,`, announcing(verdict.bgp, []))
    for (const { peer, state, why } of sessions)
      add(`the session of ${node} with ${peer}`, 'sessions', `is ${state}${why === undefined ? '' : `: ${why}`}`)
  }
  const owners = ownersOf(answers, probes)
  if (owners !== undefined) facts.set('the address', owners)
  for (const { node, error } of silent)
    facts.set(`the speaker on ${node}`, { kind: 'speakers', is: IS_SILENT, why: error })
  for (const { metadata, spec, status } of pods)
    for (const { name, restartCount } of status?.containerStatuses ?? [])
      add(
        `container ${name} of Pod ${metadata.name}${spec?.nodeName ? ` on ${spec.nodeName}` : ''}`,
        'pods',
        restartCount === 0 ? 'was created' : `was ${times(restartCount, 'restarted')}`,
      )
  return facts
}

/** Undefined if that is not known: a node whose speaker is silent may still answer for the address. */
function ownersOf({ views, silent }: Answers, probes: readonly AddressProbe[] = []): Fact | undefined {
  const announcers = layer2OwnersIn(views)
  const several = (hosts: readonly string[], why?: string): Fact => ({
    kind: 'owners',
    is: `is announced by layer 2 from ${hosts.toSorted().join(' and ')} at once`,
    why,
  })
  if (announcers.length > 1) return several(announcers)
  for (const { node: requester, neighbors } of probes) {
    const answering = neighbors.flatMap(({ answers }) => answers).map(({ mac, node = `the MAC ${mac}` }) => node)
    const hosts = [...new Set([...announcers, ...answering])]
    if (hosts.length < 2) continue
    const others = hosts.filter(host => !announcers.includes(host))
    const protocol = protocolOf(neighbors[0]!.ip)
    return several(hosts, `${protocol} requests of ${requester} are answered by ${others.join(' and ')}`)
  }
  const isKnown = views.length > 0 && (silent.length === 0 || probes.some(({ neighbors }) => neighbors.length > 0))
  return isKnown ? { kind: 'owners', is: ONE_OWNER } : undefined
}

/** A speaker that answers again may announce as before, which would be no change. */
function announcedBy({ layer2, bgp }: NonNullable<ServiceView['verdict']>): string {
  const protocols = [...(layer2.announces ? ['layer 2'] : []), ...(bgp.announces ? ['BGP'] : [])]
  if (protocols.length === 0) return 'it does not announce the Service'
  return `it announces the Service by ${protocols.join(' and ')}`
}

/** `unseen`: the nodes whose speakers it does not see. A node that has died cannot give a reason of its own. */
function announcing({ node, announces, reasons }: Omit<Decision, 'by'>, unseen: readonly string[]): Fact {
  const why = [
    ...reasons.filter(({ code }) => code !== 'notOwner').map(({ message }) => message),
    ...(unseen.length > 0 ? [`it does not see the speakers on ${shortList(unseen)}`] : []),
  ].join('; ')
  return { kind: 'announcing', is: announces ? 'announces it' : DOES_NOT_ANNOUNCE, why, thing: node }
}

/** What the user is told at first. Containers, and what is as usual, are left out. */
export function firstLines(facts: Observation): string[] {
  const shown = [...facts].filter(
    ([, { kind, is }]) => kind !== 'pods' && ![ANSWERS, ONE_OWNER, DOES_NOT_ANNOUNCE].includes(is),
  )
  const lines = shown.map(([about, fact]) =>
    fact.kind === 'announcing' ? `${about} ${fact.is}` : sentenceOf(about, fact),
  )
  if (shown.some(([, { kind }]) => kind === 'announcing')) return lines
  return [...lines, knowsAnnouncers(facts) ? 'no speaker that answers announces it' : NO_SPEAKER]
}

const NO_SPEAKER = 'no speaker answers, so it is not known which nodes announce it'

/** What may change without being seen. */
export function unknownIn(facts: Observation): string[] {
  if (!knowsAnnouncers(facts)) return ['at times no speaker answered, so it is not known which nodes announced it then']
  const silent = [...facts].filter(([, { is }]) => is === IS_SILENT)
  return silent.map(([about]) => `at times ${about} did not answer, so it is not known what it announced then`)
}

function knowsAnnouncers(facts: Observation): boolean {
  return [...facts.values()].some(({ is }) => is === ANSWERS)
}

function sentenceOf(about: string, { is, why }: Fact): string {
  return `${about} ${is}${why ? `: ${why}` : ''}`
}

export interface Change {
  readonly kind: Fact['kind']
  /** The node, endpoint or session that changed. */
  readonly thing: string
  readonly text: string
}

/** Facts of other kinds are only missing while a speaker does not answer. */
export function comesAndGoes(kind: Fact['kind']): boolean {
  return kind === 'endpoints' || kind === 'pods'
}

/** Facts that are missing because a speaker does not answer are unknown, and not changes. */
export function changesBetween(before: Observation, after: Observation): Change[] {
  const changes: Change[] = []
  for (const [about, fact] of after) {
    const { kind, is, thing = about } = fact
    const was = before.get(about)?.is ?? (kind === 'owners' ? ONE_OWNER : undefined)
    const hasChanged = was === undefined ? comesAndGoes(kind) || kind === 'speakers' : was !== is
    const subject = was === undefined && kind === 'endpoints' ? `new ${about}` : about
    if (hasChanged) changes.push({ kind, thing, text: sentenceOf(subject, fact) })
  }
  for (const [about, { kind }] of before)
    if (!after.has(about) && comesAndGoes(kind)) changes.push({ kind, thing: about, text: `${about} is gone` })
  return changes
}

/** A line for each kind of change, most frequent first: how many things changed, and how often. */
export function summaryOfChanges(changes: readonly Change[]): string[] {
  return [...groupBy(changes, ({ kind }) => kind)]
    .sort(([, a], [, b]) => b.length - a.length)
    .map(([kind, own]) => {
      const { size } = new Set(own.map(({ thing }) => thing))
      const [one, many] = KINDS[kind]
      return `${counted(size, one, many)}${own.length > size ? ` (${own.length} changes)` : ''}`
    })
}
