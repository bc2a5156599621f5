import assert from 'node:assert/strict'
import { test } from 'node:test'
import { BROADCAST, macBytes, macFromBytes, parseMac } from './mac.ts'

test('a MAC address is read in any case, and has six bytes', () => {
  const mac = parseMac('02:00:5E:0a:ff:10')!
  assert.equal(mac, '02:00:5e:0a:ff:10')
  assert.deepEqual(macBytes(mac), Uint8Array.of(2, 0, 0x5e, 10, 255, 16))
  assert.equal(macFromBytes(Uint8Array.of(9, ...macBytes(mac), 9), 1), mac)
  assert.equal(macFromBytes(new Uint8Array(6).fill(255)), BROADCAST)
})

for (const text of [
  '02:00:5e:0a:ff',
  '02:00:5e:0a:ff:10:01',
  '2:0:5e:a:ff:10',
  '02-00-5e-0a-ff-10',
  '02:00:5e:0a:ff:1g',
])
  test(`not a MAC address: ${text}`, () => assert.equal(parseMac(text), undefined))
