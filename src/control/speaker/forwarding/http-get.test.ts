import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseAddress } from '../../../core/ip/index.ts'
import { FakeClock } from '../../../testing/fake-clock.ts'
import { FakeRandom } from '../../../testing/fake-random.ts'
import { FakeStreams } from '../../../testing/fake-stream.ts'
import { httpGet } from './http-get.ts'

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
