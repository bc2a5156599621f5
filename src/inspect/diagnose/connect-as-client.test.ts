import assert from 'node:assert/strict'
import { test } from 'node:test'
import { formatAddress } from '../../core/ip/index.ts'
import type { Stream, StreamPort } from '../../ports/index.ts'
import { FakeClock } from '../../testing/fake-clock.ts'
import { recordingOf } from '../../testing/recordings.ts'
import { connectAsClient } from './connect-as-client.ts'
import type { Gathered } from './facts.ts'

const HEALTHY = recordingOf('healthy-layer2')
const CLIENT = '198.51.100.7'
const NODE = '192.168.10.11'

/** The machine has the addresses of the client and of a node. Its first `refusals` connections are refused. */
async function connected(changes: Partial<Gathered>, refusals = 0) {
  const tried: string[] = []
  const connect: StreamPort['connect'] = ({ source, address, port }, events) => {
    const count = tried.push(`${formatAddress(source!)} to ${formatAddress(address)}:${port}`)
    queueMicrotask(() => (count > refusals ? events.connected() : events.closed('', 'ECONNREFUSED')))
    return { destroy: () => {} } as Stream
  }
  const machine = { addresses: [CLIENT, NODE, '2001:db8::7'], streams: { connect }, clock: new FakeClock() }
  const connections = await connectAsClient(machine, 'default/web', { ...HEALTHY, client: CLIENT, ...changes })
  return { tried, connections }
}

function withPorts(ports: { port: number; protocol?: string }[]): Partial<Gathered> {
  const services = HEALTHY.cluster.services.map(service => ({ ...service, spec: { ...service.spec, ports } }))
  return { cluster: { ...HEALTHY.cluster, services } }
}

test('each TCP port is tried from the address of the client', async () => {
  const { tried } = await connected(withPorts([{ port: 53, protocol: 'UDP' }, { port: 80 }, { port: 443 }]))
  assert.deepEqual(tried, [`${CLIENT} to 192.168.10.200:80`, `${CLIENT} to 192.168.10.200:443`])
})

test('a port fails only if two connections fail', async () => {
  const port = { address: '192.168.10.200', port: 80 }
  assert.deepEqual((await connected({}, 1)).connections, [port])
  assert.deepEqual((await connected({}, 2)).connections, [{ ...port, why: 'connection refused', isRefused: true }])
})

const UNTRIED: Record<string, Partial<Gathered>> = {
  'without --client': { client: undefined },
  'if the client is another machine': { client: '198.51.100.8' },
  'if the client is a node': { client: NODE },
  'if the client is of the other family': { client: '2001:db8::7' },
  'with --passive or files': { probes: undefined },
  'if no speaker announces the address': { answers: { views: [], silent: [] } },
  'if the Service has only UDP ports': withPorts([{ port: 53, protocol: 'UDP' }]),
}
for (const [when, changes] of Object.entries(UNTRIED))
  test(`no connection is made ${when}`, async () => {
    assert.deepEqual(await connected(changes), { tried: [], connections: undefined })
  })
