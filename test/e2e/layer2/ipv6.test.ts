/** IPv6 Services by layer 2: NDP, traffic, dual-stack and failover. */
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import {
  type Lab,
  longestGap,
  Probe,
  SERVICE_RANGE,
  SERVICE_RANGE6,
  startLab,
  waitFor,
} from '../../../src/lab/index.ts'
import { sh } from '../../framework/lab/commands.ts'
import { addressesOf, answers, podsReady, waitForOwner, whyNoLab } from '../../framework/lab/harness.ts'
import { capture } from '../../framework/traffic/capture.ts'
import { ALL_BY_LAYER_2, podYaml, poolYaml, serviceYaml, webPodsYaml } from '../../framework/workloads/index.ts'

const skip = whyNoLab() ?? false
const PODS = ['web-1', 'web-2', 'web-3']
const CONFIG = poolYaml('lan', [SERVICE_RANGE, SERVICE_RANGE6]) + ALL_BY_LAYER_2

describe('IPv6 by layer 2', { skip }, () => {
  let lab: Lab

  before(async () => {
    lab = await startLab({ name: 'ipv6test', notReadyAfterMs: 1000 })
    const six = serviceYaml('six', 'web', 'ipFamilyPolicy: SingleStack, ipFamilies: [IPv6]')
    const both = serviceYaml('both', 'web', 'ipFamilyPolicy: RequireDualStack, ipFamilies: [IPv4, IPv6]')
    await lab.apply(CONFIG + webPodsYaml(PODS) + six + both)
    await podsReady(lab, PODS)
  })
  after(() => lab?.close())

  test('one node answers for the address of an IPv6 Service, and requests reach every back end', async () => {
    const [address = ''] = await addressesOf(lab, 'six', 1)
    assert.match(address, /^fd00:192:168:10::/)
    assert.match(await waitForOwner(lab, address), /^node[123]$/)
    await waitFor(async () => {
      const seen = await answers(lab.client, `http://[${address}]/`, 30)
      return new Set(seen.map(({ pod }) => pod)).size === PODS.length
    }, 'responses from every back end') // the proxy rules follow shortly after a Pod is ready
  })

  test('a dual-stack Service is reachable at both addresses', async () => {
    const [four = '', six = ''] = await addressesOf(lab, 'both', 2)
    assert.match(four, /^192\.168\.10\./)
    for (const host of [four, `[${six}]`])
      assert.equal((await answers(lab.client, `http://${host}/`, 10)).length >= 10, true)
  })

  test('with externalTrafficPolicy Local the back end sees the address of the client', async () => {
    await lab.apply(
      podYaml('one', 'one', 'node2') + serviceYaml('one', 'one', 'externalTrafficPolicy: Local, ipFamilies: [IPv6]'),
    )
    await podsReady(lab, ['one'])
    const [address = ''] = await addressesOf(lab, 'one', 1)
    assert.equal(await waitForOwner(lab, address), 'node2')
    const [seen] = await answers(lab.client, `http://[${address}]/`, 1)
    assert.equal(seen?.client, lab.plan.client.address6)
  })

  test('unicast neighbor solicitations and duplicate address detection are answered', async () => {
    const [address = ''] = await addressesOf(lab, 'six', 1)
    const owner = lab.node(await waitForOwner(lab, address))
    await sh(lab.client, `ip neigh replace ${address} lladdr ${owner.mac} dev eth0 nud probe`)
    await waitFor(async () => {
      const { stdout } = await lab.client.exec(['ip', '-6', 'neigh', 'show', address])
      return stdout.includes('REACHABLE')
    }, 'the entry to be confirmed')
    await sh(lab.client, `ip addr add ${address}/64 dev eth0`)
    await waitFor(async () => {
      const { stdout } = await lab.client.exec(['ip', '-6', 'addr', 'show', 'dev', 'eth0'])
      return stdout.includes('dadfailed')
    }, 'duplicate address detection to fail')
    await sh(lab.client, `ip addr del ${address}/64 dev eth0`)
  })

  test('if the owner fails another node sends advertisements with the override flag, and requests succeed', async t => {
    const [address = ''] = await addressesOf(lab, 'six', 1)
    const before = await waitForOwner(lab, address)
    const dump = await capture('dst host ff02::1', ['-v'], lab.client.netns)
    const probe = new Probe(lab.client, `http://[${address}]/`)
    try {
      await waitFor(() => probe.responsesSince(0).length >= 20, 'responses')
      const killedAt = Date.now()
      await lab.kill(before)
      await waitFor(() => probe.responsesSince(killedAt + 1000).length >= 20, 'responses after the failure', 30_000)
      t.diagnostic(`${longestGap(probe.attempts)?.ms.toFixed(0)} ms without a response`)
    } finally {
      await dump.end()
      await probe.stop()
    }
    assert.notEqual(await waitForOwner(lab, address), before)
    assert.match(
      dump.lines.join(' '),
      new RegExp(`neighbor advertisement, length 32, tgt is ${address}, Flags \\[override\\]`),
    )
  })
})
