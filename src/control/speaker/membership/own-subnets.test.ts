import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseAddress } from '../../../core/ip/index.ts'
import type { NetworkInterface } from '../../../ports/index.ts'
import { anInterface, FakeInterfaces } from '../../../testing/speaker/fake-speaker.ts'
import { OwnSubnets } from './own-subnets.ts'

function link(name: string, ...cidrs: string[]): NetworkInterface {
  const addresses = cidrs.map(cidr => {
    const [ip, length] = cidr.split('/')
    return { address: parseAddress(ip!)!, length: Number(length) }
  })
  return anInterface(name, { addresses })
}

const LAN = link('eth0', '192.0.2.11/24', '192.0.2.5/24', 'fe80::1/64')
const DMZ = link('eth1', '198.51.100.11/24', '2001:db8::11/64', 'fe80::1/64')
const ALL = '192.0.2.0/24 198.51.100.0/24 2001:db8::/64'

/** Starts with both links. The result sets other links, and returns what that has published. */
function open() {
  const interfaces = new FakeInterfaces()
  const published: string[] = []
  interfaces.set(LAN, DMZ)
  new OwnSubnets({
    address: parseAddress('192.0.2.11')!,
    interfaces,
    excludes: name => name === 'cni0',
    publish: (subnets, withoutNdp) => published.push([...subnets, ...withoutNdp].join(' ')),
  }).start()
  assert.deepEqual(published.splice(0), [ALL])
  return (...links: NetworkInterface[]) => {
    interfaces.set(...links)
    return published.splice(0)
  }
}

test('a subnet goes with the carrier, and returns when a host was heard', () => {
  const set = open()
  assert.deepEqual(set(LAN, { ...DMZ, carrier: false }), ['192.0.2.0/24'])
  assert.deepEqual(set(LAN, { ...DMZ, isSilent: true }), [])
  assert.deepEqual(set(LAN, DMZ), [ALL])
})

test('links of Pods, host addresses and links on which nothing is announced publish nothing', () => {
  const set = open()
  const pods = Array.from({ length: 250 }, (_, i) => link(`pod${i}`, `10.244.${i}.1/${30 + (i % 3)}`, 'fe80::2/64'))
  const ipvs = link('kube-ipvs0', '203.0.113.1/32', '2001:db8:1::1/128', 'fe80::3/64')
  const tunnel = { ...link('wg0', '10.9.0.1/24'), noArp: true }
  assert.deepEqual(set(DMZ, LAN, ipvs, tunnel, link('cni0', '10.245.0.1/24'), ...pods), [])
  assert.deepEqual(set(LAN, DMZ), [])
})

test('a short loss of the link between the speakers moves nothing', () => {
  const set = open()
  assert.deepEqual(set({ ...LAN, carrier: false }, { ...DMZ, carrier: false }), [])
  assert.deepEqual(set({ ...LAN, isSilent: true }, { ...DMZ, isSilent: true }), [])
})

test('a node without its memberlist address keeps its subnets, since all nodes may have lost theirs', () => {
  const set = open()
  assert.deepEqual(set(link('eth0')), [])
  assert.deepEqual(set(LAN), ['192.0.2.0/24'])
})

test('a link without a link-local address is in no IPv6 subnet, and is named', () => {
  const set = open()
  assert.deepEqual(set(LAN, DMZ, link('vlan5')), [`${ALL} vlan5`])
  assert.deepEqual(set(LAN, link('eth1', '2001:db8::11/64')), ['192.0.2.0/24 * eth1'])
  assert.deepEqual(set(LAN), ['192.0.2.0/24'])
  assert.deepEqual(set(link('eth0', '192.0.2.11/24')), ['192.0.2.0/24 * eth0'])
})
