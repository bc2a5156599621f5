import assert from 'node:assert/strict'
import { test } from 'node:test'
import { admit, type ClusterState } from '../../../../core/announcement/index.ts'
import { DRAIN_LABEL } from '../../../../core/kubernetes/service.ts'
import { aClusterState, aNode, aService } from '../../../../testing/speaker/cluster-state.ts'
import { RecentDeaths } from './recent-deaths.ts'

/** The order for the Service is node-a, node-c, node-b. The first is drained, so node-c is the owner. */
function stateWith(...members: string[]): ClusterState {
  const nodes = [aNode('node-a', { labels: { [DRAIN_LABEL]: '' } }), aNode('node-b'), aNode('node-c')]
  const report = { forwarding: 'confirmed', failingPorts: [], drainCordoned: false } as const
  return {
    ...aClusterState({ nodes, members }),
    reports: new Map(members.map(node => [node, report])),
    absentSpeakers: new Map(),
  }
}

function hasOwnerDied(state: ClusterState): boolean {
  const admitted = admit(aService(), state.config)
  assert.ok('pool' in admitted)
  const deaths = new RecentDeaths()
  deaths.follow(stateWith('node-a', 'node-b', 'node-c'), 0)
  deaths.follow(state, 1000)
  return deaths.includeOwnerOf(admitted, state)
}

test('the owner before a death is elected by the rules of that time, although the dead node has no report', () => {
  assert.equal(hasOwnerDied(stateWith('node-a', 'node-b')), true)
  assert.equal(hasOwnerDied(stateWith('node-b', 'node-c')), false)
})

test('without a death, no further election is held', () => {
  const hash = () => assert.fail('an election was held')
  assert.equal(hasOwnerDied({ ...stateWith('node-a', 'node-b', 'node-c'), hash }), false)
})
