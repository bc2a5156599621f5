import assert from 'node:assert/strict'
import { test } from 'node:test'
import { FakeClock } from '../../../../testing/system/fake-clock.ts'
import { FakeLog } from '../../../../testing/system/fake-log.ts'
import { FakeMetrics } from '../../../../testing/system/fake-metrics.ts'
import { ClientsReport, viewOf } from './report.ts'
import { type Clients, type End, HERE, type Moving, type Staying } from './state.ts'

const moving = (why: Moving['why']): Moving => ({ at: 'moving', why, sinceMs: 0, repeatedMs: 0 })
const staying = (why: Staying['why'], ...nodes: string[]): Staying => ({
  at: 'elsewhere',
  why,
  with: nodes,
  untilMs: 60_000,
})

const VIEWS: [Clients, at: string, message: string][] = [
  [HERE, 'here', 'clients are here'],
  [moving('takeover'), 'being called', 'gratuitous packets are repeated, because clients used another node'],
  [moving('rival'), 'being called', 'gratuitous packets are repeated, because another speaker has claimed the address'],
  [
    moving('doubt'),
    'being called',
    'gratuitous packets are repeated, because another speaker may have announced the address',
  ],
  [
    { at: 'elsewhere', why: 'election', hadOwner: true },
    'elsewhere',
    'clients are with the node that wins the election',
  ],
  [
    staying('absent speaker', 'b', 'c'),
    'elsewhere',
    'clients are left with b or c, which forwards without its speaker, for up to 59 s',
  ],
  [
    staying('hang', 'b'),
    'elsewhere',
    'clients are left with b, which took over while this speaker hung, for up to 59 s',
  ],
  [
    staying('deletion', 'b'),
    'elsewhere',
    'clients are left with b, which took over while this Node was deleted, for up to 59 s',
  ],
  [
    { ...staying('other host', 'mac'), untilMs: 0 },
    'elsewhere',
    'clients are left with mac, which claims the address and is no speaker, for up to 0 s',
  ],
]

for (const [clients, at, message] of VIEWS)
  test(`explain says: ${message}`, () => assert.deepEqual(viewOf(clients, 1900), { at, message }))

/** The log and the count of quiet takeovers after one step, in which this node wins the election. */
function reportOf(before: Clients, clients: Clients, end?: End) {
  const log = new FakeLog()
  const metrics = new FakeMetrics()
  const report = new ClientsReport({ log, metrics, clock: new FakeClock() })
  report.addStep(before, { kind: 'won', isJoining: false }, { clients, end, announcesAgain: false })
  report.flush()
  return {
    lines: log.lines.map(({ fields }) => fields),
    count: metrics.series.get('metallb_layer2_quiet_takeovers_total') ?? 0,
  }
}

const BEGINNINGS: [Staying['why'], event: string, msg: string, count: number][] = [
  ['absent speaker', 'quietTakeover', 'took over from b, gratuitous ARP suppressed', 1],
  ['deletion', 'quietTakeover', 'took back from b, gratuitous ARP suppressed', 0],
  ['hang', 'quietReturn', 'woke and took back from b, gratuitous ARP suppressed', 0],
  ['other host', 'otherHost', 'heard a claim from b, gratuitous ARP suppressed', 0],
]

for (const [why, event, msg, count] of BEGINNINGS)
  test(`the log says: ${msg}`, () => {
    const clients = staying(why, 'b')
    assert.deepEqual(reportOf(HERE, clients), {
      lines: [{ event, node: 'b', clients: viewOf(clients, 0).message, msg, services: 1 }],
      count,
    })
  })

test('the log names the node that ends the suppression, and says what follows', () => {
  const end = { node: 'c', code: 'hung', message: 'it hangs' }
  assert.deepEqual(reportOf(staying('absent speaker', 'b', 'c'), moving('takeover'), end).lines, [
    {
      event: 'quietTakeoverEnded',
      node: 'c',
      reason: 'hung',
      clients: 'gratuitous packets are repeated, because clients used another node',
      msg: 'gratuitous ARP no longer suppressed for c: it hangs',
      services: 1,
    },
  ])
})
