/** Ethernet frames for all code that reads ARP. */
import assert from 'node:assert/strict'
import { ArpProtocol, decodeArp, encodeArp } from '../../src/protocols/arp/index.ts'
import { DecodeError } from '../../src/protocols/bytes/index.ts'
import { decodeFrame } from '../../src/protocols/ethernet/index.ts'
import { arpTakeoverMessages } from '../../src/protocols/quiet-takeover/index.ts'
import { hex } from '../../src/testing/network/hex.ts'
import { isTakeoverMessage, OUR_MAC, startResponder } from './responder.ts'
import { countRefusals, oneOf, type Target } from './target.ts'

/** 192.168.1.240 */
const ANNOUNCED = 0xc0a801f0 | 0
const FRAMES = [
  hex`ffffffffffff 020000000001 0806 0001080006040001 020000000001c0a80123 000000000000c0a801f0 ${'00'.repeat(18)}`,
  hex`0242ac110002 020000000001 8100 0064 0806 0001080006040002 020000000001c0a801f0 000000000000c0a801f0`,
  // A takeover request and a release, marked in the target's hardware address.
  hex`0242ac110002 020000000001 0806 0001080006040001 020000000001c0a80123 4d4807000000c0a801f0 ${'00'.repeat(18)}`,
  hex`0242ac110002 020000000001 0806 0001080006040002 020000000001c0a80123 4d4807123456c0a801f0 ${'00'.repeat(18)}`,
]

/** Fails if an error is not a DecodeError, if a reply is wrong, or if encoding a packet again gives other bytes. */
export const arp: Target<{ answered: number; refused: number; takeovers: number }> = {
  goodPacket: random => oneOf(FRAMES, random),
  start() {
    const protocol = new ArpProtocol()
    const replyTo = startResponder(protocol, arpTakeoverMessages, ANNOUNCED)
    const counts = { read: 0, refused: 0, answered: 0, takeovers: 0 }
    return {
      receive(frame) {
        countRefusals(counts, DecodeError, () => roundTrip(frame))
        protocol.readReply(frame, frame.length)
        if (isTakeoverMessage(arpTakeoverMessages, frame)) counts.takeovers++
        const reply = replyTo(frame)
        if (reply === undefined) return
        checkReply(reply)
        counts.answered++
      },
      end: () => counts,
    }
  },
}

function checkReply(reply: Uint8Array): void {
  const { source, payload } = decodeFrame(reply)
  const { senderMac, operation } = decodeArp(payload)
  assert.deepEqual([reply.length, source, senderMac, operation], [60, OUR_MAC, OUR_MAC, 2])
}

function roundTrip(frame: Uint8Array): void {
  const { payload } = decodeFrame(frame)
  const again = encodeArp(decodeArp(payload))
  // In byte 1 hardware type 6 becomes 1.
  const changed = again.findIndex((byte, at) => at !== 1 && byte !== payload[at])
  assert.equal(changed, -1, `byte ${changed} changed`)
}
