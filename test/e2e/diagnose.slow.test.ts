/** `metallbctl diagnose`, asked once, names the phase and the cause of a real fault of every kind. */
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { CATALOGUE } from '../faults/catalogue.ts'
import { askOnce, HEALTHY, type Outcome, tryFault } from '../faults/fault.ts'
import { buildLabScene, type LabScene } from '../faults/scene.ts'
import { BIRD } from '../interop/bird.ts'
import { whyNotInstalled } from '../skip.ts'
import { eventually } from './eventually.ts'
import { whyNoLab } from './harness.ts'

describe('metallbctl diagnose with faults', { skip: whyNoLab() ?? whyNotInstalled(BIRD) ?? false }, () => {
  let scene: LabScene
  const expectRight = ({ isRight, verdict }: Outcome) => assert.ok(isRight, JSON.stringify(verdict))
  const becomesHealthy = () =>
    eventually(async () => expectRight(await askOnce(scene, ['service', 'default/web'], HEALTHY)))

  before(async () => {
    scene = await buildLabScene('typical')
    await becomesHealthy()
  })
  after(() => scene?.close())

  for (const fault of CATALOGUE.filter(({ isTypical }) => isTypical))
    test(fault.name, async () => expectRight(await tryFault(scene, fault)))

  test('all faults are repaired again', becomesHealthy)
})
