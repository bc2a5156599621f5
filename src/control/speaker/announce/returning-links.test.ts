import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseAddress } from '../../../core/ip/index.ts'
import { NODES } from '../../../testing/cluster-state.ts'
import { FakeClock } from '../../../testing/fake-clock.ts'
import { anInterface, FakeInterfaces, FakeMembership, FakeResponder } from '../../../testing/fake-speaker.ts'
import { Layer2Protocol } from './layer2.ts'
import { ReturningLinks, SEARCH_MS } from './returning-links.ts'

/** Announces 192.0.2.1 on eth0 and eth1. */
function open() {
  const [clock, responder] = [new FakeClock(), new FakeResponder()]
  const [interfaces, membership] = [new FakeInterfaces('eth0', 'eth1'), new FakeMembership(NODES)]
  const returningLinks = new ReturningLinks({ interfaces, membership, clock })
  const layer2 = new Layer2Protocol({ node: 'node-a', responder, interfaces, returningLinks })
  layer2.subscribe(() => void layer2.commit())
  const addresses = [{ address: parseAddress('192.0.2.1')!, interfaces: 'all' as const }]
  layer2.setBalancer('default/web', { pool: 'p', addresses })
  const setCarrier = (carrier: boolean) => interfaces.set(anInterface('eth0', { carrier }), anInterface('eth1'))
  return { clock, responder, membership, setCarrier }
}

test('a speaker that is cut off announces on a link that is back when it has found the others', () => {
  const { responder, membership, setCarrier } = open()
  setCarrier(false)
  membership.setCutOff(true)
  setCarrier(true)
  assert.deepEqual(responder.table, ['192.0.2.1 eth1'])
  membership.setCutOff(false)
  assert.deepEqual(responder.table, ['192.0.2.1'])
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
