import assert from 'node:assert/strict'
import { test } from 'node:test'
import { be32 } from '../nftables/expressions.ts'
import { ConntrackEntry } from './conntrack.ts'
import { encodeRequest } from './request.ts'

const withStatus = (bits: number) =>
  new ConntrackEntry(encodeRequest(0, new Uint8Array(4), [[3, be32(bits)]]).subarray(16))

test('an offloaded connection is established, although it has no TCP state', () => {
  assert.equal(withStatus(0x4022).isEstablished, true)
  assert.equal(withStatus(0x0022).isEstablished, false)
})
