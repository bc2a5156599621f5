/** How many requests a speaker without the API server sends for the addresses that it yields. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { formatAddress, type Mac, parseAddress } from '../../../../core/ip/index.ts'
import { sleep } from '../../../../ports/index.ts'
import { anInterface, FakeInterfaces, FakeLifecycle } from '../../../../testing/speaker/fake-speaker.ts'
import { startLayer2 } from '../../../../testing/speaker/layer2-setup.ts'

const IPS = Array.from({ length: 40 }, (_, i) => `192.0.2.${i + 1}`)
const RIVAL = 'node-b' as Mac
const LAN = anInterface('eth0', { index: 1, addresses: [{ address: parseAddress('192.0.2.200')!, length: 24 }] })

async function open(heardOn = 'eth0') {
  const lifecycle = new FakeLifecycle().set({ staleness: { code: 'apiServerLost', message: 'no API server' } })
  const setup = startLayer2({ lifecycle, interfaces: new FakeInterfaces() })
  const { layer2, responder, interfaces, clock } = setup
  interfaces.set(LAN, anInterface('eth1', { index: 2 }))
  /** For each scan, its link and its number of addresses. */
  const scans: string[] = []
  Object.assign(responder, {
    async scan(addresses: Parameters<typeof responder.scan>[0], link: number) {
      scans.push(`${link}:${addresses.length}`)
      await sleep(clock, 100)
      return addresses.map(address => responder.owners.get(formatAddress(address)) ?? [])
    },
  })
  for (const ip of IPS) {
    layer2.setBalancer(ip, { pool: 'p', addresses: [{ address: parseAddress(ip)!, interfaces: 'all' }] })
    responder.owners.set(ip, [RIVAL])
    responder.receive({ ip, mac: RIVAL, interface: heardOn, count: 1 })
  }
  await clock.advanceAsync(600, 10)
  const scansBeforeCommit = scans.length
  await layer2.commit()
  await clock.advanceAsync(100, 10)
  const roles = () => [...new Set(IPS.map(ip => layer2.roleOf(ip).name))]
  return { ...setup, scans, scansBeforeCommit, roles }
}

test('claimed addresses are asked for together, on the link with their subnet, and then five a second', async () => {
  const { clock, scans, roles, log } = await open()
  assert.deepEqual([scans.splice(0), roles()], [['1:40', '1:40'], ['Yielded']])
  const { event, ip, owner } = log.lines.at(-1)!.fields
  assert.deepEqual([event, ip, owner], ['apiServerLost', IPS.at(-1), 'node-b'])
  await clock.advanceAsync(1000, 10)
  scans.length = 0
  await clock.advanceAsync(2000, 10)
  assert.deepEqual(scans, Array(10).fill('1:1'))
})

test('the owner is asked again only when this node has stopped answering', async () => {
  assert.equal((await open()).scansBeforeCommit, 1)
})

test('if one address has lost its owner, all are asked for', async () => {
  const { clock, responder, roles } = await open()
  responder.owners.clear()
  await clock.advanceAsync(800, 10)
  assert.deepEqual(roles(), ['Owner'])
})

test('a claim on a link without clients is ignored', async () => {
  const { scans, roles } = await open('eth1')
  assert.deepEqual([scans, roles()], [[], ['Owner']])
})

test('a speaker that has stopped sends no query', async () => {
  const { clock, scans, stop } = await open()
  stop()
  scans.length = 0
  await clock.advanceAsync(2000, 10)
  assert.deepEqual([scans, clock.armed], [[], 0])
})
