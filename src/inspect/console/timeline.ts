/** What happened between two models, in sentences. */

import type { NodeRow, ServiceRow, SessionRow } from '../status/index.ts'
import type { Model } from './model.ts'

export interface Happening {
  readonly kind: 'address' | 'owner' | 'session' | 'node' | 'refusal'
  /** Whether clients may notice it as an outage. */
  readonly isBad: boolean
  /** What it is about: a Service, node or session. */
  readonly about: string
  readonly text: string
}

/** An entry of the timeline. */
export interface Entry extends Happening {
  readonly id: number
  /** In milliseconds since 1970. */
  readonly at: number
}

export function happeningsBetween(before: Model, after: Model): Happening[] {
  return [
    ...pairs(before.nodes, after.nodes).flatMap(([was, is]) => ofNode(was, is)),
    ...pairs(before.sessions, after.sessions).flatMap(([was, is]) => ofSession(was, is)),
    ...pairs(before.services, after.services).flatMap(([was, is]) => ofService(was, is)),
  ]
}

/** Rows that differ, were added or deleted. */
function pairs<R extends { readonly id: string }>(before: readonly R[], after: readonly R[]) {
  const old = new Map(before.map(row => [row.id, row]))
  const found: [was: R | undefined, is: R | undefined][] = after.map(row => [old.get(row.id), row])
  for (const { id } of after) old.delete(id)
  return [...found, ...[...old.values()].map((row): [R, undefined] => [row, undefined])]
}

function ofNode(was: NodeRow | undefined, is: NodeRow | undefined): Happening[] {
  const about = (is ?? was)!.id
  const make = (isBad: boolean, text: string): Happening => ({ kind: 'node', isBad, about, text })
  if (is === undefined) return [make(false, 'was removed from the cluster')]
  if (was === undefined) return [make(false, 'joined the cluster')]
  if (was.problem === is.problem) return []
  return [is.problem === undefined ? make(false, 'works again') : make(true, is.problem)]
}

function ofSession(was: SessionRow | undefined, is: SessionRow | undefined): Happening[] {
  if (is === undefined || was?.state === is.state) return []
  if (was === undefined && is.state !== 'up') return []
  const about = `${is.node} – ${is.router}`
  const isBad = is.state === 'down'
  const text =
    is.state === 'up' ? 'the BGP session is up' : `the BGP session is ${is.state}${is.why ? `: ${is.why}` : ''}`
  return [{ kind: 'session', isBad, about, text }]
}

function ofService(was: ServiceRow | undefined, is: ServiceRow | undefined): Happening[] {
  const about = (is ?? was)!.id
  if (is === undefined) return [{ kind: 'address', isBad: false, about, text: `was deleted${released(was!)}` }]
  return [...ofAddress(was, is), ...ofOwner(was, is), ...ofRefusal(was, is)]
}

function released({ addresses }: ServiceRow): string {
  return addresses.length === 0 ? '' : `, and released ${addresses.join(', ')}`
}

function ofAddress(was: ServiceRow | undefined, { id: about, addresses, pool }: ServiceRow): Happening[] {
  const [before, after] = [was?.addresses.join(', ') ?? '', addresses.join(', ')]
  if (before === after) return []
  const from = pool === undefined ? '' : ` from pool ${pool}`
  const text =
    after === ''
      ? `lost its address ${before}`
      : before === ''
        ? `got ${after}${from}`
        : `changed from ${before} to ${after}`
  return [{ kind: 'address', isBad: after === '', about, text }]
}

function ofOwner(was: ServiceRow | undefined, { id: about, addresses, layer2 }: ServiceRow): Happening[] {
  const [before, after] = [was?.layer2.join(', ') ?? '', layer2.join(', ')]
  if (before === after || addresses.length === 0) return []
  const what = addresses.join(', ')
  if (after === '') return [{ kind: 'owner', isBad: true, about, text: `${before} no longer answers for ${what}` }]
  const text = before === '' ? `${after} answers for ${what}` : `${what} moved from ${before} to ${after}`
  return [{ kind: 'owner', isBad: false, about, text }]
}

function ofRefusal(was: ServiceRow | undefined, { id: about, addresses, problem, isPending }: ServiceRow): Happening[] {
  if (addresses.length > 0 || problem === undefined || isPending || problem === was?.problem) return []
  return [{ kind: 'refusal', isBad: true, about, text: problem }]
}
