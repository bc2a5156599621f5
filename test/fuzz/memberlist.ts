/** Messages for a whole memberlist node, over UDP and over TCP. */
import assert from 'node:assert/strict'
import { aesGcm } from '../../src/adapters/system/aead.ts'
import { readMeta } from '../../src/control/speaker/membership/meta.ts'
import { parseAddress } from '../../src/core/ip/index.ts'
import { type Stream, silent } from '../../src/ports/index.ts'
import {
  type EnvelopeOptions,
  unwrapPacket,
  wrapPacket,
  wrapStream,
} from '../../src/protocols/memberlist/envelope/index.ts'
import { type Keyring, LAN, Memberlist, PacketError } from '../../src/protocols/memberlist/index.ts'
import { decodeMessage, encodeMessage, type Message, STATES } from '../../src/protocols/memberlist/message/index.ts'
import { FakeNetwork } from '../../src/testing/network/fake-network.ts'
import { FakeClock } from '../../src/testing/system/fake-clock.ts'
import { FakeRandom } from '../../src/testing/system/fake-random.ts'
import { below, countRefusals, oneOf, type Target } from './target.ts'

const [NODE, PEER, PORT] = ['10.0.0.1', '10.0.0.9', 7946]
const KEYRING: Keyring = { keys: [aesGcm(new Uint8Array(32))], verifyIncoming: true, sealOutgoing: true }
const VERSIONS = Uint8Array.of(1, 5, 2, 0, 0, 0)
const META = new TextEncoder().encode('metallb.io/speaker;fast,heartbeats,announce-1,mac-020000000001;eth0/eth1')

/** The bits of `how`. The sender encrypts if the node has a key and any bit of `ENCRYPTS` is set. */
const HAS_KEY = 0b00001
const ADDS_CHECKSUM = 0b00010
const ENCRYPTS = 0b11100

/** Fails if an error is not a PacketError, or if the node no longer counts itself as a member. */
export const memberlist: Target<{ read: number; refused: number; members: number }> = {
  goodPacket,
  start() {
    const random = new FakeRandom()
    const clock = new FakeClock()
    const network = new FakeNetwork(clock, random)
    const options = {
      name: 'self',
      address: parseAddress(NODE)!,
      port: PORT,
      config: LAN,
      clock,
      random,
      log: silent,
      socket: network.open(NODE, PORT),
      connect: connection,
    }
    const node = new Memberlist(options)
    node.start()
    const peer = network.open(PEER, PORT)
    const counts = { read: 0, refused: 0 }
    return {
      receive(bytes, how) {
        const keyring = how & HAS_KEY ? KEYRING : undefined
        const expected: EnvelopeOptions = { compression: false, keyring, random }
        const sent = { ...expected, keyring: how & ENCRYPTS ? keyring : undefined }
        const packet = wrapPacket([bytes], (how & ADDS_CHECKSUM) !== 0, sent)
        countRefusals(counts, PacketError, () => unwrapPacket(packet, expected).forEach(decodeMessage))
        node.keyring = keyring
        peer.send(packet, NODE, PORT)
        const events = node.accept(connection())!
        events.data(wrapStream(bytes, sent))
        events.closed('closed by the peer')
        clock.advance(how >= 248 ? 1000 : 1)
      },
      end() {
        const members = node.members()
        for (const { meta } of members) readMeta(meta)
        assert.ok(
          node.present().some(({ name }) => name === 'self'),
          'the node is not a member',
        )
        node.shutdown()
        return { ...counts, members: members.length }
      },
    }
  },
}

/** A connection whose other end says nothing. */
function connection(): Stream {
  const remote = { address: parseAddress(PEER)!, port: PORT }
  return { local: undefined, remote, write: () => true, end() {}, destroy() {} }
}

/** Some messages for UDP, or a node's whole state for TCP. Neither has a checksum or encryption yet. */
function goodPacket(random: FakeRandom): Uint8Array {
  const envelope = { compression: below(3, random) === 0, keyring: undefined, random }
  if (below(3, random) === 0) return wrapStream(encodeMessage(someState(random)), envelope)
  const messages = Array.from({ length: 1 + below(4, random) }, () => encodeMessage(someMessage(random)))
  return wrapPacket(messages, false, envelope)
}

function someMessage(random: FakeRandom): Message {
  const some = (limit: number) => below(limit, random)
  const node = some(4) === 0 ? 'self' : `n${some(60)}`
  const from = `n${some(60)}`
  const incarnation = some(10) === 0 ? 0xffffffff - some(3) : some(50)
  const seqNo = some(1000)
  const addr = random.bytes(oneOf([4, 4, 16, 3], random))
  const vsn = some(8) === 0 ? random.bytes(some(7)) : VERSIONS
  const meta = some(2) === 0 ? META : random.bytes(some(600))
  const messages: Message[] = [
    { kind: 'ping', seqNo, node },
    { kind: 'indirectPing', seqNo, node, target: addr, port: PORT, nack: true },
    { kind: 'ack', seqNo },
    { kind: 'nack', seqNo },
    { kind: 'suspect', incarnation, node, from },
    { kind: 'dead', incarnation, node, from },
    { kind: 'alive', incarnation, node, addr, port: some(3), vsn, meta },
  ]
  return oneOf(messages, random)
}

function someState(random: FakeRandom): Message {
  const nodes = Array.from({ length: below(20, random) }, (_, index) => ({
    name: `n${index}`,
    addr: random.bytes(4),
    port: PORT,
    incarnation: below(5, random),
    state: oneOf(STATES, random),
    vsn: VERSIONS,
  }))
  return { kind: 'pushPull', join: below(2, random) === 0, nodes }
}
