import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { EndpointSliceResource, ServiceResource } from '../../../api/kubernetes/index.ts'
import type { Mac } from '../../../core/ip/index.ts'
import { formatAddress, parseAddress } from '../../../core/ip/index.ts'
import type { ClientSyn, NetworkInterface, Stream } from '../../../ports/index.ts'
import { FakeClock } from '../../../testing/fake-clock.ts'
import { ProbeLimit, type ProbeOptions, probeService, tryAsClient, whoAnswers } from './index.ts'
import { MOST_AT_A_TIME, REPEAT_MS } from './limit.ts'

const clock = new FakeClock()
const ip = (text: string) => parseAddress(text)!
const link = (index: number, name: string, address: string, length: number): NetworkInterface => ({
  index,
  name,
  mac: `02:00:00:00:00:0${index}` as Mac,
  up: true,
  carrier: true,
  broadcast: true,
  noArp: false,
  addresses: [{ address: ip(address), length }],
})
const service: ServiceResource = {
  metadata: { name: 'web', namespace: 'shop' },
  spec: { type: 'LoadBalancer', clusterIPs: ['10.96.0.1'], ports: [{ port: 80 }, { port: 53, protocol: 'UDP' }] },
  status: { loadBalancer: { ingress: [{ ip: '192.0.2.10' }] } },
}
const slice: EndpointSliceResource = {
  metadata: { name: 'web-1', namespace: 'shop' },
  endpoints: [
    { addresses: ['10.0.0.1'], nodeName: 'n2' },
    { addresses: ['10.0.0.2'], conditions: { ready: false } },
  ],
  ports: [{ port: 8080 }, { port: 5353, protocol: 'UDP' }],
}

/** Who was asked for on which interface, and every connection. */
function node(changes: Partial<ProbeOptions> = {}) {
  const asked: string[] = []
  const options: ProbeOptions = {
    node: 'n1',
    neighbors: {
      whoHas: async (address, on) => {
        asked.push(`${address.value} ${on}`)
        return ['02:00:00:00:00:99' as Mac]
      },
      requestsFor: () => 7,
    },
    interfaces: {
      current: () => [
        link(1, 'eth0', '192.0.2.1', 24),
        link(2, 'eth1', '203.0.113.1', 24),
        link(3, 'cni0', '10.0.0.254', 24),
      ],
    },
    membership: { speakerOf: () => 'n2' },
    network: {
      setting: path => ({ 'net/ipv4/conf/all/rp_filter': '1', 'net/ipv4/conf/eth1/forwarding': '1' })[path] ?? '0',
      routeTo: address => (address.value === ip('203.0.113.9').value ? 'eth1' : 'eth0'),
      accepts: (_client, _own, index) => index === 1,
      mtuOf: () => 1500,
      dropsBroadcasts: () => false,
    },
    streams: {
      connect: ({ address }, events) => {
        queueMicrotask(() => (address.value === ip('10.96.0.1').value ? events.closed('refused') : events.connected()))
        return { destroy: () => {} } as Stream
      },
    },
    client: { syn: async () => 'accepted', echo: async () => true, refusesDatagrams: async (_, port) => port === 5353 },
    clock,
    routers: () => [ip('203.0.113.9')],
    ...changes,
  }
  return { asked, options }
}

test('a speaker asks where the address is on-link, and connects only to what belongs to the Service', async () => {
  const { asked, options } = node()
  const { neighbors, connections, requests } = await probeService({ service, endpointSlices: [slice] }, options)
  assert.deepEqual(asked, [`${ip('192.0.2.10').value} eth0`])
  assert.deepEqual(neighbors[0]!.answers, [{ mac: '02:00:00:00:00:99', node: 'n2' }])
  assert.deepEqual(requests, { '192.0.2.10': 7 })
  assert.deepEqual(connections, [
    { address: '192.0.2.10', port: 80, to: 'address', isOpen: true },
    { address: '10.96.0.1', port: 80, to: 'clusterIP', isOpen: false, why: 'refused' },
    { address: '10.0.0.1', port: 8080, to: 'endpoint', on: 'n2', isOpen: true },
    {
      address: '10.0.0.1',
      port: 5353,
      to: 'endpoint',
      protocol: 'UDP',
      on: 'n2',
      isOpen: false,
      why: 'nobody listens on this UDP port',
    },
  ])
})

