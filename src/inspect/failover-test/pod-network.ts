/**
 * Whether each node reaches the test's Pods on the other nodes. With the policy Cluster, a node that cannot do so
 * loses the requests for its addresses. The moves do not show that, because the policy Local keeps them in one node.
 */
import { shortList } from '../../core/text/words.ts'
import { KubeError } from '../../ports/index.ts'
import type { Connection, ProbeAnswer } from '../../speaker-api/index.ts'
import type { SpeakerAnswer } from '../source/index.ts'
import type { Waiter } from './waiter.ts'

/** A speaker may not have seen the new endpoints yet, and one lost connection is no broken network. */
const ATTEMPTS = 3
const PAUSE_MS = 1000

export type Probed = SpeakerAnswer<Pick<ProbeAnswer, 'connections'>>

export type PodNetworkResult =
  { readonly status: 'pass' } | { readonly status: 'fail' | 'unknown'; readonly problem: string }

/**
 * `probe` lets the speakers of the nodes connect to the Service's endpoints, which are on `podNodes`. A node gets no
 * result if no other node has a Pod.
 */
export async function testPodNetwork(
  nodes: readonly string[],
  podNodes: readonly string[],
  probe: (nodes: readonly string[]) => Promise<Probed[]>,
  waiter: Waiter,
): Promise<Map<string, PodNetworkResult>> {
  const othersOf = (node: string) => podNodes.filter(other => other !== node)
  const tested = nodes.filter(node => othersOf(node).length > 0)
  const answers = new Map<string, Probed['state']>()
  const reachesAll = (node: string) => {
    const reached = toOtherNodes(node, answers.get(node)).filter(({ isOpen }) => isOpen)
    return reached.length === othersOf(node).length
  }
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const remaining = tested.filter(node => !reachesAll(node))
    if (remaining.length === 0) break
    if (attempt > 0) await waiter.pause(PAUSE_MS)
    for (const { node, state } of await waiter.finish(probe(remaining))) answers.set(node, state)
  }
  return new Map(tested.map(node => [node, resultOf(node, answers)]))
}

function resultOf(node: string, answers: ReadonlyMap<string, Probed['state']>): PodNetworkResult {
  const answer = answers.get(node)
  const connections = toOtherNodes(node, answer)
  if (connections.length === 0) {
    const why = answer instanceof KubeError ? answer.message : "the speaker knows none of the test's Pods"
    return { status: 'unknown', problem: `the path to the Pods of other nodes was not tested: ${why}` }
  }
  // A node that reaches no Pod is at fault by itself, and must not make those fail that miss only its Pod.
  const isCutOff = (name: string) => {
    const own = toOtherNodes(name, answers.get(name))
    return own.length > 0 && own.every(({ isOpen }) => !isOpen)
  }
  const failed = connections.filter(({ isOpen, on }) => !isOpen && (isCutOff(node) || !isCutOff(on!)))
  if (failed.length === 0) return { status: 'pass' }
  const pods = `the test's Pod on ${shortList(failed.map(({ on }) => on!).sort())} (${failed[0]!.why})`
  const problem =
    `the node does not reach ${pods}, so Services with the policy Cluster would lose requests there: ` +
    'look at its network plugin, its routes and its firewall'
  return { status: 'fail', problem }
}

function toOtherNodes(node: string, answer: Probed['state'] | undefined): Connection[] {
  if (answer === undefined || answer instanceof KubeError) return []
  return answer.connections.filter(({ to, on }) => to === 'endpoint' && on !== undefined && on !== node)
}
