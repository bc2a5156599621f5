import assert from 'node:assert/strict'
import { test } from 'node:test'
import { node, service, slice } from '../../../testing/speaker/probing-node.ts'
import { DNS_QUERY } from './dns.ts'
import { probeService } from './index.ts'

type Replies = (Uint8Array | undefined)[]

async function probeUdp(port: number, targetPort: number, replies: Replies) {
  const sent: Uint8Array[] = []
  const { options } = node()
  const datagram = async (_address: unknown, _port: number, payload: Uint8Array) => replies[sent.push(payload) - 1]
  const subject = {
    service: { ...service, spec: { ports: [{ name: 'udp', port, protocol: 'UDP' }] } },
    endpointSlices: [{ ...slice, ports: [{ name: 'udp', port: targetPort, protocol: 'UDP' }] }],
  }
  const { connections } = await probeService(subject, { ...options, client: { ...options.client, datagram } })
  return { sent, ...connections[0]! }
}

const REFUSED = DNS_QUERY.with(2, 0x80).with(3, 5)

const CASES: [name: string, replies: Replies, answersDns: boolean, queries: number][] = [
  ['REFUSED is an answer', [REFUSED], true, 1],
  ['a lost query is repeated', [undefined, REFUSED], true, 2],
  ['silence is no answer', [], false, 3],
  [
    'an echo, another ID and a cut header are no answers',
    [DNS_QUERY, REFUSED.with(0, 0), REFUSED.slice(0, 11)],
    false,
    3,
  ],
]
for (const [name, replies, expected, queries] of CASES)
  test(`DNS: ${name}`, async () => {
    const { answersDns, isOpen, sent } = await probeUdp(53, 53, replies)
    assert.deepEqual([answersDns, sent.length], [expected, queries])
    assert.ok(isOpen, 'silence does not show that the port is closed')
  })

test('the query goes only to port 53 of the Service or of the Pod', async () => {
  assert.deepEqual((await probeUdp(53, 1053, [REFUSED])).sent, [DNS_QUERY])
  assert.deepEqual((await probeUdp(1053, 53, [REFUSED])).sent, [DNS_QUERY])
  assert.deepEqual((await probeUdp(514, 514, [])).sent, [new Uint8Array()])
})
