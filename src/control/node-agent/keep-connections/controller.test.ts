/** When the controller uses the kernel. test/e2e/node-agent shows what the real kernel then does. */
import assert from 'node:assert/strict'
import { mock, test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import { parseAddress } from '../../../core/ip/index.ts'
import { decodeMessage, headerOf, TICK_MS } from '../../../protocols/holders/index.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { KeepConnections } from './controller.ts'

const WEB = parseAddress('192.0.2.200')!

/** An agent that has run for 20 s, and whose calls until then are forgotten. */
async function idleAgent() {
  const clock = new FakeClock()
  const kernel = {
    install: mock.fn(),
    held: mock.fn((): object[] => []),
    hasHeldChanged: () => false,
    isIntact: () => true,
    leasedRoutes: () => undefined,
    changeHeld: () => {},
    outputTests: () => [],
  }
  const sent: Uint8Array[] = []
  const addresses = [{ address: parseAddress('192.0.2.1'), length: 24 }]
  const interfaces = [{ index: 2, name: 'eth0', broadcast: true, addresses }]
  new KeepConnections({
    clock,
    kernel,
    interfaces: () => interfaces,
    socket: { send: (message: Uint8Array) => sent.push(message), receive: () => {} },
    services: { synced: true, subscribe: () => {} },
    nodes: { synced: true, get: () => undefined },
    network: { setting: () => '1' },
    dataPlane: { current: () => ({ kind: 'netfilter' }) },
    metrics: { gauge: () => ({ set: () => {} }) },
    problems: { update: () => {} },
  } as never).start()
  await setImmediate() // for its first search of conntrack
  clock.advance(20_000)
  kernel.install.mock.resetCalls()
  kernel.held.mock.resetCalls()
  sent.length = 0
  return { clock, kernel, sent }
}

test('an idle agent renews its lease, but writes no rule and decodes no set', async () => {
  const { clock, kernel, sent } = await idleAgent()
  clock.advance(30_000)
  assert.deepEqual([kernel.install.mock.callCount(), kernel.held.mock.callCount()], [0, 0])
  assert.ok(sent.some(message => message.join() === headerOf('renewal').join()))
})

test('an idle agent claims the address of a first connection in the next tick', async () => {
  const { clock, kernel, sent } = await idleAgent()
  kernel.held.mock.mockImplementation(() => [{ index: 2, address: WEB }])
  kernel.hasHeldChanged = () => true
  clock.advance(TICK_MS)
  assert.deepEqual(decodeMessage(sent[0]!, 'ipv4'), { type: 'claim', addresses: [WEB] })
})

test('an idle agent writes removed rules again within 10 s', async () => {
  const { clock, kernel } = await idleAgent()
  kernel.isIntact = () => false
  clock.advance(10_000)
  assert.equal(kernel.install.mock.callCount(), 1)
})
