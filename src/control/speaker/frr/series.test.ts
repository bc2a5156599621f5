import assert from 'node:assert/strict'
import { test } from 'node:test'
import { FakeMetrics } from '../../../testing/system/fake-metrics.ts'
import { countBfdPackets, countBfdPeers, countNeighbors, neighborPorts } from './series.ts'
import { readBfdCounters, readBfdPeers, readNeighbors, readSessions } from './vtysh.ts'

const stats = { opensSent: 1, opensRecv: 2, notificationsSent: 3, updatesSent: 4, updatesRecv: 5, keepalivesSent: 6 }
const further = { keepalivesRecv: 7, routeRefreshSent: 8, totalSent: 9, totalRecv: 10 }
const up = {
  bgpState: 'Established',
  portForeign: 179,
  messageStats: { ...stats, ...further },
  addressFamilyInfo: { ipv4Unicast: { sentPrefixCounter: 2 }, ipv6Unicast: { sentPrefixCounter: 3 } },
}
const BGP = JSON.stringify({
  default: { vrfId: 0, vrfName: 'default', '192.0.2.1': up, eth1: { bgpState: 'Active', portForeign: -1 } },
  red: { vrfId: 7, vrfName: 'red', '2001:db8::1': { bgpState: 'Idle', portForeign: -1 } },
})
const BFD = JSON.stringify([{ multihop: false, peer: '192.0.2.1', vrf: 'default', interface: 'eth0', status: 'up' }])

test('every neighbor has its series, connected or not, numbered or not', () => {
  const metrics = new FakeMetrics()
  const ports = neighborPorts('router bgp 64500\n neighbor 192.0.2.1 port 1179\nexit\nrouter bgp 64500 vrf red\n')
  countNeighbors(readNeighbors(BGP), ports, metrics)
  const value = (name: string, labels: string) => metrics.series.get(`metallb_bgp_${name}{${labels}}`)
  const first = 'peer="192.0.2.1:1179",vrf="default"'
  assert.equal(value('session_up', first), 1)
  assert.equal(value('announced_prefixes_total', first), 5)
  assert.equal(value('session_up', 'peer="eth1:179",vrf="default"'), 0)
  assert.equal(value('session_up', 'peer="2001:db8::1:179",vrf="red"'), 0)
  const counters = 'opens_sent opens_received notifications_sent updates_total updates_total_received keepalives_sent'
  const others = 'keepalives_received route_refresh_sent total_sent total_received'
  const counted = `${counters} ${others}`.split(' ').map(name => value(name, first))
  assert.deepEqual(counted, [1, 2, 3, 4, 5, 6, 7, 8, 9, 10])
})

test('BFD sessions have their series', () => {
  const metrics = new FakeMetrics()
  countBfdPeers(readBfdPeers(BFD), metrics)
  const packets = {
    'control-packet-input': 1,
    'control-packet-output': 2,
    'echo-packet-input': 3,
    'echo-packet-output': 4,
  }
  const events = { 'session-up': 5, 'session-down': 6, 'zebra-notifications': 7 }
  countBfdPackets(
    readBfdCounters(JSON.stringify([{ peer: '192.0.2.1', vrf: 'default', ...packets, ...events }])),
    metrics,
  )
  const shown = [...metrics.series].map(([name, value]) => [name.replace(/^metallb_bfd_|\{.*/g, ''), value])
  assert.deepEqual(shown, [
    ['session_up', 1],
    ['control_packet_input', 1],
    ['control_packet_output', 2],
    ['echo_packet_input', 3],
    ['echo_packet_output', 4],
    ['session_up_events', 5],
    ['session_down_events', 6],
    ['zebra_notifications', 7],
  ])
})

test('two answers of vtysh in one text are separated; the answer of a daemon that does not run is empty', () => {
  const both = readSessions(`${BGP}\n${BFD}\n`)
  assert.deepEqual([...both.neighbors.get('default')!.keys()], ['192.0.2.1', 'eth1'])
  assert.equal(both.bfdPeers[0]?.status, 'up')
  assert.deepEqual(readSessions('\n'), { neighbors: new Map(), bfdPeers: [] })
})
