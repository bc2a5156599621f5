import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:net'
import { before, describe, test } from 'node:test'
import { LinuxNodeNetwork, linuxTracing } from '../../../src/adapters/linux/index.ts'
import { formatAddress, type Mac, parseAddress } from '../../../src/core/ip/index.ts'
import { waitFor } from '../../../src/lab/index.ts'
import { TRACE_MARK, type TracedPacket } from '../../../src/ports/index.ts'
import { datagramFrame, echoFrame, resetFrame, synFrame } from '../../../src/protocols/tcp/index.ts'
import { enterFreshNetwork } from '../../framework/lab/fresh-network.ts'
import { whyNoRoot } from '../../framework/skip.ts'

const ip = (text: string) => parseAddress(text)!
const macs = { source: '02:00:00:00:00:02' as Mac, destination: '02:00:00:00:00:01' as Mac }
/** The two ends of a link. The client's has no address, so its kernel answers nothing. */
const [CLIENT, NODE] = [10, 11]

describe('tracing in the kernel', { skip: whyNoRoot() ?? false }, () => {
  before(() => {
    enterFreshNetwork()
    const input = `link set lo up
      link add client index ${CLIENT} type veth peer node index ${NODE} address ${macs.destination}
      link set client up
      link set node up
      address add 192.0.2.1/24 dev node
      address add 2001:db8::1/64 dev node nodad
      neighbor add 192.0.2.2 lladdr ${macs.source} dev node
      neighbor add 2001:db8::2 lladdr ${macs.source} dev node
      route add 198.51.100.0/24 via 192.0.2.9
      route add blackhole 198.51.100.128/25
      route add prohibit 2001:db8:1::/48 table 7
      rule add to 203.0.113.0/24 priority 9 unreachable`
    execFileSync('ip', ['-batch', '-'], { input })
  })

  for (const network of ['192.0.2.', '2001:db8::'])
    test(`a trace sees the numbered packets to ${network}1 and what they cause, and no others`, async t => {
      const trace = linuxTracing.open()
      const server = createServer().listen(80)
      t.after(() => [trace, server].map(one => one.close()))
      await once(server, 'listening')
      const flow = { macs, source: ip(`${network}2`), destination: ip(`${network}1`), sourcePort: 10_000 }
      const syn = (id: number, port: number) => ({ ...flow, port, sequence: TRACE_MARK * 0x10000 + id })
      trace.send(CLIENT, synFrame({ ...flow, port: 82, sequence: 5 }))
      for (const frame of [synFrame(syn(7, 80)), resetFrame(syn(7, 80)), synFrame(syn(8, 81))])
        trace.send(CLIENT, frame)
      trace.send(CLIENT, datagramFrame({ ...flow, port: 53 }, 9))
      for (const identifier of [TRACE_MARK + 1, TRACE_MARK]) trace.send(CLIENT, echoFrame(flow, identifier, 10))
      const seen: TracedPacket[] = []
      const atNode = () => seen.filter(({ interfaceIndex }) => interfaceIndex === NODE)
      await waitFor(() => seen.push(...trace.read()) > 0 && atNode().length >= 8, 'the packets')
      assert.deepEqual(
        atNode().map(({ id, kind, isOutgoing, port }) => `${id} ${kind} ${isOutgoing ? 'out' : 'in'} ${port}`),
        [
          ...['7 request in 80', '7 answer out 80', '7 abort in 80'],
          ...['8 request in 81', '8 reset out 81'],
          ...['9 request in 53', '9 portUnreachable out 53'],
          '10 echoReply out 0',
        ],
      )
    })

  test('the route of a packet that arrives, and what drops it', () => {
    execFileSync('sysctl', ['-qw', 'net.ipv4.ip_forward=1'])
    const routeTo = (address: string) => linuxTracing.forwardRoute(ip('192.0.2.2'), ip(address), NODE)
    assert.deepEqual(routeTo('198.51.100.1'), { interfaceIndex: NODE, nextHop: ip('192.0.2.9') })
    assert.equal(routeTo('198.51.100.200'), undefined)
    const rejectedBy = (address: string) => new LinuxNodeNetwork().rejectedBy(ip(address))
    assert.deepEqual(['198.51.100.200', '2001:db8:1::1', '203.0.113.1', '198.51.100.1'].map(rejectedBy), [
      'blackhole route 198.51.100.128/25',
      'prohibit route 2001:db8:1::/48 in table 7',
      'unreachable rule 9 of ip rule',
      undefined,
    ])
  })

  test('neighbors', () => {
    const entry = linuxTracing.neighbors().find(({ address }) => formatAddress(address) === '192.0.2.2')
    const expected = { interfaceIndex: NODE, mac: macs.source, isIncomplete: false, isPermanent: true }
    assert.deepEqual(entry, { ...expected, address: ip('192.0.2.2') })
  })
})
