import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { test } from 'node:test'
import { NetlinkReader } from '../../../src/adapters/linux/netlink/reader.ts'
import { HOST_AND_BROADCAST, PacketSocket } from '../../../src/adapters/linux/sockets/packet-socket.ts'
import { macBytes } from '../../../src/core/ip/index.ts'
import { waitFor } from '../../../src/lab/wait.ts'
import { ETHERTYPE_ARP } from '../../../src/protocols/ethernet/index.ts'
import { FakeLink } from '../../../src/testing/network/fake-link.ts'
import { backlogDrops } from '../../framework/lab/backlog.ts'
import { enterFreshNetwork } from '../../framework/lab/fresh-network.ts'
import { whyNoRoot } from '../../framework/skip.ts'
import { EVERYONE, frameTo, type LinkPair, LONG_BURST, linkContract, next } from './link.ts'

linkContract('simulated', () => ({ ...FakeLink.pair(), rightMac: Uint8Array.of(2, 0, 0, 0, 0, 2) }))

const skip = whyNoRoot() ?? false
const ip = (...words: string[]) => execFileSync('ip', words)

if (!skip) {
  enterFreshNetwork()
  ip('link', 'add', 'left', 'type', 'veth', 'peer', 'name', 'right')
  // Without ARP the kernel sends no frames of its own.
  for (const name of ['left', 'right']) ip('link', 'set', name, 'arp', 'off', 'up')
}

function vethPair(): LinkPair {
  const interfaces = new NetlinkReader()
  const find = (name: string) => interfaces.current().find(link => link.name === name)!
  const ends = { left: find('left'), right: find('right') }
  interfaces.close()
  const open = (index: number) => new PacketSocket(index, ETHERTYPE_ARP, HOST_AND_BROADCAST)
  return { left: open(ends.left.index), right: open(ends.right.index), rightMac: macBytes(ends.right.mac!) }
}

linkContract('veth pair', vethPair, skip)

test('veth pair: frames of other types and for other hosts are not received', { skip }, async () => {
  const pair = vethPair()
  const stranger = Uint8Array.of(2, 0, 0, 0, 0, 9)
  pair.left.send(frameTo(stranger, 1)) // the kernel marks it OTHERHOST, like frames of a VLAN without an interface
  pair.left.send(frameTo(Uint8Array.of(1, 0, 0x5e, 0, 0, 1), 2)) // multicast
  const ipv4 = frameTo(EVERYONE, 3)
  ipv4.set([8, 0], 12)
  pair.left.send(ipv4)
  pair.left.send(frameTo(EVERYONE, 4))
  assert.equal((await next(pair.right))[59], 4)
  pair.left.close()
  pair.right.close()
})

test('veth pair: frames for a macvlan interface are received only there', { skip }, async t => {
  const pair = vethPair()
  ip(...'link add link right name upper address 02:00:00:00:00:09 type macvlan mode bridge'.split(' '))
  t.after(() => ip('link', 'del', 'upper'))
  ip('link', 'set', 'upper', 'arp', 'off', 'up')
  const interfaces = new NetlinkReader()
  const { index, mac } = interfaces.current().find(({ name }) => name === 'upper')!
  interfaces.close()
  const upper = new PacketSocket(index, ETHERTYPE_ARP, HOST_AND_BROADCAST)
  pair.left.send(frameTo(macBytes(mac!), 1))
  assert.equal((await next(upper))[59], 1)
  pair.left.send(frameTo(EVERYONE, 2))
  assert.equal((await next(pair.right))[59], 2)
  for (const link of [upper, pair.left, pair.right]) link.close()
})

test('veth pair: frames arrive again after the interface was down', { skip }, async () => {
  const pair = vethPair()
  ip('link', 'set', 'right', 'down')
  assert.equal(pair.right.receive(new Uint8Array(128)), -1, 'no frame, and no error')
  assert.throws(() => pair.right.send(frameTo(EVERYONE, 1)), { code: 'ENETDOWN' })
  ip('link', 'set', 'right', 'up')
  let length = -1
  const arrives = () => {
    pair.left.send(frameTo(EVERYONE, 2)) // frames are lost until the kernel has detected the carrier
    length = pair.right.receive(new Uint8Array(128))
    return length >= 0
  }
  await waitFor(arrives)
  assert.equal(length, 60)
  pair.left.close()
  pair.right.close()
})

test('veth pair: the thread that closes sockets does not sleep until the kernel has released them', {
  skip,
}, async () => {
  const sleeps = () =>
    Number(/^voluntary_ctxt_switches:\s+(\d+)/m.exec(readFileSync('/proc/thread-self/status', 'utf8'))![1])
  const descriptorsAndThreads = () => ['fd', 'task'].map(what => readdirSync(`/proc/self/${what}`).length)
  const [descriptors = 0, threads = 0] = descriptorsAndThreads()
  const sockets = Array.from({ length: 30 }, vethPair).flatMap(({ left, right }) => [left, right])
  const before = sleeps()
  for (const socket of sockets) socket.close()
  const slept = sleeps() - before
  assert.ok(slept < sockets.length / 2, `slept ${slept} times`)
  const areGone = () => {
    const [descriptorsNow = 0, threadsNow = 0] = descriptorsAndThreads()
    return descriptorsNow <= descriptors && threadsNow <= threads
  }
  await waitFor(areGone, 'the sockets and their threads to be gone')
})

test('veth pair: opening an interface that does not exist fails with ENODEV', { skip }, () => {
  assert.throws(() => new PacketSocket(2_000_000_000, ETHERTYPE_ARP, HOST_AND_BROADCAST), { code: 'ENODEV' })
})

test('veth pair: a burst of 10,000 frames is buffered, and lost frames of a longer one are counted', {
  skip,
}, () => {
  const pair = vethPair()
  const buffer = new Uint8Array(128)
  const burst = (frames: number) => {
    const before = backlogDrops()
    for (let count = 0; count < frames; count++) pair.left.send(frameTo(EVERYONE, 7))
    let received = 0
    while (pair.right.receive(buffer) >= 0) received++
    const dropped = pair.right.dropped!()
    const missing = frames - received - dropped
    assert.ok(
      missing >= 0 && missing <= backlogDrops() - before,
      `${received} received and ${dropped} dropped, of ${frames}`,
    )
    return dropped
  }
  assert.equal(burst(10_000), 0)
  assert.ok(burst(LONG_BURST) > 0)
  assert.equal(burst(1), 0, 'each lost frame is counted once')
  pair.left.close()
  pair.right.close()
})
