import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import type { Mac } from '../../../core/ip/index.ts'
import { TRACE_MARK, type TracedPacket } from '../../../ports/index.ts'
import { echoFrame } from '../../../protocols/tcp/index.ts'
import { ip, node, service } from '../../../testing/speaker/probing-node.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { pingFromAddress } from './index.ts'

const [ADDRESS, OWN, GATEWAY, CLIENT] = ['192.0.2.10', '192.0.2.1', '192.0.2.9', '198.51.100.7']
const MACS = { source: '02:00:00:00:00:01' as Mac, destination: '02:00:00:00:00:09' as Mac }
const ETH0 = 1
const [ID, OWN_ID] = [100, 101]

/** The kernel knows the MAC of the gateway only. The pings with the numbers `answered` get a reply. */
async function ping(host: string, answered: readonly number[]) {
  const clock = new FakeClock()
  const { interfaces, network } = node().options
  const sent: [index: number, frame: Uint8Array][] = []
  const trace = {
    send: (index: number, frame: Uint8Array) => void sent.push([index, frame]),
    observationsOf: (id: number) =>
      answered.includes(id) && clock.monotonic() > startMs ? [{ kind: 'echoReply' } as TracedPacket] : [],
  }
  const entry = { interfaceIndex: ETH0, address: ip(GATEWAY), mac: MACS.destination }
  const startMs = clock.monotonic()
  let isDone = false
  const pinging = pingFromAddress({ service, endpointSlices: [] }, { hosts: [ip(host)], firstId: ID }, trace, {
    clock,
    interfaces,
    network: { ...network, gatewayTo: ({ value }) => (value === ip(CLIENT).value ? ip(GATEWAY) : undefined) },
    tracing: { neighbors: () => [{ ...entry, isIncomplete: false, isPermanent: false }] },
  }).finally(() => (isDone = true))
  while (!isDone) await setImmediate(clock.advance(20))
  return { pings: await pinging, sent }
}

function toClient(source: string, id: number) {
  return [ETH0, echoFrame({ macs: MACS, source: ip(source), destination: ip(CLIENT) }, TRACE_MARK, id)]
}

test("a client is pinged through the gateway, from the Service's address and from the node's", async () => {
  assert.deepEqual(await ping(CLIENT, [ID, OWN_ID]), {
    pings: [{ host: CLIENT, address: ADDRESS, id: ID, ownId: OWN_ID }],
    sent: [toClient(ADDRESS, ID), toClient(OWN, OWN_ID)],
  })
})

test('only the ping without a reply is repeated, twice', async () => {
  const lost = toClient(ADDRESS, ID)
  assert.deepEqual((await ping(CLIENT, [OWN_ID])).sent, [lost, toClient(OWN, OWN_ID), lost, lost])
})

test('nothing is sent to a next hop whose MAC is not known, nor in a family that the Service lacks', async () => {
  for (const host of ['192.0.2.77', '2001:db8::7']) assert.deepEqual(await ping(host, []), { pings: [], sent: [] })
})
