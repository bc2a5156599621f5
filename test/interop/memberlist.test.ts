// Sessions with real Go peers: Debian's serf (memberlist, encrypted and plain) and prometheus-alertmanager.
// Needs root.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { waitFor } from '../../src/lab/index.ts'
import { KEY, Net, type Ours, type Serf, whyNoPeers } from './memberlist-net.ts'

const skip = whyNoPeers()

function scenario(name: string, run: (net: Net) => Promise<void>): void {
  test(name, { skip }, async () => {
    const net = new Net()
    try {
      await run(net)
    } finally {
      await net.close()
    }
  })
}

const same = (members: Map<string, string>, names: readonly string[]) =>
  members.size === names.length && names.every(name => members.get(name) === 'alive')

async function oneView(peers: readonly (Serf | Ours)[], names: readonly string[]): Promise<void> {
  for (const peer of peers)
    await waitFor(async () => same(await peer.members(), names), `all to see ${names.join(', ')} alive`, 30_000)
}

for (const [how, key] of [
  ['plain', undefined],
  ['encrypted', KEY],
] as const) {
  const encryption = key ? [`-encrypt=${key}`] : []

  scenario(`serf, ${how}: joined both ways, one view, no error on either side`, async net => {
    const [first, second] = [await net.serf(1, encryption), await net.serf(2, encryption)]
    const ours = await net.ours(3, key ? { key } : {})
    await first.join(net.addressOf(2))
    assert.deepEqual(await ours.join(net.addressOf(1)), { joined: true })
    await oneView([ours, first, second], ['ours-3', 'serf-1', 'serf-2'])
    const late = await net.serf(4, encryption)
    await late.join(net.addressOf(3)) // serf dials us
    await oneView([ours, first, second, late], ['ours-3', 'serf-1', 'serf-2', 'serf-4'])
    for (const peer of [first, second, late]) assert.equal(peer.find(/\[(ERR|ERROR|WARN)\]/), undefined)
    assert.equal(ours.find(/"log":"(error|warn)"/), undefined)
  })

  scenario(`serf, ${how}: a kill is suspected, then failed, both ways; a leave is known at once`, async net => {
    const [serf, observer] = [await net.serf(1, encryption), await net.serf(2, encryption)]
    const [killed, stays, leaves] = [await net.ours(3, { key }), await net.ours(4, { key }), await net.ours(5, { key })]
    for (const peer of [killed, stays, leaves]) assert.equal((await peer.join(net.addressOf(1))).joined, true)
    await observer.join(net.addressOf(1))
    await oneView([serf, observer, stays], ['ours-3', 'ours-4', 'ours-5', 'serf-1', 'serf-2'])

    // Chance decides which member probes first. The others learn of the failure by gossip.
    const suspected = (name: string) => {
      const line = new RegExp(`Suspect ${name} has failed`)
      return waitFor(() => [serf, observer, stays, leaves].some(peer => peer.find(line, 0)), `a suspicion of ${name}`)
    }

    const killedAt = Date.now()
    await killed.kill()
    soon(killedAt, await serf.said(/EventMemberFailed: ours-3/, killedAt))
    await suspected('ours-3')

    const serfKilledAt = Date.now()
    await observer.kill()
    soon(serfKilledAt, await stays.said(/"NodeLeave","node":"serf-2"/, serfKilledAt))
    await suspected('serf-2')

    const left = Date.now()
    await leaves.leave()
    const gone = await serf.said(/EventMember(Failed|Leave): ours-5/, left)
    assert.ok(gone.at - left < 4000, `left after ${gone.at - left} ms`)
    await waitFor(async () => (await stays.members()).get('ours-5') === 'left', 'ours-4 to see that ours-5 left')
  })
}

/**
 * A crash: not before a suspicion can have ended, not later than a few probes and the suspicion take. That is 5 to 9 s;
 * here it may be 20, because a busy machine answers probes late, and speed is no matter of tests.
 */
function soon(killedAt: number, { at, text }: { at: number; text: string }): void {
  assert.ok(at - killedAt > 4000 && at - killedAt < 20_000, `${text} after ${at - killedAt} ms`)
}

scenario('UDP cut and TCP open: nobody is declared dead, and both sides say so', async net => {
  const [serf, ours] = [await net.serf(1), await net.ours(2)]
  await ours.join(net.addressOf(1))
  await oneView([serf, ours], ['ours-2', 'serf-1'])
  const at = Date.now()
  net.drop(
    'ip saddr 10.77.0.1 ip daddr 10.77.0.2 meta l4proto udp',
    'ip saddr 10.77.0.2 ip daddr 10.77.0.1 meta l4proto udp',
  )
  await ours.said(/Was able to connect to serf-1 over TCP but UDP probes failed, network may be misconfigured/, at)
  await serf.said(/Was able to connect to ours-2 (over TCP )?but (UDP|other) probes failed/, at)
  await waitFor(() => Date.now() - at > 7000, 'seven seconds to pass') // longer than a suspicion lasts
  assert.deepEqual([...(await serf.members()).values()], ['alive', 'alive'])
  assert.equal(ours.find(/NodeLeave/, at), undefined)
})

