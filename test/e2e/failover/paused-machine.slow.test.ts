/** `--failure-detection-time`: a hypervisor pauses a machine together with its kernel. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { measureFailover, startLab } from '../../../src/lab/index.ts'
import { serveDemo, whyNoLab } from '../../framework/lab/harness.ts'
import { OpenConnections } from '../../framework/traffic/connections/index.ts'

/** Longer than memberlist needs to declare a node dead. */
const PAUSE_MS = 8000

test('a paused machine keeps its connections, and a dead one loses its address', { skip: whyNoLab() }, async t => {
  const lab = await startLab({
    name: 'paused',
    speakerFlags: ['--failure-detection-time=15s'],
    notReadyAfterMs: 50_000,
  })
  t.after(() => lab.close())
  const { address, owner } = await serveDemo(lab)
  const connections = await OpenConnections.open(lab.client, [address])
  t.after(() => connections.close())
  lab.freeze(owner)
  await lab.partition([[owner], lab.machines.map(({ name }) => name).filter(name => name !== owner)])
  await sleep(PAUSE_MS)
  await lab.heal()
  assert.deepEqual(await connections.count(60_000), { alive: 100, broken: 0, hung: 0 })
  const { after, outageMs } = await measureFailover(lab, address)
  t.diagnostic(`the failover took ${outageMs} ms`)
  assert.notEqual(after, owner)
})
