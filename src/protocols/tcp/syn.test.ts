import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type Mac, parseAddress } from '../../core/ip/index.ts'
import { hex } from '../../testing/network/hex.ts'
import { answerIn, type SynPacket, synFrame } from './index.ts'

const macs = { source: '02:00:00:00:00:02' as Mac, destination: '02:00:00:00:00:11' as Mac }
const ends = { source: parseAddress('192.0.2.2')!, destination: parseAddress('192.0.2.10')! }
const syn: SynPacket = { ...ends, macs, sourcePort: 61000, port: 80, sequence: 1000 }

const BYTES = hex`
  020000000011 020000000002 0800      # Ethernet: IPv4
  4500 0028 00000000 40 06 f6c3       # 40 bytes, may be fragmented, TTL 64, TCP, checksum
  c0000202 c000020a
  ee48 0050 000003e8 00000000         # ports 61000 and 80, sequence 1000
  50 02 ffff 3955 0000                # SYN, window, checksum
  000000000000                        # padding`

test('a SYN has these bytes', () => assert.deepEqual(synFrame(syn), BYTES))

test('a SYN can be as long as the network allows', () => {
  const frame = synFrame({ ...syn, length: 1500 })
  assert.deepEqual([frame.length, (frame[16]! << 8) | frame[17]!], [1514, 1500])
})

/** The answer of the other side, with these flags and this acknowledgement. */
function answer(flags: number, acknowledged = 1001, port = 80): Uint8Array {
  const frame = Uint8Array.from(BYTES)
  const view = new DataView(frame.buffer, 34)
  view.setUint16(0, port)
  view.setUint16(2, 61000)
  view.setUint32(8, acknowledged)
  view.setUint8(13, flags)
  return frame
}

test('only an answer to this SYN counts', () => {
  assert.equal(answerIn(answer(0x12), syn), 'accepted')
  assert.equal(answerIn(answer(0x14), syn), 'refused')
  assert.equal(answerIn(answer(0x10), syn), undefined, 'neither SYN nor RST')
  assert.equal(answerIn(answer(0x12, 1), syn), undefined, 'of an older connection')
  assert.equal(answerIn(answer(0x12, 1001, 81), syn), undefined, 'another port')
  assert.equal(answerIn(answer(0x12).subarray(0, 50), syn), undefined, 'cut off')
})

test('a SYN that a router sends back is recognised', () => {
  assert.equal(answerIn(BYTES, syn), 'returned')
  assert.equal(answerIn(BYTES, { ...syn, sequence: 7 }), undefined)
  const toPod = synFrame({ ...syn, destination: parseAddress('10.244.1.2')! })
  assert.equal(answerIn(toPod, syn), undefined, 'another node has forwarded it to a Pod of this one')
  const six = { ...syn, source: parseAddress('2001:db8::2')!, destination: parseAddress('2001:db8::a')! }
  assert.equal(answerIn(synFrame(six), six), 'returned')
})

test('IPv6', () => {
  const six = { source: parseAddress('2001:db8::2')!, destination: parseAddress('2001:db8::a')! }
  const frame = synFrame({ ...syn, ...six })
  assert.deepEqual([frame.length, frame[12], frame[13], frame[20]], [74, 0x86, 0xdd, 6])
})

test('"fragmentation needed" answers the SYN that it quotes, and other ICMP errors do not', () => {
  const error = (code: number) =>
    Uint8Array.from([...BYTES.slice(0, 34).with(23, 1), 3, code, 0, 0, 0, 0, 5, 120, ...BYTES.slice(14, 42)])
  assert.equal(answerIn(error(4), syn), 'refused')
  assert.equal(answerIn(error(4), { ...syn, sequence: 7 }), undefined)
  assert.equal(answerIn(error(4).slice(0, -1), syn), undefined)
  assert.equal(answerIn(error(1), syn), undefined)
})
