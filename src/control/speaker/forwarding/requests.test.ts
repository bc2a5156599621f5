import assert from 'node:assert/strict'
import { test } from 'node:test'
import { formatAddress, parseAddress } from '../../../core/ip/index.ts'
import type { StreamPort } from '../../../ports/index.ts'
import { FakeStreams } from '../../../testing/network/fake-stream.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { FakeRandom } from '../../../testing/system/fake-random.ts'
import { httpGet } from '../../shared/data-plane/index.ts'
import { firstSyncProblem, healthProblem } from './kube-proxy.ts'

const TARGET = { address: parseAddress('127.0.0.1')!, port: 10256 }

/** Asks a server that sends this text and closes; one that says nothing for an empty text; none for undefined. */
async function ask(answer: string | undefined) {
  const clock = new FakeClock()
  const network = new FakeStreams(clock, new FakeRandom(1))
  const streams = network.host(TARGET.address)
  if (answer !== undefined)
    await streams.listen(TARGET, stream => {
      if (answer !== '') {
        stream.write(new TextEncoder().encode(answer))
        stream.end()
      }
      return { connected: () => {}, data: () => {}, drained: () => {}, closed: () => {} }
    })
  const result = httpGet(streams, clock)(TARGET, '/healthz')
  await clock.advanceAsync(3000, 100)
  assert.equal(network.connections, 0)
  return result
}

test('status and body of an answer that arrives in pieces', async () => {
  const answer = 'HTTP/1.0 503 Service Unavailable\r\nContent-Type: application/json\r\n\r\n{"a":\r\n\r\n1}'
  assert.deepEqual(await ask(answer), { status: 503, body: '{"a":\r\n\r\n1}' })
})

test('a refused connection, a silent server and another protocol are errors', async () => {
  assert.match(JSON.stringify(await ask(undefined)), /"error":.*refused.*"code":"ECONNREFUSED"/i)
  assert.deepEqual(await ask(''), { error: 'no answer within 2 s' })
  assert.deepEqual(await ask('x'.repeat(5000)), { error: 'the answer is not HTTP' })
})

interface Server {
  readonly address?: string
  readonly delayMs?: number
  readonly neverEnds?: boolean
}

/** The problem that the check finds with a server that sends this body. */
async function problemWith(
  check: typeof firstSyncProblem,
  body: string,
  { address = '127.0.0.1', delayMs = 0, neverEnds }: Server = {},
) {
  const clock = new FakeClock()
  const bytes = new TextEncoder().encode(`HTTP/1.0 200 OK\r\n\r\n${body}`)
  const connect = (...[target, events]: Parameters<StreamPort['connect']>) => {
    let isOpen = true
    const destroy = () => {
      isOpen = false
    }
    const answer = () => {
      for (let at = 0; isOpen && at < bytes.length; at += 61) events.data(bytes.subarray(at, at + 61))
      if (!neverEnds) events.closed('closed')
    }
    const listens = formatAddress(target.address) === address
    clock.after(1, () => (listens ? events.connected() : events.closed('refused', 'ECONNREFUSED')))
    return { write: () => clock.after(delayMs, answer), destroy }
  }
  const problem = check(httpGet({ connect } as unknown as StreamPort, clock), TARGET, ['ipv4'])
  await clock.advanceAsync(11_000, 500)
  return (await problem) ?? 'none'
}

const OTHER_METRICS = 'apiserver_request_duration_seconds_bucket{le="0.05"} 17\n'.repeat(75_000)
const STARTED = 'kubeproxy_sync_proxy_rules_service_changes_total 0\n'
const SYNCED = 'kubeproxy_sync_proxy_rules_last_timestamp_seconds{ip_family="IPv4"} 1.7e+09\n'

test("kube-proxy's metrics are found after 4 MB of others", async () => {
  assert.match(await problemWith(firstSyncProblem, OTHER_METRICS + STARTED), /not written its rules/)
  assert.equal(await problemWith(firstSyncProblem, OTHER_METRICS + STARTED + SYNCED), 'none')
})

test('metrics may take seconds, and a part of them proves nothing', async () => {
  assert.equal(await problemWith(firstSyncProblem, SYNCED, { delayMs: 5000 }), 'none')
  assert.match(await problemWith(firstSyncProblem, 'etcd_up 1\n', { neverEnds: true }), /does not answer/)
})

test('both ports are found on ::1', async () => {
  assert.equal(await problemWith(healthProblem, 'ok', { address: '::1' }), 'none')
  assert.match(await problemWith(firstSyncProblem, STARTED, { address: '::1' }), /not written its rules/)
})
