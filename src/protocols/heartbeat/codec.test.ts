import assert from 'node:assert/strict'
import { test } from 'node:test'
import { hmacSha256 } from '../../adapters/system/hmac.ts'
import { Codec } from './codec.ts'
import { decodeHeartbeat, encodeHeartbeat, type Heartbeat } from './index.ts'

const key = hmacSha256(new TextEncoder().encode('secret'))
const FIRST: Heartbeat = {
  node: 'a',
  boot: 1n,
  receiverBoot: 2n,
  sequence: 1,
  intervalMs: 170,
  missing: [],
  interfaces: ['eth0'],
  joining: false,
  leaving: false,
  respond: false,
  ring: 7,
  toSuccessor: true,
}
const OTHER: Required<Heartbeat> = {
  node: 'b',
  boot: 3n,
  receiverBoot: 4n,
  sequence: 2 ** 53 - 1,
  intervalMs: 0,
  missing: ['c'],
  interfaces: ['eth1'],
  report: { forwarding: 'confirmed', failingPorts: [], drainCordoned: false },
  joining: true,
  leaving: true,
  respond: true,
  ring: 255,
  toSuccessor: false,
  held: true,
  alert: true,
}

test('the fields of the ring use only bits that speakers without it ignore', () => {
  const without = encodeHeartbeat({ ...FIRST, ring: 0, toSuccessor: false })
  const bytes = encodeHeartbeat({ ...FIRST, alert: true })
  const changed = [...bytes].flatMap((byte, at) => (byte === without[at] ? [] : `${at}: ${byte ^ without[at]!}`))
  assert.deepEqual(changed, ['5: 192', '35: 7'])
  assert.deepEqual(decodeHeartbeat(bytes), { ...FIRST, alert: true })
})

for (const hmacs of [[], [key]])
  test(`with ${hmacs.length} keys, a change of any one field is written and read as in a first packet`, () => {
    for (const [field, value] of Object.entries(OTHER)) {
      const codec = new Codec(hmacs)
      codec.decode(codec.encode(FIRST))
      const packet = { ...FIRST, [field]: value }
      const bytes = encodeHeartbeat(packet, hmacs[0])
      assert.deepEqual(codec.encode(packet), bytes, field)
      assert.deepEqual(codec.decode(bytes), decodeHeartbeat(bytes, ...hmacs), field)
    }
  })

test('a repeated packet with any changed byte is refused', () => {
  const codec = new Codec([key])
  const bytes = codec.encode(FIRST)
  codec.decode(bytes)
  for (const [at, byte] of bytes.entries())
    assert.throws(() => codec.decode(bytes.with(at, byte ^ 1)), { name: 'HeartbeatError' }, `byte ${at}`)
})

test('packets of many series keep their sequence numbers', () => {
  const codec = new Codec([key])
  const sequences = Array.from({ length: 500 }, (_, n) => n)
  const packets = sequences.map(sequence => codec.encode({ ...FIRST, sequence }))
  assert.deepEqual(
    packets.map(bytes => [decodeHeartbeat(bytes, key).sequence, codec.decode(bytes).sequence]),
    sequences.map(sequence => [sequence, sequence]),
  )
})
