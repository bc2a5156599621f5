import assert from 'node:assert/strict'
import { test } from 'node:test'
import { formatAddress } from '../../../core/ip/index.ts'
import type { Stream, StreamPort } from '../../../ports/index.ts'
import { recordingOf } from '../../../testing/inspect/recordings.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import type { ServiceFacts } from '../facts.ts'
import { connectAsClient } from './connect-as-client.ts'

const PORT = { address: '192.168.10.200', port: 80 }
const ANSWERED = { ...PORT, reaction: 'answers' }
const HEALTHY = recordingOf('healthy-layer2')
const CLIENT = '198.51.100.7'
const SECONDARY = '198.51.100.9'
const NODE = '192.168.10.11'

type Outcome = 'refused' | 'closed' | 'reset' | 'stalled'

/** The machine has the addresses of the client and of a node. After `outcomes`, the program closes each connection. */
async function connected(changes: Partial<ServiceFacts>, outcomes: Outcome[] = [], source = CLIENT) {
  const clock = new FakeClock()
  const tried = new Set<string>()
  const connect: StreamPort['connect'] = ({ source, address, port }, events) => {
    tried.add(`${formatAddress(source!)} to ${formatAddress(address)}:${port}`)
    const outcome = outcomes.shift() ?? 'closed'
    queueMicrotask(() => (outcome === 'refused' ? events.closed('', 'ECONNREFUSED') : events.connected()))
    const code = outcome === 'reset' ? 'ECONNRESET' : undefined
    const stopWriting = () => (outcome === 'stalled' ? clock.advance(3000) : events.closed('', code))
    return { destroy: () => {}, stopWriting } as Stream
  }
  const interfaces = [[CLIENT, SECONDARY, '2001:db8::7'], [NODE]]
  const machine = { interfaces, sourceFor: async () => source, streams: { connect }, clock }
  const connections = await connectAsClient(machine, 'default/web', { ...HEALTHY, client: CLIENT, ...changes })
  return { tried: [...tried], connections }
}

function withPorts(ports: { port: number; protocol?: string }[]): Partial<ServiceFacts> {
  const services = HEALTHY.cluster.services.map(service => ({ ...service, spec: { ...service.spec, ports } }))
  return { cluster: { ...HEALTHY.cluster, services } }
}

test('each TCP port is tried from the address of the client', async () => {
  const { tried } = await connected(withPorts([{ port: 53, protocol: 'UDP' }, { port: 80 }, { port: 443 }]))
  assert.deepEqual(tried, [`${CLIENT} to 192.168.10.200:80`, `${CLIENT} to 192.168.10.200:443`])
})

test('a port fails only if two connections fail', async () => {
  assert.deepEqual((await connected({}, ['refused'])).connections, [ANSWERED])
  const { connections } = await connected({}, ['refused', 'refused'])
  assert.deepEqual(connections, [{ ...PORT, why: 'connection refused', isRefused: true }])
})

test('connections that stall after the handshake are noticed', async () => {
  const { connections } = await connected({}, ['stalled', 'stalled', 'stalled', 'stalled'])
  assert.deepEqual(connections, [{ ...PORT, reaction: 'ignores' }])
})

test('a reset after the handshake is no answer', async () => {
  const { connections } = await connected({}, ['reset', 'reset', 'reset', 'reset'])
  assert.deepEqual(connections, [{ ...PORT, reaction: 'fails' }])
})

test("the source of the machine's route counts only if it is on another interface than the client", async () => {
  assert.deepEqual((await connected({}, [], SECONDARY)).connections, [ANSWERED])
  assert.deepEqual((await connected({}, [], '172.17.0.1')).connections, [{ ...ANSWERED, otherSource: '172.17.0.1' }])
})

const UNTRIED: Record<string, Partial<ServiceFacts>> = {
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
