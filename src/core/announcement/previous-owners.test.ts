import assert from 'node:assert/strict'
import { test } from 'node:test'
import { aClusterState, aNode, anAdvertisement, NODES, type Scenario } from '../../testing/speaker/cluster-state.ts'
import { formatReason } from '../reasons/reason.ts'
import {
  type Admitted,
  admit,
  type ClusterState,
  type NodeReport,
  PreviousOwnerPlanner,
  whyNotForwarding,
} from './index.ts'

const [A, B, C] = NODES as [string, string, string]
const preferredNodes = new Map([
  [A, 2],
  [B, 1],
])

/** The order of the election is A, B, C. */
function plannerOf(stopped: string[], scenario: Scenario = {}, more: Partial<ClusterState> = {}) {
  const members = NODES.filter(node => !stopped.includes(node))
  const state = aClusterState({ members, ads: [anAdvertisement({ preferredNodes })], ...scenario })
  const planner = new PreviousOwnerPlanner({
    ...state,
    ...more,
    absentSpeakers: new Map(stopped.map(node => [node, 0])),
  })
  const admitted = admit(state.service, state.config) as Admitted
  return {
    stoppedBefore: (node: string) => planner.stoppedBefore(node, admitted),
  }
}

const drained = (name: string) => aNode(name, { labels: { 'metallb.io/drain': '' } })
const firstIs = (change: Parameters<typeof aNode>[1]) => ({ nodes: [aNode(A, change), aNode(B), aNode(C)] })

test('clients may know the stopped nodes that come earlier in the election', () => {
  assert.deepEqual(plannerOf([A, B]).stoppedBefore(C), [A, B])
  assert.deepEqual(plannerOf([B]).stoppedBefore(C), [B])
  assert.deepEqual(plannerOf([A, C]).stoppedBefore(B), [A])
  assert.deepEqual(plannerOf([A], { nodes: [aNode(A), drained(B), drained(C)] }).stoppedBefore(B), [A])
  assert.deepEqual(plannerOf([A, B], firstIs({ ready: false })).stoppedBefore(C), [B])
})

test('a speaker that is back is still the previous owner while its first check is pending', () => {
  const report = { forwarding: 'confirmed', failingPorts: [], drainCordoned: false } as const
  const reports = new Map<string, NodeReport>([
    [A, { ...report, forwarding: 'failed' }],
    [B, report],
    [C, report],
  ])
  assert.deepEqual(plannerOf([A], { members: NODES }, { reports }).stoppedBefore(B), [A])
})

for (const [node, expected] of [
  [aNode(A), undefined],
  [undefined, 'nodeMissing Node node-a: no such node'],
  [aNode(A, { ready: false }), 'nodeNotReady Node node-a status.conditions: the node is not ready'],
  [aNode(A, { shutDown: true }), 'nodeShutDown Node node-a spec.taints: the node is tainted as shut down'],
] as const)
  test(`why a node does not forward: ${expected ?? 'it may'}`, () => {
    const reason = whyNotForwarding(A, node)
    assert.equal(reason && `${reason.code} ${formatReason(reason)}`, expected)
  })
