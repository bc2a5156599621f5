import assert from 'node:assert/strict'
import { test } from 'node:test'
import { aSituation } from '../../testing/inspect/maintenance.ts'
import { labelChange, withConnections } from './index.ts'

function situation(args = ['--keep-connections-port=7948'], announcer = 'n2') {
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'return-path-n1', namespace: 'metallb-system', labels: { component: 'return-path' } },
    spec: { nodeName: 'n1', containers: [{ name: 'return-path', args }] },
  }
  const services = [{ name: 'web', ip: '10.0.0.1', localOn: ['n1', 'n2'] }]
  return aSituation({ services, announces: { [announcer]: ['web'] }, drained: ['n1'], objects: [pod] })
}

const drain = (waits: boolean) => withConnections(labelChange('n1', true), 'n1', waits)
const THREE = new Map([['10.0.0.1', 3]])

async function progress(
  waits: boolean,
  counts: Map<string, number> | { unknown: string } | undefined,
  now = situation(),
) {
  return await drain(waits).progress(now, now, { connections: async () => counts })
}

for (const [waits, counts, outcome] of [
  [false, THREE, /^done: node n1 is drained; a reboot would break 3 connections/],
  [false, undefined, /^done: .*connections are not known/],
  [true, THREE, /^waiting: 3 connections through n1 to end$/],
  [true, undefined, /^waiting: the node agent on n1 to answer/],
  [false, { unknown: 'eBPF' }, /^done: .*cannot be counted, and a reboot may break some: eBPF$/],
  [true, { unknown: 'eBPF' }, /^unknown: .*cannot be counted/],
  [true, new Map(), /^done: .*no connection passes through it$/],
] as const)
  test(`a drain that ${waits ? 'waits' : 'does not wait'}: ${outcome.source}`, async () => {
    const { kind, message } = (await progress(waits, counts)).outcome
    assert.match(`${kind}: ${message}`, outcome)
  })

test('connections are counted once the addresses have moved', async () => {
  assert.equal((await progress(true, THREE, situation(undefined, 'n1'))).connections, undefined)
  assert.deepEqual((await progress(true, THREE)).connections, [
    { address: '10.0.0.1', services: ['default/web'], count: 3 },
  ])
})

test('without the option a drain counts nothing, and refuses to wait', async () => {
  assert.equal((await progress(false, THREE, situation([]))).outcome.message, 'node n1 is drained')
  assert.throws(() => drain(true).check(situation([])), /needs keepConnections/)
})
