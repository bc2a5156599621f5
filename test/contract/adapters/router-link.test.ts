/** Router advertisements and solicitations on a veth pair, and the filter for other frames. */
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { before, describe, test } from 'node:test'
import { openRouterLink } from '../../../src/adapters/linux/index.ts'
import { HOST_AND_BROADCAST, PacketSocket } from '../../../src/adapters/linux/sockets/packet-socket.ts'
import { systemClock } from '../../../src/adapters/system/clock.ts'
import { type KnownRouters, LinkRouters } from '../../../src/control/speaker/bgp/index.ts'
import { type Mac, parseAddress } from '../../../src/core/ip/index.ts'
import { waitFor } from '../../../src/lab/wait.ts'
import { decodeFrame, ETHERTYPE_IPV6, encodeFrame } from '../../../src/protocols/ethernet/index.ts'
import { decodeRouterPacket, encodeRouterPacket, groupMac } from '../../../src/protocols/ndp/index.ts'
import { FakeInterfaces } from '../../../src/testing/speaker/fake-speaker.ts'
import { currentInterfaces, enterFreshNetwork } from '../../framework/lab/fresh-network.ts'
import { whyNoRoot } from '../../framework/skip.ts'
import { next } from './link.ts'

const ALL_NODES = parseAddress('ff02::1')!.value
const NEIGHBOR_SOLICITATION = 135
/** The offset of the ICMPv6 type in a frame. */
const TYPE_AT = 14 + 40

/** A router advertisement of another host. The tests identify it by its lifetime. */
function advertisement(lifetime: number, destination: Mac = groupMac(ALL_NODES)): Uint8Array {
  const message = { kind: 'router advertisement', hopLimit: 64, lifetime } as const
  const payload = encodeRouterPacket({ source: parseAddress('fe80::1')!.value, destination: ALL_NODES, message })
  return encodeFrame({ destination, source: '02:00:00:00:00:01' as Mac, etherType: ETHERTYPE_IPV6, payload })
}

describe('a router link on a veth pair', { skip: whyNoRoot() ?? false }, () => {
  const interfaces = new FakeInterfaces()
  const find = (name: string) => interfaces.current().find(one => one.name === name)
  const linkLocal = (name: string) => find(name)?.addresses.find(({ address }) => address.value >> 118n === 0x3fan)

  before(async () => {
    enterFreshNetwork()
    execFileSync('ip', ['link', 'add', 'left', 'type', 'veth', 'peer', 'name', 'right'])
    for (const name of ['left', 'right']) execFileSync('ip', ['link', 'set', name, 'up'])
    await waitFor(() => {
      interfaces.set(...currentInterfaces())
      return linkLocal('left') !== undefined && linkLocal('right') !== undefined // after duplicate address detection
    })
  })

  test('the two ends of a link discover each other', async t => {
    const routers = new LinkRouters({ interfaces, clock: systemClock, open: openRouterLink })
    const known = new Map<string, KnownRouters>()
    for (const name of ['left', 'right']) t.after(routers.watch(name, now => known.set(name, now)))
    const others = (name: string) => known.get(name)?.routers ?? []
    await waitFor(() => others('left').length > 0 && others('right').length > 0)
    assert.deepEqual(others('left'), [linkLocal('right')!.address])
    assert.deepEqual(others('right'), [linkLocal('left')!.address])
  })

  test('only router messages to multicast groups and to this host are received', async () => {
    const [sender, link] = [
      new PacketSocket(find('left')!.index, ETHERTYPE_IPV6, HOST_AND_BROADCAST),
      openRouterLink(find('right')!.index),
    ]
    const solicitation = advertisement(1).fill(NEIGHBOR_SOLICITATION, TYPE_AT, TYPE_AT + 1)
    const udp = advertisement(2).fill(17, 14 + 6, 14 + 7)
    const toAnother = advertisement(3, '02:00:00:00:00:99' as Mac)
    for (const frame of [solicitation, udp, toAnother]) sender.send(frame)
    sender.send(advertisement(4))
    sender.send(advertisement(5, find('right')!.mac!))
    const lifetimes: number[] = []
    while (lifetimes.at(-1) !== 5) {
      const { message } = decodeRouterPacket(decodeFrame(await next(link, 512)).payload) // nothing else can be decoded
      if (message.kind === 'router advertisement') lifetimes.push(message.lifetime) // the kernel may solicit
    }
    assert.deepEqual(lifetimes, [4, 5])
    sender.close()
    link.close()
  })

  test('opening an interface that does not exist fails with ENODEV', () => {
    assert.throws(() => openRouterLink(2_000_000_000), { code: 'ENODEV' })
  })
})
