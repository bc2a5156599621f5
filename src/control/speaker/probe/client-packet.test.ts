import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { ServiceResource } from '../../../api/index.ts'
import { type Address, formatAddress } from '../../../core/ip/index.ts'
import type { ClientProbe, ClientSyn } from '../../../ports/index.ts'
import { aDataPlane } from '../../../testing/speaker/data-planes.ts'
import {
  dualStackLink,
  dualStackService,
  ip,
  node,
  service,
  withKernel,
} from '../../../testing/speaker/probing-node.ts'
import { type ProbeOptions, type ProbeSubject, pathsBy, tryAsClient } from './index.ts'

async function tryBy(subject: ProbeSubject, via: readonly Address[], options: ProbeOptions) {
  return tryAsClient(subject, (await pathsBy(via, subject, options)).paths, options)
}

test('a speaker sends what a client sends, by the host that answers for the address', async () => {
  const sent: ClientSyn[] = []
  const { options } = node()
  const syn = async (packet: ClientSyn) => {
    sent.push(packet)
    return packet.length === undefined ? ('accepted' as const) : undefined
  }
  const via = ['192.0.2.10', '203.0.113.7', '198.51.100.1'].map(ip)
  const attempts = await tryBy({ service, endpointSlices: [] }, via, {
    ...options,
    client: { ...options.client, syn },
  })
  const found = { address: '192.0.2.10', port: 80, answer: 'accepted', loses: 1500 }
  assert.deepEqual(attempts, [
    { via: '192.0.2.10', ...found },
    { via: '203.0.113.7', ...found },
  ])
  assert.deepEqual(
    sent.filter(({ length }) => length === undefined).map(({ on, source }) => [on.name, formatAddress(source)]),
    [
      ['eth0', '192.0.2.1'],
      ['eth1', '203.0.113.1'],
    ],
  )
})

const DUAL_STACK = node({ interfaces: { current: () => [dualStackLink] } }).options

/** As `ADDRESS:PORT from SOURCE`. */
async function packetsTo(service: ServiceResource, via: string, options = DUAL_STACK): Promise<string[]> {
  const sent: string[] = []
  const syn: ClientProbe['syn'] = async ({ address, port, source }) => {
    sent.push(`${formatAddress(address)}:${port} from ${formatAddress(source)}`)
    return 'refused'
  }
  await tryBy({ service, endpointSlices: [] }, [ip(via)], { ...options, client: { ...options.client, syn } })
  return sent
}

test('the owner of an address gets packets to that address, and a BGP node those to all of its family', async () => {
  const ingress = [{ ip: '192.0.2.10' }, { ip: '192.0.2.11' }, { ip: '2001:db8::10' }, { ip: 'nonsense' }]
  const three = { ...service, status: { loadBalancer: { ingress } } }
  assert.deepEqual(await packetsTo(three, '192.0.2.11'), ['192.0.2.11:80 from 192.0.2.1'])
  assert.deepEqual(await packetsTo(three, '192.0.2.2'), [
    '192.0.2.10:80 from 192.0.2.1',
    '192.0.2.11:80 from 192.0.2.1',
  ])
})

test('only the first four TCP ports are tried', async () => {
  const ports = [1, 2, 3, 4, 5].map(port => ({ port }))
  const sent = await packetsTo({ ...service, spec: { ...service.spec, ports } }, '192.0.2.10')
  assert.deepEqual(
    sent,
    [1, 2, 3, 4].map(port => `192.0.2.10:${port} from 192.0.2.1`),
  )
})

test('nothing is sent by a host that does not answer ARP', async () => {
  const neighbors = { ...DUAL_STACK.neighbors, whoHas: async () => [] }
  assert.deepEqual(await packetsTo(service, '192.0.2.10', { ...DUAL_STACK, neighbors }), [])
})

type Answer = Awaited<ReturnType<ClientProbe['syn']>>

const NOT_BLAMED: [name: string, address: string, short: Answer, long: Answer, options?: ProbeOptions][] = [
  ['they are answered too', '192.0.2.10', 'accepted', 'accepted'],
  ['short ones are lost too', '192.0.2.10', undefined, undefined],
  ['the port is closed', '192.0.2.10', 'refused', undefined],
  ['they are IPv6, which routers do not fragment', '2001:db8::10', 'accepted', undefined],
  ['the MTU is not known', '192.0.2.10', 'accepted', undefined, withKernel({ mtuOf: () => undefined })],
]
for (const [name, address, short, long, options = DUAL_STACK] of NOT_BLAMED)
  test(`long packets are not reported as lost if ${name}`, async () => {
    const client = { ...options.client, syn: async (syn: ClientSyn) => ('length' in syn ? long : short) }
    const subject = { service: dualStackService, endpointSlices: [] }
    const attempts = await tryBy(subject, [ip(address)], { ...options, client })
    assert.deepEqual(attempts, [{ via: address, address, port: 80, answer: short ?? 'none' }])
  })

test('nothing is sent from a node whose CNI may translate the packets as they leave', async () => {
  const countWith = async (name: string, hasKubeProxy: boolean) => {
    const dataPlane = { current: () => aDataPlane(name, hasKubeProxy) }
    return (await packetsTo(service, '192.0.2.10', { ...DUAL_STACK, dataPlane })).length
  }
  assert.equal(await countWith('bpfin.cali', false), 0)
  assert.equal(await countWith('cilium_host', false), 0)
  assert.equal(await countWith('cilium_host', true), 1)
  assert.equal(await countWith('cni0', false), 1)
})
