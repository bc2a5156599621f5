import assert from 'node:assert/strict'
import { test } from 'node:test'
import { node, object } from '../../testing/kubernetes/cluster-objects.ts'
import { Pseudonyms } from './index.ts'

test('a pseudonym names the kind, and a name that two kinds share has one', () => {
  const kinds = ['IPAddressPool', 'L2Advertisement', 'BGPAdvertisement', 'BGPPeer', 'BFDProfile', 'Community', 'Pod']
  const objects = kinds.map((kind, index) => object('v1', kind, { name: `x${index}` }))
  assert.equal(
    new Pseudonyms([...objects, node('x0')]).in('x0 x1 x2 x3 x4 x5 x6'),
    'pool-1 l2adv-1 bgpadv-1 peer-1 bfd-1 community-1 x6',
  )
})

const NAMES: [names: string[], text: string, anonymous?: string][] = [
  [['default', 'metallb-system', 'webhook-service', 'frr-k8s'], 'default metallb-system webhook-service frr-k8s'],
  [['my-node', 'node7'], 'my-node node7', 'node-1 node-2'],
  [['a.example'], 'a.example a-example xa.example', 'node-1 a-example xa.example'],
  [['0'], 'on 0', 'on node-1'],
]
for (const [names, text, anonymous = text] of NAMES)
  test(`the names ${names.join(', ')}`, () => {
    const nodes = names.map(name => ({ ...node(name), spec: { taints: [null] } }))
    assert.equal(new Pseudonyms(nodes).in(text), anonymous)
  })

const TEXTS: [name: string, text: string, anonymous?: string][] = [
  ['the shortest prefixes that name somebody', '198.18.0.0/16 2a00:1:2::/48', '10.1.0.0/16 2001:db8:1::/48'],
  ['shorter prefixes', '198.18.0.0/15 2a00:1:2::/47'],
  ['netmasks and multicast', '255.255.255.0 224.0.0.5 0.0.0.0 0.1.2.3 ff02::1:ff00:1 :: ::1 ::2'],
  ['the last unicast addresses', '223.1.2.3 fd00:1:2:3::4', '10.1.2.3 2001:db8:1:3::4'],
  ['numbers that are no addresses', '1.2.3.4.5 1.2.3.4567 1198.18.0.1 300.1.2.3/24'],
  [
    'one subnet, and another',
    '2a00:1:2:a::1 2a00:1:2:b::1 2a00:1:3::1',
    '2001:db8:1:a::1 2001:db8:1:b::1 2001:db8:2::1',
  ],
  [
    'IPv6 addresses made from MACs',
    '2a00:1:2:a:5054:ff:fe12:3456 2a00:1:2:b:5054:ff:fe12:3456 2a00:1:2:a:5054:ff:fe12:3457',
    '2001:db8:1:a:200:ff:fe00:1 2001:db8:1:b:200:ff:fe00:1 2001:db8:1:a:200:ff:fe00:2',
  ],
  ['a MAC in both spellings', '52:54:00:AB:ff:ff 52:54:00:ab:ff:ff', '02:00:00:00:00:01 02:00:00:00:00:01'],
  ['MACs of groups', '33:33:ff:00:00:01 01:00:5e:00:00:05 00:00:00:00:00:00'],
  ['private AS numbers', 'AS 64512, AS 65534, AS 4200000000'],
  [
    'public AS numbers',
    '"asn":"64511" router bgp 65535 remote-as 4199999999',
    '"asn":"4200000001" router bgp 4200000002 remote-as 4200000003',
  ],
]
for (const [name, text, anonymous = text] of TEXTS)
  test(`${name} ${anonymous === text ? 'stay' : 'change'}`, () => assert.equal(new Pseudonyms([]).in(text), anonymous))
