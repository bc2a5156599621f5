/**
 * Says which nodes announce a Service by layer 2, and how this is known: from the speaker, a ServiceL2Status, or a
 * calculation.
 */
import type { NodeExplanation } from '../../core/announcement/index.ts'
import type { Service } from '../../core/kubernetes/service.ts'
import type { Answers, Cluster } from '../source/index.ts'
import type { WithSource } from './speakers.ts'

export interface Announcers {
  readonly nodes: readonly string[]
  /** One sentence. It also names contradictions between the sources. */
  readonly summary: string
}

/** Nodes whose ServiceL2Status says that they announce the Service. */
export function reportedNodes({ l2Statuses }: Cluster, { namespace, name }: Service): string[] {
  const own = l2Statuses.filter(({ status }) => status?.serviceNamespace === namespace && status.serviceName === name)
  return own.flatMap(({ status }) => status?.node ?? []).sort()
}

/** `members` are the nodes with a running speaker, if known. */
export function announcersOf(
  rows: readonly WithSource<Pick<NodeExplanation, 'node' | 'announces'>>[],
  reported: readonly string[],
  members: ReadonlySet<string> | undefined,
  { views, silent }: Answers,
): Announcers {
  const owners = rows.filter(({ announces }) => announces)
  const nodes = owners.map(({ node }) => node)
  if (owners.some(({ by }) => by === 'speaker')) return { nodes, summary: announcedFrom(nodes) }
  const denied = new Set(rows.filter(({ by, announces }) => by === 'speaker' && !announces).map(({ node }) => node))
  const left = reported.filter(node => members?.has(node) === false)
  const credible = reported.filter(node => !denied.has(node) && !left.includes(node))
  const computed = nodes.length === 0 ? 'no node' : `node ${nodes.join(', ')}`
  if (credible.length > 0 && !nodes.some(node => credible.includes(node))) {
    const summary = `${announcedFrom(credible)}, as its ServiceL2Status says; calculated here: ${computed}`
    return { nodes: credible, summary }
  }
  if (credible.length > 0 || nodes.length === 0) return { nodes, summary: announcedFrom(nodes) }
  if (left.length > 0)
    return { nodes, summary: `${computed} takes over from ${left.join(', ')}, where no speaker is working` }
  const unheard = views.length === 0 && silent.length > 0
  const summary = `${computed} should announce it: no speaker answered, and no ServiceL2Status names another node`
  return { nodes, summary: unheard ? summary : announcedFrom(nodes) }
}

/** Whether the user may not read what decides, and no speaker says what it does. */
export function isHidden({ unread = [] }: Pick<Cluster, 'unread'>, { views }: Pick<Answers, 'views'>): boolean {
  return unread.includes('ipaddresspools') && views.length === 0
}

/** What remains to be said then. */
export function announcersByStatus(reported: readonly string[]): Announcers {
  const summary = reported.length === 0 ? 'not known' : `${announcedFrom(reported)}, as its ServiceL2Status says`
  return { nodes: reported, summary }
}

export function announcedFrom(nodes: readonly string[]): string {
  return nodes.length === 0 ? 'no node announces it' : `announced from node ${nodes.join(', ')}`
}
