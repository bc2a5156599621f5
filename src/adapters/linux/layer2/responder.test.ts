import assert from 'node:assert/strict'
import { once } from 'node:events'
import { test } from 'node:test'
import { whyNoLinux } from '../../../../test/framework/skip.ts'
import { parseAddress } from '../../../core/ip/index.ts'
import { FakeLog } from '../../../testing/system/fake-log.ts'
import { FakeMetrics } from '../../../testing/system/fake-metrics.ts'
import { systemClock } from '../../system/clock.ts'
import { LinuxLayer2Responder } from './responder.ts'

/** Dies once. After its restart it confirms `release`, and reports that all is released when it gets `reannounce`. */
const thread = new URL(
  `data:text/javascript,${encodeURIComponent(`
    import { parentPort, workerData } from 'node:worker_threads'
    const look = setInterval(() => {
      if (Atomics.load(workerData.stop, 0) === 0) return
      clearInterval(look)
      parentPort.unref()
    }, 2)
    parentPort.postMessage({ kind: 'interfaces', changes: [], isLast: true })
    if (workerData.coScheduledTask === 1) throw new Error('died on purpose')
    const answers = { release: 'releasing', reannounce: 'released' }
    parentPort.on('message', ({ kind }) => kind in answers && parentPort.postMessage({ kind: answers[kind] }))
  `)}`,
)

test('a responder whose thread was restarted still waits for new owners when it releases its addresses', {
  skip: whyNoLinux(),
}, async t => {
  let life = 0
  const lives = new EventTarget()
  const responder = new LinuxLayer2Responder({
    worker: thread,
    log: new FakeLog(),
    metrics: new FakeMetrics(),
    clock: systemClock,
    coScheduledTask: () => ({ data: ++life, transfer: [] }),
  })
  t.after(() => responder.stop())
  responder.subscribe(() => lives.dispatchEvent(new Event(`life ${life}`)))
  const second = once(lives, 'life 2')
  await responder.start()
  await second
  const { released } = await responder.releaseAddresses()
  const open = new Promise(resolve => setImmediate(resolve, 'open'))
  assert.equal(await Promise.race([released, open]), 'open')
  responder.reannounce(parseAddress('192.0.2.1')!)
  await released
})
