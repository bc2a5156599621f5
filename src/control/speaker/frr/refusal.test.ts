import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseAddress } from '../../../core/ip/index.ts'
import { aBgpPeer } from '../../../testing/bgp/bgp-peer.ts'
import { readRefusal } from './refusal.ts'

const peerAt = (address: string) => aBgpPeer({ name: address, endpoint: { address: parseAddress(address)! } })
const SETTINGS = {
  peers: [peerAt('10.0.0.1'), peerAt('10.0.0.10')],
  bfdProfiles: [],
  extras: 'router bgp 64500\n  no  such command\n\nexit\n',
  hostname: 'node-a',
  logLevel: 'errors',
}

for (const [name, output, peers, quotesExtras] of [
  ['a line of one peer', '% Unknown command[4]:  neighbor 10.0.0.10 local-role peer', ['10.0.0.10'], false],
  ['a line of the extras', '% Unknown command[4]: no such command\n(FRR 10.3)', [], true],
  ['an address that is not a neighbor there', '% Unknown command: bgp router-id 10.0.0.1', [], false],
  ['a word that only begins like a line of the extras', 'vtysh exited with status 2', [], false],
] as const)
  test(`what is at fault if FRR prints ${name}`, () => {
    const refusal = readRefusal(output, SETTINGS)
    assert.deepEqual([refusal.peers.map(peer => peer.name), refusal.quotesExtras], [peers, quotesExtras])
  })