test('an endpoint that answers short packets only is told apart', async () => {
  const asked: number[] = []
  const { options } = node()
  const echo = async (_: unknown, length: number) => asked.push(length) === 1
  const client = { ...options.client, echo }
  const { connections } = await probeService({ service, endpointSlices: [slice] }, { ...options, client })
  assert.equal(connections.find(({ to }) => to === 'endpoint')?.loses, 1500)
  assert.deepEqual(asked, [100, 1500])
})

test('the last and the first address of a subnet are reserved', async () => {
  const reserved = async (address: string) => (await whoAnswers(ip(address), node().options))[0]?.reserved
  assert.deepEqual(await Promise.all(['192.0.2.255', '192.0.2.0', '192.0.2.10'].map(reserved)), [
    'broadcast',
    'network',
    undefined,
  ])
})

test('a speaker sends what a client sends, by the host that answers for the address', async () => {
  const sent: ClientSyn[] = []
  const { options } = node()
  const syn = async (question: ClientSyn) => {
    sent.push(question)
    return question.length === undefined ? ('accepted' as const) : undefined
  }
  const via = ['192.0.2.10', '203.0.113.7', '198.51.100.1'].map(ip)
  const attempts = await tryAsClient({ service, endpointSlices: [] }, via, {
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

test('interfaces towards clients and BGP routers are described, those of pods are not', async () => {
  const { interfaces, clients } = await probeService({ service, endpointSlices: [] }, node().options)
  assert.deepEqual(
    interfaces.map(({ name, rpFilter, isForwarding }) => [name, rpFilter, isForwarding]),
    [
      ['eth0', 1, false],
      ['eth1', 1, true],
    ],
  )
  assert.deepEqual(
    clients.map(({ client, interface: on, isAccepted, back }) => [client, on, isAccepted, back]),
    [
      ['198.51.100.1', 'eth0', true, 'eth0'],
      ['198.51.100.1', 'eth1', false, 'eth0'],
    ],
  )
})

test('an address in no subnet is asked for where packets to it leave', async () => {
  const { asked, options } = node({ interfaces: { current: () => [link(2, 'eth1', '203.0.113.1', 24)] } })
  const { neighbors } = await probeService({ service, endpointSlices: [] }, options)
  assert.deepEqual([asked, neighbors[0]!.onLink], [[`${ip('192.0.2.10').value} eth0`], false])
})

test('a connection without an answer ends', async () => {
  const own = new FakeClock()
  const streams = { connect: () => ({ destroy: () => {} }) as Stream }
  const probing = probeService({ service, endpointSlices: [] }, node({ clock: own, streams }).options)
  own.advance(1500)
  assert.deepEqual(
    (await probing).connections.map(({ why }) => why),
    ['no answer', 'no answer'],
  )
})

test('the same question gets the same answer for a while, and few are asked at a time', async () => {
  const own = new FakeClock()
  const limit = new ProbeLimit<number>(own)
  let probes = 0
  const ask = (question: string) => limit.run(question, async () => ++probes)
  assert.deepEqual([await ask('a'), await ask('a')], [1, 1])
  own.advance(REPEAT_MS)
  assert.equal(await ask('a'), 2)
  const waiting = Array.from({ length: MOST_AT_A_TIME + 1 }, (_, index) => ask(`b${index}`))
  assert.equal(waiting.at(-1), undefined)
  assert.deepEqual(await Promise.all(waiting.slice(0, -1)), [3, 4, 5, 6])
})

test('a node that has the address on kube-ipvs0 asks for it on its network only', async () => {
  const links = [link(1, 'kube-ipvs0', '192.0.2.10', 32), link(2, 'eth0', '192.0.2.1', 24)]
  const { asked, options } = node({ interfaces: { current: () => links } })
  const subject = { service, endpointSlices: [slice] }
  const { interfaces } = await probeService(subject, options)
  await tryAsClient(subject, [ip('192.0.2.10')], options)
  assert.deepEqual(asked, Array(2).fill(`${ip('192.0.2.10').value} eth0`))
  assert.deepEqual(
    interfaces.map(({ name }) => name),
    ['eth0'],
  )
})