scenario('the path between two is cut: a third one relays, and nobody is suspected', async net => {
  const [cut, helper, ours] = [await net.serf(1), await net.serf(2), await net.ours(3)]
  await helper.join(net.addressOf(1))
  await ours.join(net.addressOf(2))
  await oneView([cut, helper, ours], ['ours-3', 'serf-1', 'serf-2'])
  const at = Date.now()
  net.drop('ip saddr 10.77.0.1 ip daddr 10.77.0.3', 'ip saddr 10.77.0.3 ip daddr 10.77.0.1')
  // On a busy machine a relayed answer can be late: then the probe is repeated over TCP, which counts for nothing here.
  let relayed = 0
  for (let probes = 0, since = at; probes < 20 && relayed < 3; probes++) {
    const failed = await ours.said(/Failed UDP ping: serf-1 \(timeout reached\)/, since + 1)
    relayed = [ours, cut].some(peer => peer.find(/Was able to connect/, since)) ? 0 : relayed + 1
    since = failed.at
  }
  assert.equal(relayed, 3, 'three probes in a row that the third one relays')
  assert.equal(ours.find(/Suspect serf-1/, at), undefined)
  assert.equal(cut.find(/Suspect ours-3/, at), undefined)
  await oneView([cut, helper, ours], ['ours-3', 'serf-1', 'serf-2'])
})

scenario('cut off for a moment: suspected, and refuted in time, both ways', async net => {
  const [serf, ours] = [await net.serf(1), await net.ours(2)]
  await ours.join(net.addressOf(1))
  await oneView([serf, ours], ['ours-2', 'serf-1'])
  const at = Date.now()
  net.drop('tcp dport 7946', 'udp dport 7946')
  await ours.said(/Suspect serf-1 has failed, no acks received/, at)
  await serf.said(/Suspect ours-2 has failed/, at)
  net.drop()
  await ours.said(/Refuting a suspect message \(from: serf-1\)/, at)
  await serf.said(/Refuting a suspect message \(from: ours-2\)/, at)
  await oneView([serf, ours], ['ours-2', 'serf-1'])
  assert.equal(ours.find(/NodeLeave/), undefined)
  assert.equal(serf.find(/EventMemberFailed/), undefined)
})

scenario('two hundred nodes in compressed, encrypted states and in packets of 8 kB', async net => {
  // A probe would make an invented node suspect, and serf does not add a node that is suspect when it joins.
  const ours = await net.ours(1, { key: KEY, config: { udpBufferSize: 8000, probeIntervalMs: 3_600_000 } })
  ours.write('invent 200')
  await waitFor(async () => (await ours.members()).size === 201, 'ours to know 201 nodes')
  const serf = await net.serf(2, [`-encrypt=${KEY}`])
  await serf.join(net.addressOf(1))
  await waitFor(async () => (await serf.members()).size === 202, 'serf to know 202 nodes')
  const second = await net.ours(3, { key: KEY })
  assert.deepEqual(await second.join(net.addressOf(2)), { joined: true }) // serf's state, compressed by Go
  const { size } = await second.members()
  assert.ok(size > 190, `${size} nodes: serf may have given up a few of the invented ones`)
})

scenario('another key: the stream is refused with a reason, packets are dropped', async net => {
  const serf = await net.serf(1, [`-encrypt=${KEY}`])
  const [other, plain] = [await net.ours(2, { key: 'Dw4NDAsKCQgHBgUEAwIBAA==' }), await net.ours(3)]
  assert.equal((await other.join(net.addressOf(1))).joined, false)
  assert.equal((await plain.join(net.addressOf(1))).joined, false)
  await assert.rejects(serf.join(net.addressOf(3)))
  await assert.rejects(serf.join(net.addressOf(2)))
  assert.deepEqual([...(await serf.members()).keys()], ['serf-1'])
  assert.deepEqual([[...(await other.members()).keys()], [...(await plain.members()).keys()]], [['ours-2'], ['ours-3']])
})

scenario('alertmanager joins us and we join it; a kill is noticed; its user messages harm nothing', async net => {
  const ours = await net.ours(1, { serf: false })
  const first = await net.alertmanager(2, 1)
  await waitFor(async () => (await ours.members()).size === 2, 'alertmanager to join us')
  await net.alertmanager(3)
  assert.deepEqual(await ours.join(net.addressOf(3)), { joined: true })
  await waitFor(async () => same(await ours.members(), [...(await ours.members()).keys()]), 'all to be alive')
  assert.equal((await ours.members()).size, 3)
  const at = Date.now()
  await first.kill()
  const { at: noticed } = await ours.said(/"event":"NodeLeave"/, at)
  assert.ok(noticed - at > 3000 && noticed - at < 20_000, `after ${noticed - at} ms`)
})
