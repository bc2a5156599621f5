import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseAddress } from '../../../core/ip/index.ts'
import { silent } from '../../../ports/index.ts'
import { anInterface, FakeInterfaces } from '../../../testing/speaker/fake-speaker.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { GATEWAY_POLL_MS, HostReport } from './host-report.ts'
import { linksToProbe } from './links.ts'

const own = (ip: string) => ({ address: parseAddress(ip)!, length: 24 })
const link = (name: string, ...ips: string[]) => anInterface(name, { addresses: ips.map(own) })
const excludes = (name: string) => name === 'docker0'

test('the report is there at the start, and changes only with gateways and LAN addresses', () => {
  const clock = new FakeClock()
  const interfaces = new FakeInterfaces()
  const subnets = ['192.0.2.0/24']
  const reports: unknown[] = []
  const publish = (text: string) => reports.push(JSON.parse(text))
  let gateways: string[] | undefined = ['192.0.2.1', 'fe80::1']
  const readGateways = () => gateways?.map(ip => parseAddress(ip)!) ?? assert.fail('the kernel does not answer')
  interfaces.set(link('eth0', '192.0.2.11'))
  new HostReport({ interfaces, excludes, readGateways, publish, clock, log: silent }).start()
  assert.deepEqual(reports.splice(0), [{ gateways: ['192.0.2.1'], addresses: ['192.0.2.11'], subnets }])
  interfaces.set(
    anInterface('eth0', { addresses: [own('192.0.2.11'), { ...own('fd00::abc'), temporary: true }] }),
    { ...link('kube-ipvs0', '192.0.2.200'), noArp: true },
    { ...link('lo', '192.0.2.201'), broadcast: false },
    link('docker0', '172.17.0.1'),
    link('pod', 'fe80::5'),
  )
  gateways = undefined
  clock.advance(GATEWAY_POLL_MS)
  interfaces.set(link('eth0', '192.0.2.5'))
  clock.advance(1000)
  assert.deepEqual(reports.splice(0), [{ gateways: ['192.0.2.1'], addresses: ['192.0.2.5'], subnets }])
  gateways = ['192.0.2.2']
  clock.advance(GATEWAY_POLL_MS)
  assert.deepEqual(reports, [{ gateways: ['192.0.2.2'], addresses: ['192.0.2.5'], subnets }])
})

test('a probe is sent in the subnet, or else on the named interfaces or the only LAN', () => {
  const all = [link('eth1', '10.0.0.11'), link('eth0', '192.0.2.11'), link('vlan'), link('docker0', '192.0.2.12')]
  const probed = (ip: string, on: string[] | 'all', links = all) =>
    linksToProbe(parseAddress(ip)!, on, links, excludes).map(({ name }) => name)
  assert.deepEqual(probed('192.0.2.5', 'all'), ['eth0'])
  assert.deepEqual(probed('192.0.2.5', ['vlan']), ['vlan'])
  assert.deepEqual(probed('198.51.100.5', 'all'), [])
  assert.deepEqual(probed('198.51.100.5', 'all', all.slice(1)), ['eth0'])
})
