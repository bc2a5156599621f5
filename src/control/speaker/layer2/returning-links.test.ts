import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseAddress } from '../../../core/ip/index.ts'
import { SEARCH_MS } from '../../../ports/index.ts'
import { anInterface } from '../../../testing/speaker/fake-speaker.ts'
import { startLayer2 } from '../../../testing/speaker/layer2-setup.ts'

/** Announces 192.0.2.1 on eth0 and eth1. */
function open() {
  const { clock, responder, interfaces, membership, watches, layer2 } = startLayer2({})
  const speaker = { isBusy: false }
  layer2.subscribe(() => {
    if (speaker.isBusy) return
    layer2.prepare({ l2Advertisements: [] } as never)
    layer2.finish({} as never)
    void layer2.commit()
  })
  const addresses = [{ address: parseAddress('192.0.2.1')!, interfaces: 'all' as const }]
  layer2.setBalancer('default/web', { pool: 'p', addresses })
  const setCarrier = (carrier: boolean, isSilent?: true) =>
    interfaces.set(anInterface('eth0', { carrier, isSilent }), anInterface('eth1'))
  return { clock, responder, membership, watches, speaker, layer2, addresses, setCarrier }
}

/** The link of eth0 is back, and the speaker has found a first other one. */
function returned() {
  const all = open()
  all.setCarrier(false)
  all.membership.setCutOff(true)
  all.setCarrier(true)
  all.membership.settled = false
  all.membership.setCutOff(false)
  return all
}

test('a link that is back stays paused until the speaker has found all others', () => {
  const { clock, responder, membership, watches } = returned()
  watches.catchUp()
  clock.advance(500)
  assert.deepEqual(responder.table, ['192.0.2.1 eth1'])
  membership.settled = true
  clock.advance(50)
  assert.deepEqual([responder.table, clock.armed], [['192.0.2.1'], 0])
})

test('a link that is back stays paused until the watches have caught up', () => {
  const { clock, responder, membership, watches } = returned()
  membership.settled = true
  clock.advance(500)
  assert.deepEqual(responder.table, ['192.0.2.1 eth1'])
  watches.catchUp()
  clock.advance(50)
  assert.deepEqual(responder.table, ['192.0.2.1'])
})

test('without the API server the pause ends after the time of the search', () => {
  const { clock, responder, membership } = returned()
  membership.settled = true
  clock.advance(SEARCH_MS)
  assert.deepEqual(responder.table, ['192.0.2.1'])
})

test('a stall does not count for the search of a speaker that has found no other', () => {
  const { clock, responder, membership, setCarrier } = open()
  setCarrier(false)
  membership.setCutOff(true)
  setCarrier(true)
  clock.stall(SEARCH_MS)
  assert.deepEqual(responder.table, ['192.0.2.1 eth1'])
  clock.advance(SEARCH_MS)
  assert.deepEqual(responder.table, ['192.0.2.1'])
})

test('a link does not resume before the speaker has decided again', async () => {
  const { clock, responder, speaker, layer2, addresses } = returned()
  speaker.isBusy = true
  clock.advance(SEARCH_MS)
  layer2.setBalancer('default/web', { pool: 'p', addresses })
  await layer2.commit()
  assert.deepEqual(responder.table, ['192.0.2.1 eth1'])
})

test('the search begins only when the switch port forwards', () => {
  const { clock, responder, membership, setCarrier } = open()
  setCarrier(false)
  membership.setCutOff(true)
  setCarrier(true, true)
  clock.advance(30_000)
  setCarrier(true)
  assert.deepEqual(responder.table, ['192.0.2.1 eth1'])
})

test('after a partition the speaker reopens its watches once', () => {
  const { membership, watches } = open()
  for (const isCutOff of [false, true, true, false, false]) membership.setCutOff(isCutOff)
  assert.equal(watches.reconnects, 1)
})

test('if it finds nobody, it announces when the link has been back for the time of the search', () => {
  const { clock, responder, membership, setCarrier } = open()
  membership.setCutOff(true)
  for (const carrier of [false, true, false, true]) {
    setCarrier(carrier)
    clock.advance(SEARCH_MS - 1)
    assert.deepEqual(responder.table, ['192.0.2.1 eth1'])
  }
  clock.advance(1)
  assert.deepEqual(responder.table, ['192.0.2.1'])
})

test('a speaker that reaches the others uses a link that is back at once', () => {
  const { responder, setCarrier } = open()
  setCarrier(false)
  setCarrier(true)
  assert.deepEqual(responder.table, ['192.0.2.1'])
})

test('a speaker that finds the others for the first time keeps its watches', () => {
  const { membership, watches } = open()
  membership.joined = false
  membership.setCutOff(true)
  membership.join()
  membership.setCutOff(false)
  assert.equal(watches.reconnects, 0)
})
