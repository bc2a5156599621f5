import assert from 'node:assert/strict'
import { test } from 'node:test'
import { FakeLog } from '../../testing/system/fake-log.ts'
import { frrSeries, liveness } from './answers.ts'

const REQUEST = new URL('https://127.0.0.1/livez')
const failing = async () => {
  throw new Error('connect ECONNREFUSED')
}

test('the liveness names the daemons that do not answer', async () => {
  const answerWithout = (missing: string) =>
    liveness(async daemon => (daemon === missing ? failing() : 'FRRouting 10.3'))(REQUEST)
  assert.equal((await answerWithout('ripd')).status, 200)
  assert.deepEqual(await answerWithout('bfdd'), { status: 404, body: 'missing: bfdd\n' })
  assert.equal((await liveness(failing)(REQUEST)).status, 500)
})

test('what FRR does not say is missing in the metrics, and the rest is there', async () => {
  const log = new FakeLog()
  const bfd = JSON.stringify([{ peer: '192.0.2.1', vrf: 'default', status: 'up' }])
  const text = await frrSeries(async (_daemon, command) => (command === 'show bfd peers json' ? bfd : failing()), log)
  assert.match(text, /^metallb_bfd_session_up\{peer="192.0.2.1",vrf="default"\} 1$/m)
  assert.deepEqual(
    log.lines.map(({ fields }) => fields.msg),
    ['failed to fetch BGP neighbors from FRR', 'failed to fetch BFD peers counters from FRR'],
  )
})
