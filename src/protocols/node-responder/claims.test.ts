import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { PacketDetails } from '../ethernet/index.ts'
import { ClaimCounter } from './claims.ts'

function reportsOf(claim: (n: number) => { ip: string; senderMAC: string }): number {
  const counter = new ClaimCounter(100)
  return Array.from({ length: 3000 }, (_, n) => counter.count(claim(n) as PacketDetails, 0)).filter(Boolean).length
}

test('a node that claims thousands of addresses at once is reported for each', () => {
  assert.equal(
    reportsOf(n => ({ ip: `ip-${n}`, senderMAC: 'node' })),
    3000,
  )
})

test('made-up claimants of one address are limited', () => {
  assert.equal(
    reportsOf(n => ({ ip: 'ip', senderMAC: `mac-${n}` })),
    101,
  )
})
