import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type Admitted, admit, type ClusterState } from '../../../core/announcement/index.ts'
import { aClusterState, anEndpoint, aService } from '../../../testing/speaker/cluster-state.ts'
import { SessionReliance } from './session-reliance.ts'

const PORT = 31000
const READY = anEndpoint('node-a')
const TERMINATING = { ...anEndpoint('node-b'), terminating: true }

function duringRollingUpdate({ node = 'node-a', localTrafficPolicy = true, advertisedPool = 'p' }) {
  const service = aService({ localTrafficPolicy, healthCheckNodePort: PORT })
  const cluster = aClusterState({ service, endpoints: [READY, TERMINATING] })
  const bgp = { advertisements: [{ pools: new Set([advertisedPool]) }] }
  const state = { ...cluster, config: { ...cluster.config, bgp } } as unknown as ClusterState
  const reliance = new SessionReliance(node)
  reliance.note(admit(service, state.config) as Admitted, state)
  reliance.update(state)
  return { reliance, state }
}

for (const [name, given] of Object.entries({
  'a node without an endpoint': { node: 'node-c' },
  'a Service with policy Cluster': { localTrafficPolicy: false },
  'a pool without a BGPAdvertisement': { advertisedPool: 'other' },
}))
  test(`a rolling update needs no published sessions for ${name}`, () => {
    assert.equal(duringRollingUpdate(given).reliance.exists, false)
  })

for (const [name, change] of Object.entries({
  'the terminating Pod is gone': { endpointsOf: () => [READY] },
  'the Service is deleted, although its endpoints remain': { holdersOf: () => [] },
}))
  test(`a rolling update needs published sessions until ${name}`, () => {
    const { reliance, state } = duringRollingUpdate({})
    assert.equal(reliance.exists, true)
    reliance.update({ ...state, ...change })
    assert.equal(reliance.exists, false)
  })

test('a new endpoint on another node needs published sessions while kube-proxy has not confirmed it', () => {
  const { reliance, state } = duringRollingUpdate({})
  const report = { forwarding: 'confirmed', failingPorts: [PORT], drainCordoned: false } as const
  reliance.update({
    ...state,
    endpointsOf: () => [READY, anEndpoint('node-b')],
    reports: new Map([['node-b', report]]),
  })
  assert.equal(reliance.exists, true)
})
