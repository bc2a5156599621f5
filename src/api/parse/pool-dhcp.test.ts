import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseConfig } from './index.ts'

function parse(values: Record<string, string>, addresses = ['192.0.2.0/24']) {
  const annotations = Object.fromEntries(Object.entries(values).map(([name, value]) => [`metallb.io/${name}`, value]))
  return parseConfig({
    pools: [{ metadata: { name: 'p', namespace: 'metallb-system', annotations }, spec: { addresses } }],
  })
}

function dhcpOf(values: Record<string, string>) {
  const parsed = parse(values)
  assert.ok('config' in parsed)
  return parsed.config.pools[0]!.dhcp
}

test('DHCP is off without its interface', () => {
  assert.deepEqual([dhcpOf({}), dhcpOf({ 'dhcp-mac': 'node' })], [undefined, undefined])
  assert.deepEqual(dhcpOf({ 'dhcp-interface': 'bond0.100' }), { interface: 'bond0.100', usesNodeMac: false })
  assert.deepEqual(dhcpOf({ 'dhcp-interface': 'eth0', 'dhcp-mac': 'node', 'dhcp-cluster-name': 'prod' }), {
    interface: 'eth0',
    usesNodeMac: true,
    clusterName: 'prod',
  })
})

for (const [name, value, addresses] of [
  ['dhcp-interface', ''],
  ['dhcp-interface', 'eth0, eth1'],
  ['dhcp-interface', 'a-name-of-16-byte'],
  ['dhcp-interface', 'eth0', ['2001:db8::/64']],
  ['dhcp-mac', 'random'],
  ['dhcp-cluster-name', 'my-cluster'],
  ['quarantine', '10m'],
  ['reservations', '[]'],
] as [string, string, string[]?][])
  test(`a pool with DHCP is refused with ${name}: "${value}" ${addresses ?? ''}`, () => {
    const parsed = parse({ 'dhcp-interface': 'eth0', [name]: value }, addresses)
    assert.ok('problems' in parsed)
    assert.deepEqual(
      parsed.problems.map(({ path }) => path),
      [`metadata.annotations[metallb.io/${name}]`],
    )
  })
