// Changes of network interfaces while the layer 2 responder runs, tested by a client on the same segment.
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import type { Mac } from '../../../src/core/ip/index.ts'
import { waitFor } from '../../../src/lab/wait.ts'
import type { TestLink } from '../../framework/lab/arp-node.ts'
import { BRIDGE, buildSegment, Client, ip, Node, tearDown } from '../../framework/lab/arp-segment.ts'
import { whyNoRoot } from '../../framework/skip.ts'
import { NdpClient } from './ndp-client.ts'

const IPV4 = '10.77.0.240'
const IPV6 = '2001:db8::f'
/** Announced only on the interface `lan`, which exists after eth0 is renamed. */
const IPV4_OF_LAN = '10.77.0.241'
const IPV6_OF_LAN = '2001:db8::a1'
const TABLE: [ip: string, interfaces: 'all' | string[]][] = [
  [IPV4, 'all'],
  [IPV6, 'all'],
  [IPV4_OF_LAN, ['lan']],
  [IPV6_OF_LAN, ['lan']],
]
/** Announced after the others. Its rounds show when the announcements of the others are over. */
const LAST = '10.77.0.242'

describe('changes of network interfaces', { skip: whyNoRoot() ?? false }, () => {
  let client: Client
  let ndp: NdpClient
  let node: Node

  before(async () => {
    buildSegment()
    client = new Client()
    node = await Node.start('a')
    ndp = await NdpClient.open()
    await node.update(...TABLE)
    await ndp.resolve(IPV6)
  })
  after(async () => {
    ndp?.close()
    await tearDown()
  })

  /** Waits until the main thread has an interface in the given state. */
  const known = (name: string, matches: (link: TestLink) => boolean, from: number) =>
    node.line(({ links = [] }) => (links as TestLink[]).some(link => link.name === name && matches(link)), from)

  /** Waits until ARP and NDP announce the addresses with this MAC, and checks the replies to requests. */
  async function announcesWith(mac: Mac, ipv4 = IPV4, ipv6 = IPV6): Promise<void> {
    await waitFor(() => client.gratuitous(ipv4).includes(mac), `gratuitous ARP with ${mac}`)
    const isAnnounced = () => ndp.advertised(ipv6).some(message => !message.solicited && message.mac === mac)
    await waitFor(isAnnounced, `unsolicited neighbor advertisements with ${mac}`)
    assert.equal(await client.resolve(ipv4), mac)
    assert.equal((await ndp.resolve(ipv6)).mac, mac)
  }

  /** Before Linux 6.2 an interface must be down to be renamed. */
  function rename(from: string, to: string): void {
    try {
      node.setLink(from, 'name', to)
    } catch {
      for (const words of [`${from} down`, `${from} name ${to}`, `${to} up`]) node.setLink(words)
    }
  }

  /** Discards received packets. Returns the number of output lines of the node so far. */
  function clearReceived(): number {
    client.clear()
    ndp.clear()
    return node.lines.length
  }

  test('an interface that goes down loses its responders, and announces its addresses when it is back', async () => {
    const from = clearReceived()
    node.setLink('eth0 down')
    await known('eth0', ({ up }) => !up, from)
    for (const protocol of ['ARP', 'NDP']) await node.logged(`delete${protocol}Responder`, from)
    clearReceived()
    node.setLink('eth0 up')
    await announcesWith(node.mac())
  })

  test('an interface announces its addresses again when its carrier returns', async () => {
    // After the last round, the announcements of the other addresses are over too.
    await client.untilLastRound(LAST, () => node.update(...TABLE, [LAST, 'all']))
    const from = clearReceived()
    ip('-n', BRIDGE, 'link set port-a down')
    await known('eth0', ({ up, carrier }) => up && !carrier, from)
    clearReceived()
    ip('-n', BRIDGE, 'link set port-a up')
    await known('eth0', ({ carrier }) => carrier, from)
    await announcesWith(node.mac())
    const deleted = node.lines
      .slice(from)
      .filter(({ fields }) => (fields as { event?: string })?.event?.match(/delete/))
    assert.deepEqual(deleted, [], 'a lost carrier does not close the responders')
  })

  test('an interface is silent until it receives a packet, because the switch port may not forward yet', async () => {
    const from = clearReceived()
    // With a link-local address, the port itself would send a packet within a second (RFC 4862 section 5.4.2).
    ip('-n', BRIDGE, 'link set port-a addrgenmode none')
    ip('-n', BRIDGE, 'link set port-a nomaster down')
    await known('eth0', ({ carrier }) => !carrier, from)
    ip('-n', BRIDGE, 'link set port-a up')
    await known('eth0', ({ carrier, isSilent }) => carrier && isSilent === true, from)
    const later = node.lines.length
    ip('-n', BRIDGE, 'link set port-a master br0')
    await announcesWith(node.mac())
    await known('eth0', ({ carrier, isSilent }) => carrier && isSilent === undefined, later)
  })

  test('a new MAC address is announced and used in replies', async () => {
    clearReceived()
    const mac = '02:42:0a:4d:00:99' as Mac
    node.setLink('eth0 address', mac)
    await announcesWith(mac)
  })

  test('a renamed interface announces the addresses for its new name, not those for the old', async () => {
    const from = clearReceived()
    rename('eth0', 'lan')
    await known('lan', () => true, from)
    await announcesWith(node.mac('lan'), IPV4_OF_LAN, IPV6_OF_LAN)
    const back = node.lines.length
    rename('lan', 'eth0')
    await known('eth0', () => true, back)
    clearReceived()
    await waitFor(() => {
      for (const address of [IPV4_OF_LAN, IPV4]) client.sendRequest(address)
      for (const address of [IPV6_OF_LAN, IPV6]) ndp.solicit(address)
      return client.answers(IPV4).length > 0 && ndp.advertised(IPV6).length > 0
    }, 'replies for the addresses that are announced on all interfaces')
    assert.deepEqual([...client.answers(IPV4_OF_LAN), ...ndp.advertised(IPV6_OF_LAN)], [])
  })

  test('NDP sends from a link-local address of the interface, changes to another, and stops without one', async () => {
    const address = (...words: string[]) => ip('-n', node.namespace, '-6 addr', ...words, 'dev eth0')
    const from = clearReceived()
    address('flush scope link')
    await node.logged('deleteNDPResponder', from)
    assert.equal(await client.resolve(IPV4), node.mac(), 'ARP needs no link-local address')
    clearReceived()
    address('add fe80::a/64 nodad')
    const isAnnounced = () => ndp.advertised(IPV6).some(message => !message.solicited && message.from === 'fe80::a')
    await waitFor(isAnnounced, 'an announcement from fe80::a')
    assert.equal((await ndp.resolve(IPV6)).from, 'fe80::a')
    address('add fe80::b/64 nodad')
    address('del fe80::a/64')
    await waitFor(() => {
      ndp.solicit(IPV6)
      return ndp.advertised(IPV6).some(({ from }) => from === 'fe80::b')
    }, 'a reply from fe80::b')
    assert.equal((await ndp.resolve(IPV6)).from, 'fe80::b')
  })

  test('the node notices addresses that are added to an interface or removed', async () => {
    for (const own of ['10.77.0.2', '2001:db8::2']) {
      const bits = own.includes(':') ? 64 : 24
      const from = node.lines.length
      ip('-n', node.namespace, `addr add ${own}/${bits} dev eth0${bits === 64 ? ' nodad' : ''}`)
      await known('eth0', ({ addresses }) => addresses.includes(own), from)
      const added = node.lines.length
      ip('-n', node.namespace, `addr del ${own}/${bits} dev eth0`)
      await known('eth0', ({ addresses }) => !addresses.includes(own), added)
    }
  })

  test('an interface that is deleted and created again announces with its new MAC address', async () => {
    const before = node.mac()
    const from = clearReceived()
    ip('-n', node.namespace, 'link del eth0')
    await node.line(({ interfaces }) => (interfaces as string[] | undefined)?.includes('eth0') === false, from)
    node.addInterface('eth0')
    assert.notEqual(node.mac(), before)
    await announcesWith(node.mac())
  })
})
