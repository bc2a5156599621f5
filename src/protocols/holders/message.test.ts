import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type Address, parseAddress } from '../../core/ip/index.ts'
import { decodeMessage, encodeClaims, encodeEcho, headerOf } from './message.ts'

test('a claim has these bytes, and no part of an address is read', () => {
  const addresses = [parseAddress('192.0.2.10')!]
  const bytes = Uint8Array.of(0x6d, 0x6b, 0x63, 1, 192, 0, 2, 10)
  assert.deepEqual(encodeClaims(addresses), [bytes])
  assert.deepEqual(decodeMessage(bytes, 'ipv4'), { type: 'claim', addresses })
  assert.equal(decodeMessage(bytes, 'ipv6'), undefined)
  for (const cut of [0, 1, 2, 3, 5, 6, 7]) assert.equal(decodeMessage(bytes.subarray(0, cut), 'ipv4'), undefined)
})

test('both kinds of probes begin with the address to which the rules of every release send them back', () => {
  const foreign = Uint8Array.of(0x6d, 0x6b, 0x63, 2, 192, 0, 2, 1)
  const own = Uint8Array.of(...foreign, 192, 0, 2, 1)
  for (const [source, bytes] of [
    ['foreign', foreign],
    ['own', own],
  ] as const) {
    assert.deepEqual(encodeEcho(parseAddress('192.0.2.1')!, source), bytes)
    assert.deepEqual(decodeMessage(bytes, 'ipv4'), { type: 'echo', source })
  }
})

test('other magic, other types and oversized messages are ignored', () => {
  const oversized = Uint8Array.of(...headerOf('claim'), ...new Uint8Array(1204))
  for (const bytes of [Uint8Array.of(0, 0, 0, 1), headerOf('query'), oversized])
    assert.equal(decodeMessage(bytes, 'ipv4'), undefined)
})

test('many addresses take several messages', () => {
  const addresses = Array.from({ length: 100 }, (_, at): Address => ({ family: 'ipv6', value: BigInt(at) << 100n }))
  assert.deepEqual(
    encodeClaims(addresses).map(bytes => decodeMessage(bytes, 'ipv6')),
    [addresses.slice(0, 75), addresses.slice(75)].map(part => ({ type: 'claim', addresses: part })),
  )
})
