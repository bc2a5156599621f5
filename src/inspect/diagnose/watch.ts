/** `metallbctl diagnose --watch`: reports changes of a Service while a user waits for a problem to occur again. */
import {
  type EndpointSliceResource,
  type PodResource,
  parseEndpoints,
  parseService,
  type ServiceResource,
} from '../../api/index.ts'
import { groupBy } from '../../core/sets.ts'
import { counted, times } from '../../core/words.ts'
import type { Answers } from '../explain/index.ts'

/** The state of a Service at one moment: facts by subject, such as `endpoint 10.0.0.1 on n1`. */
export type Observation = ReadonlyMap<string, Fact>

interface Fact {
  readonly kind: 'address' | 'announcing' | 'endpoints' | 'sessions' | 'speakers' | 'pods'
  readonly is: string
}

/** For the summary. */
const KINDS: Readonly<Record<Fact['kind'], readonly [one: string, many: string]>> = {
  address: ['change of the address', 'changes of the address'],
  announcing: ['node that began or ceased to announce', 'nodes that began or ceased to announce'],
  endpoints: ['endpoint that came, went or changed', 'endpoints that came, went or changed'],
  sessions: ['change of a BGP session', 'changes of BGP sessions'],
  speakers: ['speaker lost or found again', 'speakers lost or found again'],
  pods: ['restart of MetalLB', 'restarts of MetalLB'],
}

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
  for (const { node, verdict, sessions } of views) {
    add(`the speaker on ${node}`, 'speakers', 'answers')
    if (verdict === undefined) continue
    add(`${node}, by layer 2,`, 'announcing', announces(verdict.layer2.announces))
    add(`${node}, by BGP,`, 'announcing', announces(verdict.bgp.announces))
    for (const { peer, state, why } of sessions)
      add(`the session of ${node} with ${peer}`, 'sessions', `is ${state}${why === undefined ? '' : `: ${why}`}`)
  }
  for (const { node, error } of silent) add(`the speaker on ${node}`, 'speakers', `does not answer: ${error}`)
  for (const { metadata, status } of pods)
    for (const { name, restartCount } of status?.containerStatuses ?? [])
      add(`${metadata.name} ${name}`, 'pods', `was ${times(restartCount, 'restarted')}`)
  return facts
}

function announces(does: boolean): string {
  return does ? 'announces it' : 'does not announce it'
}

export interface Change {
  readonly kind: Fact['kind']
  readonly text: string
}

/** Facts that are missing because a speaker does not answer are unknown, and not changes. */
export function changesBetween(before: Observation, after: Observation): Change[] {
  const changes: Change[] = []
  for (const [about, { kind, is }] of after) {
    const was = before.get(about)?.is
    const isNew = was === undefined && (kind === 'endpoints' || kind === 'pods')
    if (isNew || (was !== undefined && was !== is))
      changes.push({ kind, text: `${about} ${is}${isNew ? ' (new)' : ''}` })
  }
  for (const [about, { kind }] of before)
    if (!after.has(about) && (kind === 'endpoints' || kind === 'pods')) changes.push({ kind, text: `${about} is gone` })
  return changes
}

/** A line for each kind of change, most frequent first, with what it concerned. */
export function summaryOfChanges(changes: readonly Change[]): string[] {
  return [...groupBy(changes, ({ kind }) => kind)]
    .sort(([, a], [, b]) => b.length - a.length)
    .map(([kind, { length }]) => counted(length, ...KINDS[kind]))
}
