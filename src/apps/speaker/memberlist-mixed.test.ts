// Speakers whose releases derive different keys from one Secret, on a simulated network.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { aesGcm } from '../../adapters/system/aead.ts'
import { MemberlistMembership } from '../../control/speaker/membership/index.ts'
import { parseAddress } from '../../core/ip/index.ts'
import { FAST_LAN, type Keyring, LAN, Memberlist } from '../../protocols/memberlist/index.ts'
import { FakeNetwork } from '../../testing/network/fake-network.ts'
import { FakeStreams } from '../../testing/network/fake-stream.ts'
import { FakeClock } from '../../testing/system/fake-clock.ts'
import { FakeLog } from '../../testing/system/fake-log.ts'
import { FakeRandom } from '../../testing/system/fake-random.ts'
import { keyringOf } from './memberlist-keys.ts'

const PORT = 7946
const SECRET = 'abc'
const PADDED = only('616263e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b78')
/** The SHA-256 of the secret: FIPS 180-2 appendix B.1. */
const HASHED = only('ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad')
const UPSTREAM = { '0.15.2': PADDED, '0.16.2': HASHED }
const ROTATION = [[SECRET, 'new'], ['new', SECRET], ['new']]

function only(hex: string): Keyring {
  return { keys: [aesGcm(Buffer.from(hex, 'hex'))], verifyIncoming: true, sealOutgoing: true }
}

function ourKeys(secrets: readonly string[]): Keyring | undefined {
  const files = secrets.map(text => Buffer.from(text))
  return keyringOf(files, LAN)
}

const addressOf = (node: number): string => `10.0.0.${node}`

class Cluster {
  readonly clock = new FakeClock()
  readonly log = new FakeLog()
  readonly random = new FakeRandom(1)
  readonly network = new FakeNetwork(this.clock, this.random)
  readonly streams = new FakeStreams(this.clock, this.random)
  readonly #running = new Map<number, { size(): number; stop(): Promise<unknown> }>()

  async ours(node: number, joins: readonly number[], keyring = ourKeys([SECRET])): Promise<MemberlistMembership> {
    const address = parseAddress(addressOf(node))!
    const speaker = new MemberlistMembership({
      node: `node${node}`,
      address,
      port: PORT,
      config: FAST_LAN,
      clock: this.clock,
      random: this.random,
      log: this.log,
      keyring,
      peers: joins.map(addressOf),
      streams: this.streams.host(address),
      open: async () => this.network.open(addressOf(node), PORT),
    })
    await speaker.start()
    this.#running.set(node, { size: () => speaker.present().size, stop: () => speaker.stop() })
    return speaker
  }

  /** It has one key and no meta, joins once, and is killed without leaving, as upstream's chart does it. */
  async upstream(node: number, joins: readonly number[], keyring: Keyring): Promise<void> {
    const address = parseAddress(addressOf(node))!
    const { connect, listen } = this.streams.host(address)
    const socket = this.network.open(addressOf(node), PORT)
    const { clock, random, log } = this
    const options = { name: `node${node}`, address, port: PORT, config: LAN, clock, random, log, socket, connect }
    const list = new Memberlist(options, keyring)
    const listener = await listen({ address, port: PORT }, stream => list.accept(stream))
    list.start()
    for (const other of joins) void list.join(parseAddress(addressOf(other))!, PORT)
    const stop = () => {
      list.shutdown()
      return Promise.all([socket.close(), listener.close()])
    }
    this.#running.set(node, { size: () => list.present().length, stop })
  }

