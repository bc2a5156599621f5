/** `metallbctl diagnose`, run once, names the phase and the cause of a real fault of every kind. */
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { whyNoLab } from '../framework/lab/harness.ts'
import { BIRD } from '../framework/routers/bird.ts'
import { whyNotInstalled } from '../framework/skip.ts'
import { CATALOGUE } from './catalogue.ts'
import { becomesHealthy, expectRight, tryFault } from './fault.ts'
import { buildLabScene, type LabScene } from './scene.ts'

describe('metallbctl diagnose with faults', { skip: whyNoLab() ?? whyNotInstalled(BIRD) ?? false }, () => {
  let scene: LabScene
  const webIsHealthy = () => becomesHealthy(scene, 'service', 'default/web')

  before(async () => {
    scene = await buildLabScene('typical')
    await webIsHealthy()
  })
  after(() => scene?.close())

  for (const fault of CATALOGUE.filter(({ isTypical }) => isTypical))
    test(fault.name, { skip: fault.skip }, async () => expectRight(await tryFault(scene, fault)))

  test('of six diagnoses at once, none calls an unreachable Service healthy', async t => {
    t.after(await scene.filter(await scene.ownerOf(), 'prerouting', 'iifname eth0 tcp dport 80 drop', -300))
    const all = await Promise.all(Array.from({ length: 6 }, () => scene.diagnose(['service', 'default/web'])))
    for (const { verdict } of all) assert.match(verdict.status, /fail|unknown/, verdict.summary)
  })

  test('all faults are repaired again', webIsHealthy)
})
