/** Ethernet frames with neighbor and router messages, for all code that reads NDP. */
import assert from 'node:assert/strict'
import { type Mac, parseAddress } from '../../src/core/ip/index.ts'
import { DecodeError } from '../../src/protocols/bytes/index.ts'
import { decodeFrame, ETHERTYPE_IPV6, encodeFrame, payloadOffset } from '../../src/protocols/ethernet/index.ts'
import {
  ALL_NODES,
  addressAt,
  bytesOf,
  decodePacket,
  decodeRouterPacket,
  encodePacket,
  encodeRouterPacket,
  groupMac,
  NdpProtocol,
  RouterDiscovery,
  sealPacket,
  solicitedNode,
} from '../../src/protocols/ndp/index.ts'
import { ndpTakeoverMessages } from '../../src/protocols/quiet-takeover/index.ts'
import type { FakeRandom } from '../../src/testing/system/fake-random.ts'
import { isTakeoverMessage, OUR_LINK_LOCAL, OUR_MAC, startResponder } from './responder.ts'
import { below, countRefusals, oneOf, type Target } from './target.ts'

const ANNOUNCED = parseAddress('2001:db8::f0')!.value
const LINK_LOCAL_PREFIX = parseAddress('fe80::')!.value
const SENDER = '02:00:00:00:00:01' as Mac
const IPV6_HEADER = 40
/** ICMPv6 types from here on are neighbor messages. The two before it are router messages. */
const NEIGHBOR_SOLICITATION = 135
const MAX_ROUTERS = 8

/**
 * Fails if an error is not a DecodeError, if a reply is wrong, if encoding changes a message, or if the list of routers
 * grows without limit. Of eight frames, seven get a valid IPv6 header and checksum.
 */
export const ndp: Target<{ read: number; refused: number; answered: number }> = {
  goodPacket,
  start() {
    const protocol = new NdpProtocol()
    const replyTo = startResponder(protocol, ndpTakeoverMessages, ANNOUNCED)
    const discovery = new RouterDiscovery({ mac: OUR_MAC, address: OUR_LINK_LOCAL.value }, 0)
    const counts = { read: 0, refused: 0, answered: 0 }
    let nowMs = 0
    return {
      receive(packet, how) {
        const frame = how % 8 === 7 ? packet : withChecksum(packet)
        countRefusals(counts, DecodeError, () => roundTrip(decodeFrame(frame).payload))
        nowMs += how
        discover(discovery, frame, nowMs)
        protocol.readReply(frame, frame.length)
        isTakeoverMessage(ndpTakeoverMessages, frame)
        const reply = replyTo(frame)
        if (reply === undefined) return
        checkReply(reply)
        counts.answered++
      },
      end: () => counts,
    }
  },
}

export function withChecksum(frame: Uint8Array): Uint8Array {
  const at = payloadOffset(frame, frame.length, ETHERTYPE_IPV6)
  if (at < 0 || frame.length < at + IPV6_HEADER + 4) return frame
  const packet = sealPacket({
    source: addressAt(frame.subarray(at + 8, at + 24)),
    destination: addressAt(frame.subarray(at + 24, at + IPV6_HEADER)),
    body: frame.slice(at + IPV6_HEADER).fill(0, 2, 4),
  })
  return Uint8Array.from([...frame.subarray(0, at), ...packet])
}

/** Compares messages and not bytes, because unknown options are lost. */
function roundTrip(bytes: Uint8Array): void {
  if (bytes[IPV6_HEADER]! >= NEIGHBOR_SOLICITATION) {
    const packet = decodePacket(bytes)
    assert.deepEqual(decodePacket(encodePacket(packet)), packet)
  } else {
    const packet = decodeRouterPacket(bytes)
    assert.deepEqual(decodeRouterPacket(encodeRouterPacket(packet)), packet)
  }
}

function discover(discovery: RouterDiscovery, frame: Uint8Array, nowMs: number): void {
  try {
    discovery.receive(frame, nowMs)
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error
  }
  discovery.tick(nowMs)
  assert.ok(discovery.routers.length <= MAX_ROUTERS, `${discovery.routers.length} routers`)
}

function checkReply(reply: Uint8Array): void {
  const { source, payload } = decodeFrame(reply)
  const { kind, target } = decodePacket(payload).message
  assert.deepEqual([source, kind, target], [OUR_MAC, 'advertisement', ANNOUNCED])
}

function goodPacket(random: FakeRandom): Uint8Array {
  const source = below(4, random) === 0 ? 0n : LINK_LOCAL_PREFIX | BigInt(below(40, random))
  const destination = oneOf([ALL_NODES, solicitedNode(ANNOUNCED), OUR_LINK_LOCAL.value], random)
  return encodeFrame({
    destination: destination === OUR_LINK_LOCAL.value ? OUR_MAC : groupMac(destination),
    source: SENDER,
    etherType: ETHERTYPE_IPV6,
    payload: sealPacket({ source, destination, body: goodBody(random) }),
  })
}

function goodBody(random: FakeRandom): Uint8Array {
  const type = 133 + below(4, random)
  const optionsAt = type === 133 ? 8 : type === 134 ? 16 : 24
  const body = random.bytes(optionsAt + 8 * below(4, random))
  body.set([type, 0, 0, 0])
  if (type >= NEIGHBOR_SOLICITATION && below(2, random) === 0) body.set(bytesOf(ANNOUNCED), 8)
  // Option 253 with the letters "MH" is a takeover message.
  for (let at = optionsAt; at < body.length; at += 8) body.set([oneOf([1, 2, 3, 253], random), 1, 0x4d, 0x48], at)
  return body
}
