/** A router at a link-local address, on a link that the kernel would not choose by itself. */
import assert from 'node:assert/strict'
import { before, test } from 'node:test'
import { LinuxLiveness } from '../../src/adapters/linux/index.ts'
import { systemClock as clock } from '../../src/adapters/system/clock.ts'
import { bfdWorkerUrl } from '../../src/apps/speaker/bfd-worker-url.ts'
import { parseAddress } from '../../src/core/ip/index.ts'
import { must, waitFor } from '../../src/lab/index.ts'
import { FakeLog } from '../../src/testing/fake-log.ts'
import { FakeMetrics } from '../../src/testing/fake-metrics.ts'
import { FakeInterfaces } from '../../src/testing/fake-speaker.ts'
import { currentInterfaces } from '../framework/lab/fresh-network.ts'
import { Bird } from '../framework/routers/bird.ts'
import { type BirdSession, buildBirdConfig } from '../framework/routers/bird-config.ts'
import { besideRouter, has, running } from './bgp-scene.ts'
import { aPeer, FAST } from './speaker.ts'

const NETNS = `bgp-link-local-${process.pid}`
const WEB = '2001:db8:5::10/128'
const PEER = aPeer('ipv6', { endpoint: { address: parseAddress('fe80::1')!, zone: 'eth1' }, connectMs: 1000 })

const SESSION: BirdSession = {
  name: 'speaker',
  local: 'fe80::1 as 64501',
  neighbor: 'fe80::2 as 64500',
  families: ['ipv6'],
  password: 'secret',
  bfd: true,
  options: ['interface "eth1"'],
}
const BFD = { on: 'eth1', intervalMs: 100, multiplier: 5 }
const config = buildBirdConfig({ routerId: '10.20.0.2', bfd: BFD, sessions: [SESSION] })

besideRouter('a link-local peer that names its link', NETNS, () => {
  before(async () => {
    await must(['ip', 'link', 'add', 'eth1', 'type', 'veth', 'peer', 'name', 'eth1', 'netns', NETNS])
    const setUp = (address: string) =>
      `link set eth1 addrgenmode none\nlink set eth1 up\naddress add ${address}/64 dev eth1 nodad\n`
    await must(['ip', '-batch', '-'], { input: setUp('fe80::2') })
    await must(['ip', '-n', NETNS, '-batch', '-'], { input: setUp('fe80::1') })
  })

  test('BIRD gets the route on that link, with a password and BFD', async t => {
    const liveness = new LinuxLiveness({ worker: bfdWorkerUrl, log: new FakeLog(), metrics: new FakeMetrics(), clock })
    await liveness.start()
    const interfaces = new FakeInterfaces()
    interfaces.set(...currentInterfaces())
    const { router, speaker } = await running(t, new Bird({ netns: NETNS, config }), { liveness, interfaces })
    t.after(() => liveness.stop())
    await speaker.announce('web', WEB)
    speaker.peer({ ...PEER, password: 'secret', bfdProfile: FAST.name })
    await has(router, 'ipv6', [WEB])
    assert.match(await router.ask('show route'), /via fe80::2 on eth1/)
    await waitFor(async () => /fe80::2 +eth1 +Up/.test(await router.ask('show bfd sessions')), 'BFD')
    assert.equal(speaker.native.state()[0]?.address, 'fe80::1%eth1')
  })
})
