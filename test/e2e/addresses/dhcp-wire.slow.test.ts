/** What a switch sees of a node's DHCP clients, as tcpdump reads it. */
import assert from 'node:assert/strict'
import { rmSync } from 'node:fs'
import { type TestContext, test } from 'node:test'
import { waitFor } from '../../../src/lab/index.ts'
import { peakRate } from '../../../src/testing/system/peak-rate.ts'
import { DhcpLab, dhcpPoolYaml, whyNoDhcpLab } from '../../framework/lab/dhcp-lab.ts'
import { SERVERS } from '../../framework/routers/dhcp-server.ts'
import { capture } from '../../framework/traffic/capture.ts'

const skip = whyNoDhcpLab() ?? false
const range = [30, 250] as const
const DHCP = 'udp dst port 67'
/** Without a sender address, or with the target's. */
const PROBES_AND_GRATUITOUS = 'arp and (arp[14:4] = 0 or arp[14:4] = arp[24:4])'

/** Returns a function that lists the frames which node1 has sent so far. */
async function record(t: TestContext, { lab }: DhcpLab, filter: string) {
  const { lines, end } = await capture(filter, ['-ttv', '-Qout', '-s600'], lab.netns('node1'))
  t.after(end)
  return (pattern = /./) => {
    const frames = lines.join('\n').split(/\n(?=\d)/)
    return frames.filter(text => pattern.test(text)).map(text => ({ atMs: Number.parseFloat(text) * 1000 }))
  }
}

test('20 leases are acquired, renewed and released with fewer than 10 frames a second', { skip }, async t => {
  const scene = await DhcpLab.start('dhcpwire', 'dnsmasq', 1, { METALLB_ARP_FRAMES_PER_SECOND: '9' })
  t.after(() => scene.close())
  const dhcp = await record(t, scene, DHCP)
  const arp = await record(t, scene, PROBES_AND_GRATUITOUS)
  const names = Array.from({ length: 20 }, (_, index) => `s${index}`)
  await scene.server.start({ range, renewSeconds: 30 })
  await scene.create(...names)
  await scene.lab.apply(dhcpPoolYaml(range))
  await scene.served(20)
  const since = new Date().toISOString()
  const statuses = async () => (await scene.leases()).map(({ status }) => status!)
  const t1 = new Set((await statuses()).map(one => Date.parse(one.renewAt!) - Date.parse(one.renewedAt!)))
  await waitFor(async () => (await statuses()).every(one => one.renewedAt! > since), 'the renewals')
  await scene.remove(...names)
  await waitFor(() => dhcp(/Release/).length >= 20 && scene.server.leases().length === 0, 'the releases')

  const probes = arp(/tell 0\.0\.0\.0/)
  const seen = `${peakRate(dhcp())} DHCP and ${peakRate(arp())} ARP frames in a second, T1 after ${[...t1]} ms`
  t.diagnostic(`${seen}, last probe after ${Math.round(probes.at(-1)!.atMs - dhcp()[0]!.atMs)} ms`)
  assert.ok(probes.length >= 40 && arp().length > probes.length, 'probes and announcements')
  assert.ok(peakRate(dhcp()) < 10 && peakRate(arp()) < 10 && t1.size > 1, seen)
})

for (const kind of SERVERS)
  test(`${kind} is not authoritative and forgets its leases: the Service keeps its address`, { skip }, async t => {
    const scene = await DhcpLab.start('dhcpwire', kind, 1)
    t.after(() => scene.close())
    const { lab, server } = scene
    const settings = { range, leaseSeconds: 60, renewSeconds: 8, rebindSeconds: 14, authoritative: false, pings: true }
    await server.start(settings)
    await lab.apply(dhcpPoolYaml(range))
    await scene.create('web')
    const addresses = await scene.served(1)
    await server.kill()
    rmSync(server.leaseFile)
    const dhcp = await record(t, scene, DHCP)
    const { expiresAt } = await scene.status('web')
    await server.start(settings)
    await waitFor(async () => (await scene.status('web')).expiresAt! > expiresAt!, 'a new lease')

    assert.deepEqual([await scene.addresses(), await scene.events('web', 'DHCPLeaseLost')], [addresses, []])
    await scene.agree()
    const discover = new RegExp(`secs [1-9].*Discover.*Requested-IP[^:]*: ${addresses.web}`, 's')
    await waitFor(() => dhcp(discover).length > 0, 'a DHCPDISCOVER for the address, with secs')
  })