  async stop(node: number): Promise<void> {
    await Promise.all([this.#running.get(node)!.stop(), this.run(1000)])
  }

  run(ms: number): Promise<void> {
    return this.clock.advanceAsync(ms, 50)
  }

  logged(pattern: RegExp): string[] {
    return this.log.lines.map(({ fields }) => String(fields.msg)).filter(msg => pattern.test(msg))
  }

  /** All see each other, and from then on every probe is answered by UDP. */
  async staysWhole(): Promise<void> {
    await this.run(2000)
    this.log.lines.length = 0
    for (const ms of [0, 6000]) {
      await this.run(ms)
      for (const [node, { size }] of this.#running) assert.equal(size(), this.#running.size, `members of node${node}`)
    }
    assert.deepEqual(this.logged(/Failed UDP ping/), [])
  }
}

for (const [version, key] of Object.entries(UPSTREAM)) {
  test(`from upstream ${version} to ours and back, node by node, the speakers stay one cluster`, async () => {
    const cluster = new Cluster()
    const nodes = [1, 2, 3]
    for (const node of nodes) await cluster.upstream(node, nodes.slice(0, node - 1), key)
    await cluster.staysWhole()
    for (const release of ['ours', 'upstream'])
      for (const node of nodes) {
        const others = nodes.filter(other => other !== node)
        await cluster.stop(node)
        await (release === 'ours' ? cluster.ours(node, others) : cluster.upstream(node, others, key))
        await cluster.staysWhole()
      }
  })

  test(`the first join of ${version} succeeds, and so does the first probe of a member that it names`, async () => {
    const cluster = new Cluster()
    for (const node of [1, 2, 3, 4, 5, 6, 7, 8]) await cluster.upstream(node, node === 1 ? [] : [1], key)
    await cluster.staysWhole()
    const speaker = await cluster.ours(9, [1])
    await cluster.run(5000)
    assert.equal(speaker.present().size, 9)
    assert.deepEqual(cluster.logged(/partial join|Failed UDP ping/), [])
    assert.deepEqual(speaker.refused.recent(), [])
    cluster.log.lines.length = 0
    await cluster.run(15_000)
    assert.deepEqual(cluster.logged(/Decrypt/), [], 'a member that has answered gets only its own key')
  })

  test(`upstream ${version}, which does not reload the Secret, stays a member while its key is in a file`, async () => {
    const cluster = new Cluster()
    await cluster.upstream(1, [], key)
    const speaker = await cluster.ours(2, [1])
    for (const secrets of ROTATION.slice(0, 2)) {
      speaker.keyring = ourKeys(secrets)
      await cluster.staysWhole()
    }
    speaker.keyring = ourKeys(['new'])
    cluster.log.lines.length = 0
    await cluster.run(15_000)
    assert.equal(speaker.present().size, 1)
    assert.notDeepEqual(cluster.logged(/Marking node2 as failed/), [])
  })
}

test('a member that restarts with the other key is followed, also if it joins nobody', async () => {
  const cluster = new Cluster()
  await cluster.ours(1, [2])
  for (const key of [PADDED, HASHED, PADDED]) {
    await cluster.upstream(2, [], key)
    await cluster.run(65_000) // it learns of node1 in a regular push/pull
    await cluster.staysWhole()
    await cluster.stop(2)
  }
})

test('a speaker that has only the padded key gets nothing that it cannot decrypt', async () => {
  const cluster = new Cluster()
  const earlier = [await cluster.ours(1, [], PADDED), await cluster.ours(2, [1], PADDED)]
  await cluster.staysWhole()
  await cluster.ours(3, [1])
  await cluster.staysWhole()
  for (const speaker of earlier) assert.deepEqual(speaker.refused.recent(), [])
})

test('our speakers refuse no packet while their key is rotated, one speaker after the other', async () => {
  const cluster = new Cluster()
  const speakers = [await cluster.ours(1, [2]), await cluster.ours(2, [1])]
  for (const secrets of ROTATION)
    for (const speaker of speakers) {
      speaker.keyring = ourKeys(secrets)
      await cluster.staysWhole()
      assert.deepEqual(speaker.refused.recent(), [])
    }
})

test('a speaker with another secret is reported although it only answers, and strangers do not hide it', async () => {
  const cluster = new Cluster()
  await cluster.upstream(1, [], HASHED)
  const speaker = await cluster.ours(2, [1], ourKeys(['another']))
  await cluster.run(500)
  await cluster.stop(1)
  for (const stranger of [98, 99]) {
    cluster.network.open(addressOf(stranger), PORT).send(new Uint8Array(40), addressOf(2), PORT)
    await cluster.run(100)
  }
  const refused = speaker.refused.recent().map(({ code, from }) => `${code} ${from}`)
  assert.deepEqual(refused, ['BAD_KEY 10.0.0.1', 'BAD_KEY 10.0.0.99'])
})
