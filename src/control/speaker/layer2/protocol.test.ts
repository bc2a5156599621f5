/** What reaches the responder and the other speakers. */

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type Mac, parseAddress } from '../../../core/ip/index.ts'
import { sleep } from '../../../ports/index.ts'
import { config } from '../../../testing/speaker/announce-setup.ts'
import { aClusterState, anAdvertisement } from '../../../testing/speaker/cluster-state.ts'
import { anInterface, FakeInterfaces, FakeLifecycle } from '../../../testing/speaker/fake-speaker.ts'
import { startLayer2 } from '../../../testing/speaker/layer2-setup.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import type { Layer2SideOptions } from './compose.ts'

const IP = '192.168.1.240'

function open(options: Partial<Layer2SideOptions> = {}) {
  const { layer2, responder, interfaces, membership } = startLayer2({
    interfaces: new FakeInterfaces('eth0', 'eth1', 'eth2'),
    ...options,
  })
  /** Without names, on all interfaces. Returns the responder's table. */
  const announce = async (service: string, ...names: string[]) => {
    const interfaces = names.length === 0 ? 'all' : new Set(names)
    layer2.prepare(config())
    layer2.setBalancer(service, { pool: 'p', addresses: [{ address: parseAddress(IP)!, interfaces }] })
    await layer2.commit()
    return responder.table
  }
  return { layer2, responder, interfaces, membership, announce }
}

test('a speaker that stops answers until its addresses are taken over', async () => {
  const { layer2, responder, announce } = open()
  const clock = new FakeClock()
  Object.assign(responder, { releaseAddresses: async () => ({ released: sleep(clock, 2) }) })
  await announce('web')
  await layer2.releaseAddresses()
  const stopped = layer2.stop()
  await clock.advanceAsync(1)
  assert.deepEqual(responder.table, [IP])
  clock.advance(1)
  await stopped
  assert.deepEqual([responder.table, layer2.announcedOn('web')], [[], undefined])
})

test('a paused link is left out also where an advertisement names it', async () => {
  const lifecycle = new FakeLifecycle()
  const { announce } = open({ lifecycle })
  lifecycle.set({ pausedLinks: ['eth0'] })
  assert.deepEqual(await announce('web', 'eth0', 'eth1'), [`${IP} eth1`])
})

test('a shared address is answered everywhere if one Service wants that', async () => {
  const { announce } = open()
  assert.deepEqual(await announce('web', 'eth0'), [`${IP} eth0`])
  assert.deepEqual(await announce('dns'), [IP])
  assert.deepEqual(await announce('ntp', 'eth1'), [IP])
})

test('the others learn at once which links work, and the MACs of uplinks but not of Pods', () => {
  const told: (readonly Mac[])[] = []
  const { layer2, interfaces, membership } = open({ excludes: name => name === 'excluded' })
  Object.assign(membership, { identify: (macs: Mac[]) => told.push(macs) })
  const link = (name: string, ...ips: string[]) =>
    anInterface(name, { mac: name as Mac, addresses: ips.map(ip => ({ address: parseAddress(ip)!, length: 24 })) })
  layer2.prepare(
    config({ l2Advertisements: [anAdvertisement({ interfaces: new Set(['named', 'blocked', 'down', 'excluded']) })] }),
  )
  layer2.subscribe(() => {})
  interfaces.set(
    link('named'),
    link('uplink', '192.0.2.1'),
    link('pod', 'fe80::1'),
    link('excluded', '192.0.2.2'),
    { ...link('blocked'), isSilent: true },
    { ...link('down'), up: false },
  )
  assert.deepEqual([membership.published, told.at(-1)], [['named'], ['named', 'uplink', 'blocked']])
})

test('listeners learn of Services that are announced already, whose named interfaces change, or that end', async () => {
  const { layer2, interfaces, announce } = open()
  const changed: string[] = []
  await announce('web')
  await announce('dns', 'eth1')
  layer2.onChange(service => changed.push(service))
  const unsubscribe = layer2.subscribe(() => changed.push('all'))
  assert.deepEqual(changed.splice(0), ['web', 'dns'])
  for (const _ of [1, 2]) interfaces.set(anInterface('eth0'))
  assert.deepEqual(changed.splice(0), ['all', 'dns'])
  unsubscribe()
  interfaces.set()
  for (const _ of [1, 2]) layer2.deleteBalancer('web')
  assert.deepEqual(changed, ['web'])
})

test('a pause reaches the responder although no announcement changes', async () => {
  const lifecycle = new FakeLifecycle()
  const { layer2, responder, announce } = open({ lifecycle })
  await announce('web')
  lifecycle.set({ pausedLinks: ['eth0'] })
  layer2.prepare(config())
  await layer2.commit()
  assert.deepEqual(responder.table, [`${IP} eth1,eth2`])
})

test('a link resumes only when the pass has finished, although a takeover commits earlier', async () => {
  const lifecycle = new FakeLifecycle()
  const { layer2, responder, announce } = open({ lifecycle })
  lifecycle.set({ pausedLinks: ['eth0'] })
  layer2.prepare(config())
  lifecycle.set({ pausedLinks: [] })
  layer2.prepare(config())
  await announce('web')
  assert.deepEqual(responder.table, [`${IP} eth1,eth2`])
  layer2.finish(aClusterState())
  await layer2.commit()
  assert.deepEqual(responder.table, [IP])
})

test("a link with only a host address is a Pod's, unless the node has no link in a subnet", () => {
  const told: string[] = []
  const { layer2, interfaces, membership } = open()
  Object.assign(membership, { identify: (macs: Mac[]) => told.push(macs.join()) })
  const link = (name: string, length: number) =>
    anInterface(name, { mac: name as Mac, addresses: [{ address: parseAddress('192.0.2.1')!, length }] })
  layer2.subscribe(() => {})
  interfaces.set(link('uplink', 24), link('pod', 32))
  interfaces.set(link('routed', 32))
  assert.deepEqual(told, ['uplink', 'routed'])
})
