/** A Service gets its address from dnsmasq. dhcp.slow.test.ts has the scenarios that wait for leases to end. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { waitFor } from '../../../src/lab/index.ts'
import { DhcpLab, dhcpPoolYaml, whyNoDhcpLab } from '../../framework/lab/dhcp-lab.ts'
import { isAnswered } from '../../framework/lab/harness.ts'
import { lan } from '../../framework/routers/dhcp-server.ts'

test('a Service gets the address that the DHCP server reserves for its name, and gives it back', {
  skip: whyNoDhcpLab() ?? false,
}, async t => {
  const scene = await DhcpLab.start('dhcp', 'dnsmasq', 2)
  t.after(() => scene.close())
  const { lab, server } = scene
  await server.start({ range: [100, 150], flags: [`--dhcp-host=web-default,${lan(177)}`] })
  await lab.apply(dhcpPoolYaml([100, 199]))
  await scene.create('web')

  assert.deepEqual(await scene.served(1), { web: lan(177) })
  assert.ok(await isAnswered(lab.client, `http://${lan(177)}/`, 60_000))
  await scene.agree()

  await scene.remove('web')
  await waitFor(async () => (await scene.leases()).length === 0, 'the DHCPLease to be deleted')
  await waitFor(() => server.leases().length === 0, 'the server to end the lease')
})
