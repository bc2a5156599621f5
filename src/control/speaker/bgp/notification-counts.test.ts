import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseAddress } from '../../../core/ip/index.ts'
import { aBgpPeer } from '../../../testing/bgp/bgp-peer.ts'
import { BgpSetup, OURS } from '../../../testing/bgp/bgp-setup.ts'
import { anInterface } from '../../../testing/speaker/fake-speaker.ts'
import { FakeMetrics } from '../../../testing/system/fake-metrics.ts'
import { NotificationCounts } from './notification-counts.ts'

const peer = { peer: '192.0.2.1:179' }
const notification = (code: number, subcode: number) =>
  ({ kind: 'notification', code, subcode, data: new Uint8Array() }) as const
const countsIn = (metrics: FakeMetrics) =>
  [...metrics.series]
    .filter(([key]) => key.startsWith('metallb_bgp_notifications_total'))
    .map(([key, count]) => {
      const label = (name: string) => key.match(`${name}="(.*?)"`)![1]
      return `${label('direction')} ${label('[{,]code')}/${label('subcode')} ${count}`
    })
const lastIn = (metrics: FakeMetrics) => metrics.series.get('metallb_bgp_session_last_error_code{peer="192.0.2.1:179"}')

test('NOTIFICATIONs are counted by code, and the last code is a metric', () => {
  const metrics = new FakeMetrics()
  const counts = new NotificationCounts(metrics, peer)
  counts.count('sent', notification(6, 2))
  counts.count('received', notification(6, 2))
  counts.count('received', notification(6, 2))
  counts.count('received', notification(4, 0))
  assert.deepEqual(countsIn(metrics), ['sent 6/2 1', 'received 6/2 2', 'received 4/0 1'])
  assert.equal(lastIn(metrics), 0x0400)
  counts.remove()
  assert.deepEqual([...metrics.series.keys()], [])
})

test('a peer that invents codes cannot create unlimited metrics', () => {
  const metrics = new FakeMetrics()
  const counts = new NotificationCounts(metrics, peer)
  for (let code = 0; code < 100; code++) counts.count('received', notification(code, 7))
  assert.equal(countsIn(metrics).length, 33)
  assert.equal(countsIn(metrics).at(-1), 'received other/other 68')
  counts.remove()
  assert.deepEqual([...metrics.series.keys()], [])
})

test('a session has metrics for its messages and uptime, and they end with it', async () => {
  const setup = new BgpSetup()
  const router = await setup.router()
  setup.clock.advance(5000)
  const bornAt = setup.clock.now()
  setup.setPeers(aBgpPeer())
  setup.untilEstablished()
  const since = setup.metric('session_established_timestamp_seconds')!
  assert.ok(since >= Math.floor(bornAt / 1000) && since <= setup.clock.now() / 1000, `${since}`)
  assert.equal(setup.metric('received_prefixes_total'), 0)
  router.stop({ kind: 'reset', text: 'maintenance' })
  setup.until(() => setup.metric('session_up') === 0)
  assert.equal(setup.metric('session_established_timestamp_seconds'), undefined)
  assert.deepEqual(countsIn(setup.metrics), ['received 6/4 1'])
  assert.equal(lastIn(setup.metrics), 0x0604)
  setup.setPeers()
  assert.deepEqual([...setup.metrics.series.keys()], [])
})

test('a wrong ASN is a NOTIFICATION of ours', async () => {
  const setup = new BgpSetup()
  await setup.router('192.0.2.1', { localAsn: 64502 })
  setup.setPeers(aBgpPeer())
  setup.until(() => countsIn(setup.metrics).some(line => line.startsWith('sent 2/2 ')))
})

test('a NOTIFICATION for a refused connection is counted for its peer; unknown hosts have no metrics', async () => {
  const setup = new BgpSetup({ listens: true })
  await setup.router()
  setup.setPeers(aBgpPeer())
  await new Promise(resolve => setImmediate(resolve)) // wait for the listener
  setup.untilEstablished()
  const heard: number[] = []
  const events = {
    connected() {},
    data: (bytes: Uint8Array) => void heard.push(...bytes),
    drained() {},
    closed() {},
  }
  const dial = (from: string) => setup.streams.host(parseAddress(from)!).connect({ address: OURS, port: 179 }, events)
  dial('192.0.2.1')
  setup.until(() => heard.length === 21)
  assert.deepEqual(heard.slice(19), [6, 7])
  dial('198.51.100.1')
  setup.until(() => heard.length === 42)
  assert.deepEqual(heard.slice(40), [6, 5])
  assert.deepEqual(countsIn(setup.metrics), ['sent 6/7 1'])
  assert.equal(lastIn(setup.metrics), 0x0607)
  assert.equal(setup.native.sessions.get('tor-a')?.status.state, 'established')
  setup.clock.advance(5000)
  assert.equal(setup.metric('notifications_sent'), 1)
})

test('metrics shared by two sessions are removed with the last one', async () => {
  const setup = new BgpSetup()
  const other = parseAddress('192.0.2.11')!
  const addresses = [OURS, other].map(address => ({ address, length: 24 }))
  setup.interfaces.set(anInterface('eth0', { addresses }))
  await setup.router()
  const first = aBgpPeer({ sourceAddress: OURS })
  setup.setPeers(first, aBgpPeer({ name: 'tor-b', sourceAddress: other, remoteAs: 64999 }))
  setup.until(() => countsIn(setup.metrics).some(line => line.startsWith('sent 2/2 ')))
  setup.setPeers(first)
  assert.ok(countsIn(setup.metrics).length > 0, 'a counter does not go back while there is a session')
  setup.setPeers()
  assert.deepEqual([...setup.metrics.series.keys()], [])
})
