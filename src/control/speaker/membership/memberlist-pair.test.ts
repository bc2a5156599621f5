/** Two speakers with memberlist alone: what they learn of each other, and how they change keys. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { aesGcm } from '../../../adapters/system/aead.ts'
import { parseAddress, parseMac } from '../../../core/ip/index.ts'
import { STARTING, silent } from '../../../ports/index.ts'
import { FAST_LAN } from '../../../protocols/memberlist/index.ts'
import { FakeNetwork } from '../../../testing/network/fake-network.ts'
import { FakeStreams } from '../../../testing/network/fake-stream.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { FakeRandom } from '../../../testing/system/fake-random.ts'
import { MemberlistMembership } from './memberlist.ts'

const NAME = 'worker-2.example.com'
const [A, B, STRANGER] = ['10.0.0.1', '10.0.0.2', '10.0.0.9']
const PORT = 7946
const KEYS = { old: aesGcm(new Uint8Array(16)), new: aesGcm(new Uint8Array(16).fill(1)) }
const keyringOf = (...names: (keyof typeof KEYS)[]) => ({
  keys: names.map(name => KEYS[name]),
  verifyIncoming: true,
  sealOutgoing: true,
})

async function pair() {
  const clock = new FakeClock()
  const random = new FakeRandom(1)
  const network = new FakeNetwork(clock, random)
  const streams = new FakeStreams(clock, random)
  const speaker = (node: string, ip: string) =>
    new MemberlistMembership({
      node,
      address: parseAddress(ip)!,
      port: PORT,
      open: async () => network.open(ip, PORT),
      streams: streams.host(parseAddress(ip)!),
      config: FAST_LAN,
      keyring: keyringOf('old'),
      peers: [A, B],
      clock,
      random,
      log: silent,
    })
  const [a, b] = [speaker('a', A), speaker(NAME, B)]
  const wait = () => clock.advanceAsync(1500, 20)
  assert.deepEqual([a.ready(), a.present().size], ['waiting to join the other speakers', 0])
  await Promise.all([a.start(), b.start()])
  await wait()
  return { a, b, network, wait, speaker }
}

test('a speaker is known by its MAC, is not suspect while it answers, and is gone when it has left', async () => {
  const { a, b, wait } = await pair()
  const mac = parseMac('02:00:00:00:00:02')!
  b.setStatus({ ...STARTING, stable: false, macs: [mac] })
  await wait()
  assert.deepEqual([a.speakers().get(mac), a.present().get(NAME)?.suspect], [NAME, false])
  await Promise.all([b.stop(), wait()])
  assert.deepEqual([a.present().has(NAME), a.gone().get(NAME)], [false, 'left'])
})

test('the MAC of a machine that changes its node name belongs to the speaker that runs', async () => {
  const { a, b, wait, speaker } = await pair()
  const mac = parseMac('02:00:00:00:00:02')!
  let running = b
  for (const name of ['renamed', NAME]) {
    await Promise.all([running.stop(), wait()])
    running = speaker(name, B)
    running.setStatus({ ...STARTING, stable: false, macs: [mac] })
    await Promise.all([running.start(), wait()])
    assert.equal(a.speakers().get(mac), name)
  }
})

test('no packet is refused during a key rotation, and afterwards the old key is', async () => {
  const { a, b, wait } = await pair()
  for (const keyring of [keyringOf('old', 'new'), keyringOf('new', 'old'), keyringOf('new')])
    for (const speaker of [a, b]) {
      speaker.keyring = keyring
      await wait()
    }
  assert.deepEqual([a.refused.recent(), b.refused.recent()], [[], []])
  b.keyring = keyringOf('old')
  await wait()
  assert.partialDeepStrictEqual(a.refused.recent(), [{ code: 'BAD_KEY', from: B }])
})

test("a stranger's packets do not use up the rate limit of a speaker", async () => {
  const { a, network, wait } = await pair()
  const stranger = network.open(STRANGER, PORT)
  for (let sent = 0; sent < 600; sent++) stranger.send(new Uint8Array(1), A, PORT)
  network.open(B, PORT + 1).send(new Uint8Array(1), A, PORT)
  await wait()
  assert.deepEqual(
    a.refused.recent().flatMap(({ code, from }) => (code === 'RATE_LIMITED' ? from : [])),
    [STRANGER],
  )
})
