/**
 * Asks `metallbctl diagnose` once about each fault, and about healthy Services in between. That takes about as long as
 * the API server keeps a watch open, so the same installation shows that the end of its watches causes no warning.
 */
import assert from 'node:assert/strict'
import { after, before, beforeEach, describe, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { TIMING } from '../../../src/adapters/kube/informer-options.ts'
import { kubectl } from '../../framework/kubernetes/cluster.ts'
import { install } from '../../framework/kubernetes/installation.ts'
import { askOnce, expectRight, type Fault, HEALTHY, tryFault } from '../fault.ts'
import { type Scene, SERVICES } from '../scene.ts'
import { answers, whole } from '../symptoms.ts'
import { buildClusterScene, CONFIGURATION_FAULTS, DAEMON_FAULTS, SILENT_FAULTS } from './catalogue.ts'

/** The daemons ask for up to a quarter more at random. */
const LONGEST_WATCH_MS = TIMING.watchMs * 1.25

/** Until the first pool exists, the controller says so. The first speaker dials the others before they listen. */
const WHILE_STARTING = [/"event":"noPools"/, /ECONNREFUSED.*"msg":"partial join"/]

async function hasNoWarningSince(time: Date, expected: readonly RegExp[] = []): Promise<void> {
  const log = await kubectl('logs', '--tail=-1', '--prefix', '--selector=app=metallb', `--since-time=${time.toJSON()}`)
  const lines = log.split('\n')
  assert.ok(lines.length > 10, log)
  const warnings = lines.filter(line => !line.includes('"level":"info"') && !expected.some(one => one.test(line)))
  assert.deepEqual(warnings, [])
}

describe('metallbctl diagnose', () => {
  const startedAt = new Date()
  let scene: Scene
  let watchesEndAt: number
  let repairedAt: Date

  before(async () => {
    await install('native')
    scene = await buildClusterScene()
    watchesEndAt = Date.now() + LONGEST_WATCH_MS
  })
  beforeEach(() => whole(scene))
  after(() => scene?.close())

  async function areHealthy(): Promise<void> {
    // A speaker that returns sends no gratuitous ARP, so the router may still send to the node that stood in for it.
    await scene.shell('router', 'ip neighbor flush all')
    for (const service of SERVICES) expectRight(await askOnce(scene, ['service', `default/${service}`], HEALTHY))
  }

  function testFaults(faults: readonly Fault[]): void {
    for (const fault of faults) test(fault.name, async () => expectRight(await tryFault(scene, fault)))
  }

  test('nothing is wrong with healthy Services', areHealthy)
  test('the daemons have started without a warning', () => hasNoWarningSince(startedAt, WHILE_STARTING))

  testFaults(CONFIGURATION_FAULTS)
  test('nothing is wrong after the repairs of the configuration', async () => {
    await areHealthy().finally(() => {
      repairedAt = new Date()
    })
  })

  testFaults(SILENT_FAULTS)
  test('the daemons log no warning while their watches end, and then serve a new Service', async t => {
    await sleep(Math.max(0, watchesEndAt - Date.now()))
    t.after(await scene.service('late'))
    await answers(scene, 'late')
    await hasNoWarningSince(repairedAt)
  })

  testFaults(DAEMON_FAULTS)
  test('nothing is wrong after all repairs', areHealthy)
})
