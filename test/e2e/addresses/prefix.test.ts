/** An IPv6 prefix that changes, with radvd. prefix.slow.test.ts has the faults. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { prefixOf } from '../../framework/traffic/prefix-load.ts'
import { PrefixScene, skip } from './prefix-scene.ts'

test('Services get the new prefix on the same nodes, and the old one answers until it ends', { skip }, async t => {
  const scene = await PrefixScene.start('prefix', 3)
  t.after(() => scene.close())
  const owners = await scene.owners(1)
  await scene.advertise(prefixOf(2))
  await scene.servicesHave(2, 1)
  await scene.allAnswer(2)
  assert.deepEqual([await scene.owners(2), await scene.owners(1)], [owners, owners])
  await scene.keepOnly(2)
  await scene.noneAnswers(1)
})
