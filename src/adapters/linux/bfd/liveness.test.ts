import assert from 'node:assert/strict'
import { test } from 'node:test'
import { whyNoLinux } from '../../../../test/framework/skip.ts'
import type { BfdProfile } from '../../../core/config/index.ts'
import { parseAddress } from '../../../core/ip/index.ts'
import type { Logger } from '../../../ports/index.ts'
import { FakeMetrics } from '../../../testing/system/fake-metrics.ts'
import { systemClock } from '../../system/clock.ts'
import { LinuxLiveness } from './liveness.ts'

/** A thread that reports its start, and ends on request. */
const thread = new URL(
  `data:text/javascript,${encodeURIComponent(`
    import { parentPort, workerData } from 'node:worker_threads'
    parentPort.postMessage({ kind: 'log', level: 'info', fields: { msg: 'started' } })
    const look = setInterval(() => Atomics.load(workerData.stop, 0) !== 0 && clearInterval(look), 2)
  `)}`,
)
const profile: BfdProfile = { name: 'fast', echoMode: false, passiveMode: false }

test('the BFD thread starts with the first session and is used for later ones', { skip: whyNoLinux() }, async () => {
  const lines: unknown[] = []
  const write = (fields: unknown) => void lines.push(fields)
  const log: Logger = { debug: write, info: write, warn: write, error: write, recovered() {}, with: () => log }
  const liveness = new LinuxLiveness({ worker: thread, log, metrics: new FakeMetrics(), clock: systemClock })
  liveness.start()
  await liveness.stop() // all messages of the thread arrive before its end
  assert.deepEqual(lines, [])

  liveness.start()
  assert.equal(liveness.ready(), true)

  const watch = (ip: string) => liveness.watch({ peer: parseAddress(ip)!, multihop: false }, profile, () => undefined)
  watch('192.0.2.1')
  watch('192.0.2.2')
  await liveness.stop()
  assert.deepEqual(lines, [{ msg: 'started' }])
})
