/** While faults last, the daemons try again and again, but they neither fill the log nor write to the API server. */
import assert from 'node:assert/strict'
import { after, before, describe, type TestContext, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { Informers } from '../../../src/adapters/kube/index.ts'
import { systemClock as clock } from '../../../src/adapters/system/clock.ts'
import { systemRandom as random } from '../../../src/adapters/system/random.ts'
import * as api from '../../../src/api/index.ts'
import type { ResourceType } from '../../../src/core/kubernetes/object.ts'
import { type Lab, startLab } from '../../../src/lab/index.ts'
import { silent } from '../../../src/ports/index.ts'
import { dhcpPoolYaml } from '../../framework/lab/dhcp-lab.ts'
import { serveDemo, whyNoLab } from '../../framework/lab/harness.ts'
import { birdConfig } from '../../framework/routers/bgp-router.ts'
import { Bird } from '../../framework/routers/bird.ts'
import { until } from '../../framework/until.ts'
import { peerYaml } from '../../framework/workloads/configuration.ts'
import { serviceYaml } from '../../framework/workloads/services.ts'

const DAEMONS = ['speaker-node1', 'speaker-node2', 'controller']
/** Less than the minute after which an error is first logged again. */
const WATCH_MS = 30_000
/** What is reported once is reported within this time: a node that is not ready, the end of a grace period. */
const SETTLE_MS = 60_000

const WRITTEN: readonly ResourceType[] = [
  api.bgpSessionStates,
  api.configurationStates,
  api.dhcpLeases,
  api.events,
  api.ipAddressPools,
  api.pods,
  api.secrets,
  api.serviceBGPStatuses,
  api.serviceL2Statuses,
  api.services,
]

const ROUTERS = [
  peerYaml('is-off', '192.168.10.99'),
  peerYaml('has-no-route', '2001:db8:99::1'),
  peerYaml('port-closed', '192.168.10.2'),
  peerYaml('other-as', '192.168.10.1', 'password: secret').replace('64513', '64999'),
].join('')
const WITHOUT_SECRET = peerYaml('no-secret', '192.168.10.98', 'passwordSecret: { name: none }')

/** No DHCP server runs. The demo has the pool `lan`. */
const DHCP_POOL = dhcpPoolYaml([100, 110]).replace('name: lan', 'name: dhcp')

const inPool = (pool: string, name: string) =>
  serviceYaml(name, 'web', '', `annotations: { metallb.io/address-pool: ${pool} }`)
const SERVICES = [inPool('dhcp', 'leased'), ...['a', 'b', 'c', 'd'].map(name => inPool('lan', name))].join('')

describe('lasting faults', { skip: whyNoLab() ?? false }, () => {
  let lab: Lab
  let router: Bird
  before(async () => {
    lab = await startLab({ name: 'lasting', nodes: 3 })
    router = new Bird({ netns: lab.router.netns, config: birdConfig(lab, { bfd: false }) })
    await router.start()
    await serveDemo(lab)
  })
  after(async () => {
    await router?.stop()
    await lab?.close()
  })

  const untilLogged = (daemon: string, line: RegExp) =>
    until(() => line.test(lab.logs(daemon)), `${daemon} to log ${line}`)

  /** Watches the logs, and fails if a daemon says the same twice. */
  async function assertQuietLogs(t: TestContext): Promise<void> {
    const starts = DAEMONS.map(daemon => lab.logs(daemon).length)
    await sleep(WATCH_MS)
    const counts = new Map<string, number>()
    for (const [index, daemon] of DAEMONS.entries())
      for (const line of lab.logs(daemon).slice(starts[index]).split('\n').filter(Boolean)) {
        const { ts: _ts, caller: _caller, leftOut: _leftOut, ...fields } = JSON.parse(line)
        // Ports and counters must not hide a repetition.
        const text = `${daemon} ${JSON.stringify(fields).replace(/:\d+/g, ':N')}`
        counts.set(text, (counts.get(text) ?? 0) + 1)
      }
    for (const [text, count] of counts) t.diagnostic(`${count} × ${text}`)
    assert.deepEqual(
      [...counts].filter(([, count]) => count > 1),
      [],
    )
  }

  test('of routers, node, DHCP server, Secret and permission cause no repeated line and no write', async t => {
    await lab.kill('node3')
    await lab.apply(ROUTERS + DHCP_POOL)
    await forbid(lab, 'servicel2statuses')
    await lab.apply(SERVICES)
    for (const peer of ['is-off', 'has-no-route', 'port-closed', 'other-as'])
      await untilLogged('speaker-node1', new RegExp(`"bgpPeer":"${peer}".*failed to connect to peer`))
    await untilLogged('speaker-node1', /partial join/)
    await lab.apply(WITHOUT_SECRET)
    await untilLogged('speaker-node1', /failed to parse the configuration/)
    await until(() => DAEMONS.some(daemon => /cannot \w+ resource/.test(lab.logs(daemon))), 'a refused write')
    await until(async () => (await lab.kube.list(api.dhcpLeases)).length > 0, 'a DHCP client')
    await sleep(SETTLE_MS)

    const writes = await watchWrites(t, lab)
    await assertQuietLogs(t).finally(() => t.diagnostic(`${writes.length} writes: ${[...new Set(writes)].join(', ')}`))
    // Once a minute another node takes its turn to ask for the lease, since it may be the one that reaches the server.
    assert.deepEqual(writes[0] === 'DHCPLease leased.default' ? writes.slice(1) : writes, [])
  })

  test('of the API server cause no repeated line, and the recovery is logged', async t => {
    await lab.apiserver.stop()
    for (const daemon of DAEMONS) await untilLogged(daemon, /list or watch failed/)
    await sleep(SETTLE_MS / 2)
    await assertQuietLogs(t)
    await lab.apiserver.start()
    for (const daemon of DAEMONS) await untilLogged(daemon, /API server answers again/)
  })
})

/** Leaves the speakers only the permission to read the resource. */
async function forbid(lab: Lab, resource: string): Promise<void> {
  const { items } = JSON.parse(
    (await lab.kubectl(['get', 'roles,clusterroles', '--all-namespaces', '-o', 'json'])).stdout,
  )
  for (const role of items)
    for (const rule of role.rules ?? []) {
      if (!rule.resources?.includes(resource) || !rule.verbs.includes('create')) continue
      rule.verbs = ['get', 'list', 'watch']
      const { code, stderr } = await lab.kubectl(['replace', '-f', '-'], { input: JSON.stringify(role) })
      assert.equal(code, 0, stderr)
    }
}

/** The list gets the name of each object that changes from now on. */
async function watchWrites(t: TestContext, lab: Lab): Promise<string[]> {
  const informers = new Informers({ client: lab.kube, clock, random, log: silent })
  t.after(() => informers.stop())
  const writes: string[] = []
  const watched = WRITTEN.map(type => informers.of(type))
  for (const [index, informer] of watched.entries())
    informer.subscribe(({ object }) => writes.push(`${WRITTEN[index]!.kind} ${object.metadata.name}`))
  informers.start()
  await Promise.all(watched.map(informer => informer.whenSynced()))
  writes.length = 0
  return writes
}
