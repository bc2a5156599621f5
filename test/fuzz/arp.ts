// Fuzz test: random bytes, and valid frames with random changes, for all code that reads ARP. To run it longer:
// node test/fuzz/arp.ts 10000000
import { fileURLToPath } from 'node:url'
import type { Mac } from '../../src/core/ip/index.ts'
import { ArpProtocol, decodeArp, encodeArp } from '../../src/protocols/arp/index.ts'
import { DecodeError } from '../../src/protocols/bytes/index.ts'
import { decodeFrame } from '../../src/protocols/ethernet/index.ts'
import { COUNTERS, NeighborResponder } from '../../src/protocols/responder/index.ts'
import { arpTakeoverMessages } from '../../src/protocols/takeover/index.ts'
import { FakeLink } from '../../src/testing/fake-link.ts'
import { FakeRandom } from '../../src/testing/fake-random.ts'
import { hex } from '../../src/testing/hex.ts'

const SEEDS = [
  hex`ffffffffffff 020000000001 0806 0001080006040001 020000000001c0a80123 000000000000c0a801f0 ${'00'.repeat(18)}`,
  hex`0242ac110002 020000000001 8100 0064 0806 0001080006040002 020000000001c0a801f0 000000000000c0a801f0`,
  // A takeover request and a release, marked in the target's hardware address.
  hex`0242ac110002 020000000001 0806 0001080006040001 020000000001c0a80123 4d4807000000c0a801f0 ${'00'.repeat(18)}`,
  hex`0242ac110002 020000000001 0806 0001080006040002 020000000001c0a80123 4d4807123456c0a801f0 ${'00'.repeat(18)}`,
]

/** Throws if an error is not a DecodeError, or if a reply is wrong. */
export function fuzzArp(seed: number, runs: number): { answered: number; refused: number; takeovers: number } {
  const random = new FakeRandom(seed)
  const { left, right } = FakeLink.pair()
  const responder = new NeighborResponder({
    protocol: new ArpProtocol(),
    takeoverMessages: arpTakeoverMessages,
    open: () => left,
    excluded: () => false,
    report: () => {},
    counts: new Uint32Array(COUNTERS),
    verbose: true,
    refreshMs: 0,
    random: { next: () => 0.5, bytes: length => new Uint8Array(length) },
  })
  const mac = '02:42:ac:11:00:02' as Mac
  const flags = { up: true, carrier: true, broadcast: true, noArp: false }
  responder.setInterfaces([{ index: 1, name: 'eth0', mac, ...flags, addresses: [] }], 0)
  responder.change([[0xc0a801f0 | 0, { interfaces: 'all', slot: 0 }]], [], 0)
  const outcome = { answered: 0, refused: 0, takeovers: 0 }
  for (let run = 0; run < runs; run++) {
    const frame = mutate(SEEDS[run % SEEDS.length]!, random)
    responder.receive(1, frame, frame.length)
    outcome.answered += checkReply(right)
    outcome.refused += decodes(frame) ? 0 : 1
    outcome.takeovers += readsTakeover(frame) ? 1 : 0
  }
  return outcome
}

function checkReply(link: FakeLink): number {
  const reply = new Uint8Array(128)
  const length = link.receive(reply)
  if (length < 0) return 0
  const { source, payload } = decodeFrame(reply.subarray(0, length))
  const packet = decodeArp(payload)
  if (length !== 60 || source !== '02:42:ac:11:00:02' || packet.senderMac !== source || packet.operation !== 2)
    throw new Error(`wrong reply: ${Buffer.from(reply.subarray(0, length)).toString('hex')}`)
  return 1
}

/** Whether the frame is a takeover message. Throws if its id or fingerprint is out of range. */
function readsTakeover(frame: Uint8Array): boolean {
  const request = arpTakeoverMessages.readRequest(frame, frame.length)
  const release = arpTakeoverMessages.readRelease(frame, frame.length)
  const { id = 0, last = 0 } = { ...request, ...release }
  if (id < 0 || id > 255 || last < 0 || last > 0xffffff) throw new Error(`id ${id}, fingerprint ${last}`)
  return request !== undefined || release !== undefined
}

/** Whether the frame can be decoded. Throws if encoding it again gives other bytes. */
function decodes(bytes: Uint8Array): boolean {
  try {
    const { payload } = decodeFrame(bytes)
    const again = encodeArp(decodeArp(payload))
    const changed = again.findIndex((byte, at) => at !== 1 && byte !== payload[at]) // byte 1: hardware type 6 becomes 1
    if (changed >= 0) throw new Error(`byte ${changed} changed: ${Buffer.from(bytes).toString('hex')}`)
    return true
  } catch (error) {
    if (error instanceof DecodeError) return false
    throw error
  }
}

function mutate(seed: Uint8Array, random: FakeRandom): Uint8Array {
  const below = (limit: number) => Math.floor(random.next() * limit)
  if (below(10) === 0) return random.bytes(below(80))
  const bytes = seed.slice(0, below(5) === 0 ? below(seed.length) : seed.length)
  for (let changes = below(4); changes > 0 && bytes.length > 0; changes--) bytes[below(bytes.length)] = below(256)
  return bytes
}

if (process.argv[1] === fileURLToPath(import.meta.url))
  console.log(fuzzArp(Date.now() | 0, Number(process.argv[2] ?? 1e6)))
