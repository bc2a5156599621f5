/** The responder that the fuzz tests of ARP and NDP send their frames to. */
import assert from 'node:assert/strict'
import { type Mac, parseAddress } from '../../src/core/ip/index.ts'
import type { NeighborProtocol } from '../../src/protocols/ethernet/index.ts'
import type { TakeoverMessages } from '../../src/protocols/quiet-takeover/index.ts'
import { COUNTERS, NeighborResponder } from '../../src/protocols/responder/index.ts'
import { FakeLink } from '../../src/testing/network/fake-link.ts'
import { FakeRandom } from '../../src/testing/system/fake-random.ts'

export const OUR_MAC = '02:42:ac:11:00:02' as Mac
export const OUR_LINK_LOCAL = parseAddress('fe80::a')!

/** Starts a responder for one address. Returns a function that passes it a frame and returns the reply, if any. */
export function startResponder<K>(
  protocol: NeighborProtocol<K>,
  takeoverMessages: TakeoverMessages<K>,
  address: K,
): (frame: Uint8Array) => Uint8Array | undefined {
  const { left, right } = FakeLink.pair()
  const responder = new NeighborResponder({
    protocol,
    takeoverMessages,
    open: () => left,
    excluded: () => false,
    report: () => {},
    counts: new Uint32Array(COUNTERS),
    verbose: true,
    refreshMs: 0,
    random: new FakeRandom(),
  })
  const flags = { up: true, carrier: true, broadcast: true, noArp: false }
  const addresses = [{ address: OUR_LINK_LOCAL, length: 64 }]
  responder.setInterfaces([{ index: 1, name: 'eth0', mac: OUR_MAC, ...flags, addresses }], 0)
  responder.change([[address, { interfaces: 'all', slot: 0 }]], [], 0)
  return frame => {
    responder.receive(1, frame, frame.length)
    const reply = new Uint8Array(1500)
    const length = right.receive(reply)
    return length < 0 ? undefined : reply.subarray(0, length)
  }
}

/** Throws if the message has an id or a fingerprint that is out of range. */
export function isTakeoverMessage<K>(messages: TakeoverMessages<K>, frame: Uint8Array): boolean {
  const request = messages.readRequest(frame, frame.length)
  const release = messages.readRelease(frame, frame.length)
  const { id = 0, last = 0 } = { ...request, ...release }
  assert.ok(id >= 0 && id <= 255 && last >= 0 && last <= 0xffffff, `id ${id}, fingerprint ${last}`)
  return request !== undefined || release !== undefined
}
