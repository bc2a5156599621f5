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
    add(`the speaker on ${node}`, 'speakers', ANSWERS)
    if (verdict === undefined) continue
    const unseen = [...(speakerNodes(pods) ?? [])].filter(other => speaker.members?.includes(other) === false)
    facts.set(`${node}, by layer 2,`, announcing(verdict.layer2, unseen))
    facts.set(`${node}, by BGP,`, announcing(verdict.bgp, []))
    for (const { peer, state, why } of sessions)
      add(`the session of ${node} with ${peer}`, 'sessions', `is ${state}${why === undefined ? '' : `: ${why}`}`)
  }
  const owners = views.filter(({ verdict }) => verdict?.layer2.announces).map(({ node }) => node)
  const together = owners.length > 1 ? `from ${owners.join(' and ')} at once` : 'from at most one node'
  if (views.length > 0) add('the address', 'owners', `is announced by layer 2 ${together}`)
  for (const { node, error } of silent) add(`the speaker on ${node}`, 'speakers', `does not answer: ${error}`)
  for (const { metadata, status } of pods)
    for (const { name, restartCount } of status?.containerStatuses ?? [])
      add(`${metadata.name} ${name}`, 'pods', `was ${times(restartCount, 'restarted')}`)
  return facts
}

/** `unseen`: the nodes whose speakers it does not see. A node that has died cannot give a reason of its own. */
function announcing({ node, announces, reasons }: Omit<Decision, 'by'>, unseen: readonly string[]): Fact {
  const why = [
    ...reasons.filter(({ code }) => code !== 'notOwner').map(({ message }) => message),
    ...(unseen.length > 0 ? [`it does not see the speakers on ${shortList(unseen)}`] : []),
  ].join('; ')
  return { kind: 'announcing', is: announces ? 'announces it' : 'does not announce it', why, thing: node }
}

/** What the user is told at first. Speakers that answer and containers are left out. */
export function firstLines(facts: Observation): string[] {
  const shown = [...facts].filter(([, { kind, is }]) => kind !== 'pods' && is !== ANSWERS)
  return [...shown.map(([about, { is }]) => `${about} ${is}`), ...(knowsAnnouncers(facts) ? [] : [NO_SPEAKER])]
}

const NO_SPEAKER = 'no speaker answers, so it is not known which nodes announce it'

/** What may change without being seen. */
export function unknownIn(facts: Observation): string[] {
  if (!knowsAnnouncers(facts)) return [NO_SPEAKER]
  const silent = [...facts].filter(([, { kind, is }]) => kind === 'speakers' && is !== ANSWERS)
  return silent.map(([about]) => `${about} does not answer, so it is not known what it announces`)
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

/** Facts that are missing because a speaker does not answer are unknown, and not changes. */
export function changesBetween(before: Observation, after: Observation): Change[] {
  const changes: Change[] = []
  for (const [about, { kind, is, why, thing = about }] of after) {
    const was = before.get(about)?.is
    const isNew = was === undefined && (kind === 'endpoints' || kind === 'pods')
    if (isNew || (was !== undefined && was !== is))
      changes.push({ kind, thing, text: `${about} ${is}${isNew ? ' (new)' : ''}${why ? `: ${why}` : ''}` })
  }
  for (const [about, { kind }] of before)
    if (!after.has(about) && (kind === 'endpoints' || kind === 'pods'))
      changes.push({ kind, thing: about, text: `${about} is gone` })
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
