/** Messages for the BGP decoder. */
import assert from 'node:assert/strict'
import {
  BgpError,
  decodeMessage,
  encodeMessage,
  type Frame,
  Framer,
  type Message,
  PLAIN_WIRE,
  type Wire,
} from '../../src/protocols/bgp/index.ts'
import { hex } from '../../src/testing/network/hex.ts'
import type { FakeRandom } from '../../src/testing/system/fake-random.ts'
import { below, oneOf, type Target } from './target.ts'

export const WIRES: readonly Wire[] = [
  PLAIN_WIRE,
  { ...PLAIN_WIRE, asnBytes: 2 },
  { ...PLAIN_WIRE, internal: true, enhancedRefresh: true },
  { ...PLAIN_WIRE, addPath: ['ipv4', 'ipv6'] },
]

/** Valid messages that the tests change. */
const M = 'ffffffffffffffffffffffffffffffff'
export const SEEDS: readonly Uint8Array[] = [
  hex`${M} 0065 01 04 fbf4 005a c000020a 48 0246 010400010001 010400020001 0200 0506000100010002 0600
    400ac0780001018000020180 41040000fbf4 4600 470e00010180000e1000020180000e10 4908066e6f64652d3100`, // 51
  hex`${M} 002f 01 04 fbf5 005a c0000201 ff ff 000f 02 000c 010400010001 41040000fbf5`, // 33
  hex`${M} 0037 02 0000 001b 40010100 40020602010000fbf4 400304c000020a c00804fbf40064 20cb007107`, // 36
  hex`${M} 0037 02 0000 001b 40010100 40020402015ba0 400304c000020b c011060201fa56ea7b 20cb007107`, // 40
  hex`${M} 0055 02 0000 003e 800e2e00020120 20010db8000100000000000000000010 fe80000000000000000000000000000a 00
    4020010db8beef0000 40010100 40020602010000fbf4`, // 48
  hex`${M} 002e 02 0000 0017 800f140002018020010db8beef00000000000000000007`, // 50
  hex`${M} 0017 05 0001 00 01`, // 52
  hex`${M} 0022 03 06 09 06 02 0a 6e6f646520647261696e`, // 55
  hex`${M} 0013 04`, // 30
  hex`${M} 0033 01 04 fbf4 0000 c000020a 16 02 14 090103 4508000101020002010380 00c803010203`, // role, add-path
  hex`${M} 0037 02 0000 001b 40010100 40020602010000fbf4 400304c000020a c023040000fbf4 20cb007107`, // ONLY_TO_CUSTOMER
  // The other attributes: the decoder looks types up in a table, where coverage gives the fuzzer no hint.
  hex`${M} 0079 02 0000 005d 40010100 400200 400304c000020a 80040400000005 40050400000064 400600
    c007080000fbf4c000020a 800904c000020a 800a04c000020a c010084004fbf447f42400 c012080000fbf4c000020a
    c0200c0000fbf40000000100000002 20cb007107`,
]

/** Fails as `fuzzMessages` does. */
export const bgp: Target<void> = {
  goodPacket: random => oneOf(SEEDS, random),
  isStateless: true,
  start: () => ({
    receive: (packet, how) => fuzzMessages(framed(packet, how), WIRES[(how >> 3) % WIRES.length]!),
    end() {},
  }),
}

/** Of eight packets, seven get the marker and their true length. */
export function framed(packet: Uint8Array, how: number): Uint8Array {
  return how % 8 === 7 ? packet : withLength(packet.slice().fill(0xff, 0, 16))
}

/** One of the seeds with some bytes changed, removed or inserted. */
export function mutate(random: FakeRandom): Uint8Array {
  const some = (limit: number) => below(limit, random)
  const bytes = [...oneOf(SEEDS, random)]
  for (let change = some(4); change >= 0; change--) {
    const at = random.next() < 0.9 ? 19 + some(Math.max(1, bytes.length - 19)) : some(bytes.length)
    const kind = some(3)
    if (kind === 0) bytes[at] = some(256)
    else if (kind === 1) bytes.splice(at, 1 + some(4))
    else bytes.splice(at, 0, ...random.bytes(1 + some(4)))
  }
  const message = Uint8Array.from(bytes)
  return random.next() < 0.8 ? withLength(message) : message
}

/** Writes the true length into the header. */
function withLength(message: Uint8Array): Uint8Array {
  if (message.length >= 19) message.set([message.length >> 8, message.length & 255], 16)
  return message
}

/** Throws if an error is not a BgpError, or if writing a message and reading it again makes a difference. */
export function fuzzMessages(bytes: Uint8Array, wire: Wire): 'read' | 'refused' {
  const framer = new Framer()
  framer.push(bytes)
  try {
    for (let frame = framer.next(); frame !== undefined; frame = framer.next()) roundTrip(frame, wire)
    return 'read'
  } catch (error) {
    if (!(error instanceof BgpError)) throw error
    return 'refused'
  }
}

function roundTrip(frame: Frame, wire: Wire): void {
  const message = withoutFaults(decodeMessage(frame, wire))
  const again = encodeMessage(message, wire)
  const second = withoutFaults(decodeMessage({ type: again[18]!, body: again.subarray(19) }, wire))
  assert.deepEqual(second, message)
}

function withoutFaults(message: Message): Message {
  if (message.kind !== 'update') return message
  const { faults, ...rest } = message
  return rest
}
