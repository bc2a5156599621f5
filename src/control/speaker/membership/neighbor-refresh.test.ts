import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { type Address, formatAddress, parseAddress } from '../../../core/ip/index.ts'
import { anInterface, FakeInterfaces } from '../../../testing/speaker/fake-speaker.ts'
import { NeighborRefresh } from './index.ts'

test('when its carrier is back, a link asks for the silent speakers in its subnet until they answer', async () => {
  const scans: string[] = []
  const links = Object.assign(new FakeInterfaces(), {
    async findUnanswered(addresses: readonly Address[], link: number) {
      scans.push(`${link}: ${addresses.map(formatAddress)}`)
      return addresses.filter(address => formatAddress(address) === '10.0.0.3')
    },
  })
  const silent = () => ['10.0.0.2', '10.0.0.3', '10.9.0.4'].map(ip => parseAddress(ip)!)
  new NeighborRefresh({ links, silent }).start()
  const addresses = [{ address: parseAddress('10.0.0.1')!, length: 24 }]
  for (const carrier of [true, false, true, true]) links.set(anInterface('eth0', { index: 7, addresses, carrier }))
  await nextTurn()
  assert.deepEqual(scans, ['7: 10.0.0.2,10.0.0.3', '7: 10.0.0.3', '7: 10.0.0.3', '7: 10.0.0.3'])
})
