import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type Mac, parseAddress } from '../../../core/ip/index.ts'
import { NdpProtocol } from '../../../protocols/ndp/index.ts'
import { ETHERTYPE, readCaptured } from './capture-format.ts'

const ETHERNET_HEADER = 14
const { value: address } = parseAddress('2001:db8::10')!
const host = (last: number) => ({
  name: 'eth0',
  mac: Uint8Array.of(2, 0, 0, 0, 0, last),
  linkLocal: parseAddress(`fe80::${last}`)!.value,
})

function kindOf(frame: Uint8Array) {
  const origin = { etherType: ETHERTYPE.ipv6, isOutgoing: false, interfaceIndex: 2, mac: '02:00:00:00:00:01' as Mac }
  return readCaptured(frame.subarray(ETHERNET_HEADER), origin)?.kind
}

test('a solicited neighbor advertisement is a reply, and an unsolicited one is not', () => {
  const ndp = new NdpProtocol()
  const request = ndp.request(address, host(2))
  assert.equal(kindOf(request), 'neighborRequest')
  ndp.answer(request, request.length, host(1), new Map([[address, { slot: 0, interfaces: 'all' }]]))
  assert.equal(kindOf(ndp.reply), 'neighborFound')
  assert.equal(kindOf(ndp.gratuitous(0, address, host(1))), undefined)
})
