/** An IPv6 prefix that changes under load, with routers that misbehave and processes that restart. */
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { configurationStates, ipAddressPools } from '../../../src/api/index.ts'
import { type Lab, SERVICE_RANGE, waitFor } from '../../../src/lab/index.ts'
import { advertisementOf, UNIQUE_LOCAL } from '../../../src/testing/controller/link-prefix.ts'
import { wrongClockEnv } from '../../../src/testing/system/wrong-clock.ts'
import { eventually } from '../../framework/eventually.ts'
import { linkLocalOf, Radvd } from '../../framework/routers/radvd.ts'
import { prefixOf, timeToAnswer, underLoad } from '../../framework/traffic/prefix-load.ts'
import { PrefixScene, skip } from './prefix-scene.ts'

const SEND_FRAME = [process.execPath, `${import.meta.dirname}/send-frame.ts`]
const NODES = ['node1', 'node2', 'node3']
const ALL_NODES_MAC = '33:33:00:00:00:01'
const FALSE_PREFIX = '2001:db8:bad::/64'
const DAY_MS = 86_400_000

// Each test starts with the prefix that the one before has left.
describe('an IPv6 prefix that changes', { skip }, () => {
  let scene: PrefixScene
  let lab: Lab

  /** Under load on the addresses of `from`. The owners stay the same. */
  async function renumber(from: number, to: number, change: () => Promise<void>): Promise<string> {
    const owners = await scene.owners(from)
    let ms = 0
    const summary = await underLoad(lab.client, scene.addresses(from), async () => {
      ms = await timeToAnswer(lab.client, scene.addresses(to).at(-1)!, change)
      await scene.servicesHave(to, from)
      await scene.allAnswer(to)
    })
    for (const net of [from, to]) await eventually(async () => assert.deepEqual(await scene.owners(net), owners))
    await scene.keepOnly(to)
    return `the new address responded after ${ms} ms; ${summary}`
  }

  const lasts = (reason: string, message: RegExp) =>
    eventually(async () => assert.match((await scene.events(reason)).join('\n'), message))

  before(async () => {
    scene = await PrefixScene.start('prefix-slow', 12)
    lab = scene.lab
    assert.deepEqual(new Set(await scene.owners(1)), new Set(NODES), 'each node has an address')
  })
  after(() => scene?.close())

  test('the router deprecates the old prefix', async t => {
    t.diagnostic(await renumber(1, 2, () => scene.advertise([prefixOf(1), 0, 7200], prefixOf(2))))
  })

  test('the router has forgotten the old prefix', async t => {
    t.diagnostic(await renumber(2, 3, () => scene.advertise(prefixOf(3))))
  })

  test('the router goes on advertising the old prefix, and answers solicitations late and by multicast', async t => {
    const change = () => scene.radvd.advertise([prefixOf(3), prefixOf(4)], 'AdvRASolicitedUnicast off;')
    t.diagnostic(await renumber(3, 4, change))
  })

  test('when all processes have restarted, the old prefix that is still advertised does not return', async () => {
    await lab.stopController()
    await Promise.all(NODES.map(node => lab.restartSpeaker(node)))
    await lab.restartController()
    await eventually(async () => {
      const text = await scene.metallbctl('diagnose', 'service', 'default/web-100', '--verbose')
      assert.match(text, /pool lan has the prefix 2001:db8:4::\/64 of eth0; 3 of 3 nodes hear it/)
      assert.doesNotMatch(text, /is not in a subnet of the nodes/)
    })
    await scene.servicesHave(4)
    assert.match(
      await scene.metallbctl('explain', 'service', 'default/web-100'),
      /holds 2001:db8:4::1\w+ from pool lan/,
    )
  })

  test("one false advertisement in the router's name changes nothing, whether one node hears it or all", async t => {
    await scene.advertise(prefixOf(4))
    const changes = await scene.events('PrefixChanged')
    const frame = advertisementOf([[prefixOf(4), 0, 0], FALSE_PREFIX], linkLocalOf(lab.router))
    const solicitations = async () => {
      const { stdout } = await lab.router.exec(['grep', 'Icmp6InRouterSolicits', '/proc/net/snmp6'])
      return Number(stdout.match(/\d+\s*$/)![0])
    }
    const calm = () => waitFor(() => staysTheSame(solicitations), 'the nodes to stop soliciting', 60_000)
    // A node that still checks the router's last change would solicit for that reason.
    await calm()
    // A node that hears an unsolicited advertisement just before it would ask has its answer, and does not ask.
    await scene.radvd.advertise([UNIQUE_LOCAL, prefixOf(4)], 'UnicastOnly on;')
    const summary = await underLoad(lab.client, scene.addresses(4), async () => {
      for (const [mac, hearers] of [
        [lab.node('node2').mac, 1],
        [ALL_NODES_MAC, 3],
      ] as const) {
        const before = await solicitations()
        await lab.client.exec([...SEND_FRAME, mac, Buffer.from(frame).toString('hex')])
        await waitFor(async () => (await solicitations()) >= before + hearers, 'the nodes to ask the router', 60_000)
        await calm()
      }
    })
    await scene.servicesHave(4)
    assert.deepEqual(await scene.events('PrefixChanged'), changes)
    for (const node of NODES) assert.doesNotMatch(lab.logs(`speaker-${node}`), /2001:db8:bad/)
    t.diagnostic(summary)
  })

  test('a second router that answers one node, or all of them, is reported and changes nothing', async t => {
    const second = new Radvd(lab.client, lab.dir)
    t.after(async () => {
      await second.stop()
      await lab.client.exec(['ip', 'route', 'delete', FALSE_PREFIX])
    })
    await second.advertise([FALSE_PREFIX], `clients { ${linkLocalOf(lab.node('node2'))}; };`)
    await lasts('PrefixIgnored', /only 1 of 3 nodes hear 2001:db8:bad::\/64: node2/)
    await second.advertise([[FALSE_PREFIX, 5, 5]], 'MinRtrAdvInterval 3; MaxRtrAdvInterval 4;')
    await lasts('PrefixIgnored', /2001:db8:bad::\/64 is from another router/)
    await scene.servicesHave(4)
    await second.stop()
    await eventually(async () => assert.doesNotMatch(await scene.metallbctl('diagnose', 'config'), /2001:db8:bad/))
  })

  test('the controller is down during a change, and restarts again while the old prefix is kept', async t => {
    const change = async () => {
      await lab.stopController()
      await scene.advertise(prefixOf(5))
      await waitFor(() => lab.logs('speaker-node1').includes(prefixOf(5)), 'a speaker to hear the prefix', 60_000)
      await lab.restartController()
      await scene.servicesHave(5, 4)
      await lab.restartController()
    }
    t.diagnostic(await renumber(4, 5, change))
  })

  // They keep these clocks in the tests that follow.
  test('each speaker restarts during a change, with a clock that is a day ahead or behind', async t => {
    const change = async () => {
      await lab.stopSpeaker('node1')
      await scene.advertise(prefixOf(6))
      for (const node of NODES) await lab.restartSpeaker(node, wrongClockEnv(node === 'node1' ? DAY_MS : -DAY_MS))
    }
    t.diagnostic(await renumber(5, 6, change))
  })

  test('the API server is unreachable during a change', async t => {
    const change = async () => {
      await lab.apiserver.stop()
      await scene.advertise(prefixOf(7))
      await waitFor(() => lab.logs('speaker-node1').includes(prefixOf(7)), 'a speaker to hear the prefix', 60_000)
      await lab.apiserver.start()
    }
    t.diagnostic(await renumber(6, 7, change))
  })

  test('the old prefix ends with its valid lifetime, even without the controller', async () => {
    await scene.advertise([prefixOf(7), 0, 20], prefixOf(8))
    await scene.servicesHave(8, 7)
    await scene.advertise(prefixOf(8))
    await lab.stopController()
    assert.deepEqual(await scene.owners(7), await scene.owners(8))
    await scene.noneAnswers(7)
    await scene.servicesHave(8, 7)
    await scene.allAnswer(8)
    await lab.restartController()
    await scene.servicesHave(8)
  })

  test('the pool becomes one of whole addresses and follows the link again, and Services keep theirs', async () => {
    const pool = { namespace: 'metallb-system', name: 'lan' }
    const edit = (from: string | null, addresses: string) => {
      const annotations = { 'metallb.io/prefix-from-interface': from, 'metallb.io/keep-old-prefix': null }
      const body = { metadata: { annotations }, spec: { addresses: [SERVICE_RANGE, addresses] } }
      return lab.kube.patch(ipAddressPools, pool, { type: 'merge', body })
    }
    const prefixIs = (prefix: string | undefined) =>
      eventually(async () => {
        const { status } = await lab.kube.get(ipAddressPools, pool)
        assert.equal(status?.linkPrefix?.current.prefix, prefix)
      })
    const reports = async () => JSON.stringify(await lab.kube.list(configurationStates))
    await scene.advertise(prefixOf(9))
    await prefixIs(prefixOf(9))
    await scene.keepOnly(9)
    await edit(null, '2001:db8:9::1000-2001:db8:9::1fff')
    await prefixIs(undefined)
    await eventually(async () => assert.doesNotMatch(await reports(), /2001:db8/))
    await scene.servicesHave(9)
    await scene.allAnswer(9)
    await edit('eth0', '::1000-::1fff')
    await prefixIs(prefixOf(9))
    await scene.servicesHave(9)
    await scene.allAnswer(9)
  })

  test('the last node follows a change when the others are dead', async () => {
    for (const node of ['node2', 'node3']) await lab.kill(node)
    await scene.advertise(prefixOf(10))
    await scene.allAnswer(10)
  })
})

/** Whether the count is the same after more than the longest pause between two solicitations. */
async function staysTheSame(count: () => Promise<number>): Promise<boolean> {
  const before = await count()
  await new Promise(resolve => setTimeout(resolve, 4500))
  return (await count()) === before
}
