import assert from 'node:assert/strict'
import { test } from 'node:test'
import { aBgpPeer } from '../../../testing/bgp/bgp-peer.ts'
import { BgpSetup } from '../../../testing/bgp/bgp-setup.ts'
import { anInterface } from '../../../testing/speaker/fake-speaker.ts'

test('a speaker dials at once when the link to its router returns, and not for the link of a new Pod', () => {
  const setup = new BgpSetup()
  const link = setup.interfaces.current()[0]!
  setup.setPeers(aBgpPeer())
  setup.interfaces.set({ ...link, carrier: false })
  setup.clock.advance(20_000)
  const attempts = setup.sources.length
  setup.interfaces.set(link)
  assert.equal(setup.sources.length, attempts + 1)
  setup.interfaces.set(link, anInterface('veth1', { index: 2 }))
  assert.equal(setup.sources.length, attempts + 1)
})
