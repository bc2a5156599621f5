import assert from 'node:assert/strict'
import { test } from 'node:test'
import { locate } from './locate.ts'
import type { Hop, Observation } from './model.ts'

const FLOW = {
  test: 'trace',
  sender: 'node',
  from: 'n2',
  through: 'n1',
  address: '192.0.2.10',
  port: 80,
  start: 'link',
  count: 8,
} as const
const lost = (reached: Hop, missed: Hop, more?: Partial<Observation>): Observation => ({
  ...FLOW,
  reached,
  missed,
  ...more,
})
const passed = (more?: Partial<Observation>): Observation => ({ ...FLOW, reached: 'clientReply', ...more })

const CONTROL = { isSpoofed: true, start: 'node' } as const
const SPOOFED = { ...CONTROL, sender: 'client', from: '198.51.100.7' } as const
const CLIENT = { test: 'connect', sender: 'client', from: '198.51.100.7', start: 'client' } as const
const POD = { to: { address: '10.0.0.1', port: 8080 } }
const OTHER_POD = { to: { address: '10.0.0.2', port: 8080 } }
const inNode = (more?: Partial<Observation>) => lost('node', 'forwarded', more)
const inDoubt = lost('pod', 'podReply', { doubt: 'notRepresentative' })
const unanswered = lost('link', 'clientReply', { test: 'syn' })
const IN_NODE = 'lost: fail node-forwarded'

const CASES: [name: string, observations: Observation[], located: string][] = [
  ['without a test nothing is known', [], 'unknown'],
  ['one lost packet is no loss', [passed(), inNode({ count: 1 })], 'delivered'],
  ['two are, although others pass', [passed(), inNode({ count: 2 })], IN_NODE],
  ['without a trace the interval is wide', [unanswered], 'lost: fail link-clientReply'],
  ['a connection narrows it', [unanswered, lost('node', 'replySent', { test: 'proxy' })], 'lost: fail node-replySent'],
  ['a trace narrows both', [unanswered, lost('node', 'replySent', { test: 'proxy' }), inNode()], IN_NODE],
  ['a loss on another node does not', [unanswered, inNode({ through: 'n3' })], `${IN_NODE}, fail link-clientReply`],
  [
    'large packets say nothing where small ones are lost',
    [lost('data', 'fullSize', { test: 'syn' }), inNode()],
    IN_NODE,
  ],
  [
    'on a lossy link only the series counts',
    [passed(), lost('link', 'node', { end: 'network' }), lost('router', 'link', { test: 'arp' })],
    'lost: fail link-node',
  ],
  [
    'clients do not need the link of one sender',
    [lost('link', 'node'), passed({ from: 'n3' })],
    'delivered: warn link-node',
  ],
  ['a real client outweighs the nodes', [inNode(), unanswered, passed(CLIENT)], 'delivered'],
  ['but not on another port', [inNode(), passed({ ...CLIENT, port: 443 })], IN_NODE],
  ['nor by a ping', [inNode(), passed({ ...CLIENT, test: 'roundTrip', port: undefined })], IN_NODE],
  ['nor through an unknown node', [inNode(), passed({ ...CLIENT, through: undefined })], IN_NODE],
  ['nor if it may have met another Pod', [inNode(POD), passed(OTHER_POD), passed(CLIENT)], IN_NODE],
  ['nor about ARP', [lost('router', 'link', { test: 'arp' }), passed(CLIENT)], 'lost: fail router-link'],
  [
    "the client's address passes where a node's does not",
    [inNode(), unanswered, inNode(CONTROL), passed(SPOOFED)],
    'delivered',
  ],
  ['spoofed packets go round a rule for the interface', [inNode(), passed(CONTROL), passed(SPOOFED)], IN_NODE],
  ["only the client's address is lost", [passed(), passed(CONTROL), inNode(SPOOFED)], IN_NODE],
  ['only spoofed packets are lost', [passed(), inNode(CONTROL), inNode(SPOOFED)], 'delivered'],
  ['a loss that may be for nodes only is unknown', [inDoubt], 'unknown: unknown pod-podReply'],
  ['it holds if the client is lost too', [inDoubt, lost('client', 'clientReply', CLIENT)], 'lost: fail pod-podReply'],
]
for (const [name, observations, expected] of CASES)
  test(`locate: ${name}`, () => {
    for (const order of [observations, observations.toReversed()]) {
      const { disposition, losses } = locate(order)
      const places = losses.map(({ status, reached, missed }) => `${status} ${reached}-${missed}`).join(', ')
      assert.equal(places ? `${disposition}: ${places}` : disposition, expected)
    }
  })

test('locate: with a test missing, a loss stands and delivery is unknown', () =>
  assert.deepEqual(
    [inNode(), passed()].map(flow => locate([flow], false).disposition),
    ['lost', 'unknown'],
  ))
