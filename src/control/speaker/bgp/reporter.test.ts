import assert from 'node:assert/strict'
import { test } from 'node:test'
import { aBgpPeer } from '../../../testing/bgp/bgp-peer.ts'
import { FakeRecorder } from '../../../testing/kubernetes/fake-kube.ts'
import { FakeLog } from '../../../testing/system/fake-log.ts'
import { BgpReporter } from './index.ts'

const PEER = aBgpPeer()
const UP = 'Normal bgpSessionUp BGP session of node "a" established'

function subject() {
  const [log, recorder] = [new FakeLog(), new FakeRecorder()]
  return { log, recorder, reporter: new BgpReporter({ node: 'a', namespace: 'metallb-system', log, recorder }) }
}

test('of the observed states only those that begin or end a session are reported', () => {
  const { log, recorder, reporter } = subject()
  for (const state of ['connect', 'established', 'established', 'idle', 'active'])
    reporter.observed(PEER, state, `it is ${state}`)
  assert.deepEqual(
    log.lines.map(({ level, fields }) => [level, fields.msg, fields.bgpPeer, fields.reason]),
    [
      ['info', 'BGP session established', 'tor-a', undefined],
      ['warn', 'BGP session down', 'tor-a', 'it is idle'],
    ],
  )
  assert.deepEqual(recorder.events, [UP, 'Warning bgpSessionDown BGP session of node "a" is down: it is idle'])
})

test('a peer that was removed and comes back has no session that could go down', () => {
  const { recorder, reporter } = subject()
  reporter.observed(PEER, 'established', '')
  reporter.keepOnly([PEER])
  reporter.observed(PEER, 'established', '')
  reporter.keepOnly([])
  reporter.observed(PEER, 'connect', '')
  assert.deepEqual(recorder.events, [UP])
})
