import assert from 'node:assert/strict'
import { test } from 'node:test'
import { formatAddress } from '../core/ip/index.ts'
import {
  ADDRESS_CONFLICTS_ANNOTATION,
  addressConflictsOf,
  HOST_ADDRESSES_ANNOTATION,
  hostAddressesOf,
} from './other-hosts.ts'

function state(text: string) {
  const annotations = { [HOST_ADDRESSES_ANNOTATION]: text, [ADDRESS_CONFLICTS_ANNOTATION]: text }
  return { metadata: { name: 'speaker-a', annotations } }
}

test('a damaged report is empty', () => {
  for (const text of ['', '{', 'null', '7', '[null, 1, {"ip": 1}]', '{"gateways": "192.0.2.1", "addresses": [{}]}']) {
    assert.deepEqual(hostAddressesOf(state(text)), { gateways: [], addresses: [], subnets: [] })
    assert.deepEqual(addressConflictsOf(state(text)), [])
  }
})

test('a damaged entry leaves the others', () => {
  assert.deepEqual(hostAddressesOf(state('{"gateways": ["x", "fd00::1"]}')).gateways.map(formatAddress), ['fd00::1'])
  const conflict = { ip: '192.0.2.1', mac: '02:00:00:00:00:01', interface: 'eth0' }
  assert.deepEqual(addressConflictsOf(state(JSON.stringify([{ ...conflict, mac: 'x' }, conflict]))), [conflict])
})
