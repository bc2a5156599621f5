/** Asks `metallbctl diagnose` once about each fault, and about healthy Services before the first and after the last. */
import { after, before, beforeEach, describe, test } from 'node:test'
import { install } from '../../framework/kubernetes/installation.ts'
import { askOnce, expectRight, type Fault, HEALTHY, tryFault } from '../fault.ts'
import { type Scene, SERVICES } from '../scene.ts'
import { whole } from '../symptoms.ts'
import { buildClusterScene } from './scene.ts'

export function testFaults(faults: readonly Fault[]): void {
  describe('metallbctl diagnose', () => {
    let scene: Scene

    before(async () => {
      await install('native')
      scene = await buildClusterScene()
    })
    beforeEach(() => whole(scene))
    after(() => scene?.close())

    const areHealthy = async () => {
      for (const service of SERVICES) expectRight(await askOnce(scene, ['service', `default/${service}`], HEALTHY))
    }

    test('nothing is wrong with healthy Services', areHealthy)
    for (const fault of faults) test(fault.name, async () => expectRight(await tryFault(scene, fault)))
    test('nothing is wrong after the repairs', async () => {
      // A speaker that returns sends no gratuitous ARP, so the router may still send to the node that stood in for it.
      await scene.shell('router', 'ip neighbor flush all')
      await areHealthy()
    })
  })
}
