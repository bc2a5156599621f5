/** `metallbctl diagnose --watch`: reports changes of a Service while a user waits for a problem to occur again. */
import {
  type EndpointSliceResource,
  type PodResource,
  parseEndpoints,
  parseService,
  type ServiceResource,
} from '../../api/index.ts'
import { groupBy } from '../../core/sets.ts'
import { counted, shortList, times } from '../../core/words.ts'
import type { ServiceView } from '../../speaker-api/index.ts'
import { type Answers, speakerNodes } from '../source/index.ts'
import type { Decision } from './facts.ts'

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
const ONE_OWNER = 'is no longer announced by layer 2 from several nodes'
const DOES_NOT_ANNOUNCE = 'does not announce it'

export interface Observed {
  readonly service: ServiceResource | undefined
  readonly endpointSlices: readonly EndpointSliceResource[]
  /** Of MetalLB. */
  readonly pods: readonly PodResource[]
  readonly answers: Answers
}

export function observe({ service, endpointSlices, pods, answers: { views, silent } }: Observed): Observation {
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
  const owners = views.filter(({ verdict }) => verdict?.layer2.announces).map(({ node }) => node)
  const together = owners.length > 1 ? `is announced by layer 2 from ${owners.join(' and ')} at once` : ONE_OWNER
  if (views.length > 0) add('the address', 'owners', together)
  for (const { node, error } of silent) add(`the speaker on ${node}`, 'speakers', `does not answer: ${error}`)
  for (const { metadata, spec, status } of pods)
    for (const { name, restartCount } of status?.containerStatuses ?? [])
      add(
        `container ${name} of Pod ${metadata.name}${spec?.nodeName ? ` on ${spec.nodeName}` : ''}`,
        'pods',
        restartCount === 0 ? 'exists' : `was ${times(restartCount, 'restarted')}`,
      )
  return facts
}

/** A speaker that answers again may announce as before, which would be no change. */
function announcedBy({ layer2, bgp }: NonNullable<ServiceView['verdict']>): string {
  const protocols = [...(layer2.announces ? ['layer 2'] : []), ...(bgp.announces ? ['BGP'] : [])]
  return protocols.length === 0 ? `it ${DOES_NOT_ANNOUNCE}` : `it announces it by ${protocols.join(' and ')}`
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
  const lines = shown.map(([about, { is }]) => `${about} ${is}`)
  if (shown.some(([, { kind }]) => kind === 'announcing')) return lines
  return [...lines, knowsAnnouncers(facts) ? 'no speaker that answers announces it' : NO_SPEAKER]
}

const NO_SPEAKER = 'no speaker answers, so it is not known which nodes announce it'

/** What may change without being seen. */
export function unknownIn(facts: Observation): string[] {
  if (!knowsAnnouncers(facts)) return ['at times no speaker answered, so it is not known which nodes announced it then']
  const silent = [...facts].filter(([, { kind, is }]) => kind === 'speakers' && is !== ANSWERS)
  return silent.map(([about]) => `at times ${about} did not answer, so it is not known what it announced then`)
}

function knowsAnnouncers(facts: Observation): boolean {
  return [...facts.values()].some(({ kind }) => kind === 'owners')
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
  for (const [about, { kind, is, why, thing = about }] of after) {
    const was = before.get(about)?.is
    const isNew = was === undefined && (comesAndGoes(kind) || kind === 'speakers')
    if (isNew || (was !== undefined && was !== is))
      changes.push({ kind, thing, text: `${about} ${is}${isNew ? ' (new)' : ''}${why ? `: ${why}` : ''}` })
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
