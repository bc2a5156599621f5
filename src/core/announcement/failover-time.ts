/**
 * When the clients of a layer 2 address leave a node that has fallen silent. Nobody can tell a crash from a pause or a
 * link flap, and a move takes the clients away from what only that node knows: its connections, UDP flows and session
 * affinities. So clients leave as soon as the silence is noticed only if they lose nothing by it. Otherwise no other
 * node answers for the address until a pause is ruled out.
 */
import { memoized } from '../collections/memoized.ts'
import type { Service, ServicePort } from '../kubernetes/service.ts'
import { type Reason, worded } from '../reasons/reason.ts'
import type { ClusterState } from './cluster-state.ts'
import type { NodeReport } from './node-report.ts'

/** A node that has been silent for this long is not pausing. Upstream gives a node up after about 5 s. */
export const MAX_PAUSE_MS = 4000

const DNS_PORT = 53

export interface Move {
  /** All Services on the address. */
  readonly services: readonly Service[]
  /** The node that has the clients, and each node that may take them. An address can return, so all must keep. */
  readonly nodes: readonly string[]
  readonly reportOf: (node: string) => Pick<NodeReport, 'keepsConnections'> | undefined
}

export type WaitReason = Reason<'sessionAffinity' | 'portNotKept' | 'connectionsNotKept'>

/** Why clients stay until a pause is ruled out. Undefined if they leave as soon as the silence is noticed. */
export function whyWaitOutPause({ services, nodes, reportOf }: Move): WaitReason | undefined {
  if (services.some(({ hasAffinity }) => hasAffinity))
    return { code: 'sessionAffinity', message: 'a move would end the session affinity of its clients' }
  const port = services.flatMap(({ ports }) => ports).find(losesFlows)
  if (port !== undefined)
    return { code: 'portNotKept', message: `a move would send the flows of ${port.protocol} to other Pods` }
  const node = nodes.find(name => !reportOf(name)?.keepsConnections)
  if (node === undefined) return undefined
  return { code: 'connectionsNotKept', message: `no node agent keeps connections on node ${node}` }
}

/** The node agent keeps only TCP. A DNS query is a single exchange, which any Pod can answer. */
function losesFlows({ protocol, port }: ServicePort): boolean {
  return protocol !== 'TCP' && !(protocol === 'UDP' && port === DNS_PORT)
}

/** Why the winner of the election does not announce yet. */
export function waitsFor(silentNode: string, { message }: WaitReason): Reason {
  return {
    code: 'ownerMayBePausing',
    ...worded({
      statement: `node ${silentNode} keeps the address until it has been silent for ${MAX_PAUSE_MS / 1000} s`,
      cause: message,
    }),
    object: { kind: 'Node', name: silentNode },
  }
}

/** The state as it would be if the silent nodes were still members. Its elections show which node has the clients. */
export const withSilentNodes = memoized((state: ClusterState): ClusterState => {
  const members = new Set(state.members)
  const reports = new Map(state.reports)
  const interfaces = new Map(state.interfaces)
  const held = new Set(state.held)
  for (const [node, last] of state.silentNodes ?? []) {
    members.add(node)
    if (last.report !== undefined) reports.set(node, last.report)
    if (last.interfaces !== undefined) interfaces.set(node, last.interfaces)
    if (last.wasHeld) held.add(node)
  }
  return { ...state, members, reports, interfaces, held, silentNodes: undefined }
})
