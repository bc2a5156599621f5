import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseAddress } from '../../../core/ip/index.ts'
import { aPool } from '../../../testing/speaker/cluster-state.ts'
import { anInterface, FakeInterfaces } from '../../../testing/speaker/fake-speaker.ts'
import { PoolAddresses } from './pool-addresses.ts'

const link = (name: string, ...ips: string[]) =>
  anInterface(name, { addresses: ips.map(ip => ({ address: parseAddress(ip)!, length: 32 })) })

test('the list follows the pools and a floating address, and leaves out kube-ipvs0', () => {
  const interfaces = new FakeInterfaces()
  const ipvs = { ...link('kube-ipvs0', '192.0.2.6'), noArp: true }
  interfaces.set(link('eth0', '192.0.2.11', '192.0.2.5'), ipvs)
  let published: readonly string[] | undefined
  const addresses = new PoolAddresses({
    interfaces,
    excludes: () => false,
    publish: list => {
      published = list
    },
  })
  addresses.start()
  addresses.setPools([aPool({ entries: ['192.0.2.0/29'] })])
  assert.deepEqual(published, ['192.0.2.5'])
  interfaces.set(link('eth0', '192.0.2.11'), ipvs)
  assert.deepEqual(published, [])
})
