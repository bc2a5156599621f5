/**
 * An administrator's commands in a random order: none takes an address from a Service without consent, and in the end
 * the last wish is in effect, at the latest after the consent that was offered for it. `SEED=7` runs one seed.
 * Odd seeds start from 0.4.0, and the seed also chooses Helm 3 or Helm 4.
 */
import assert from 'node:assert/strict'
import { dirname, join } from 'node:path'
import { before, test } from 'node:test'
import { PLACEHOLDER_REGISTRY } from '../../../src/core/kubernetes/images.ts'
import { IMAGES, NO_REGISTRY } from '../../../src/install/images.ts'
import { contentTag } from '../../../tools/deploy/images.ts'
import { VERSION } from '../../../tools/manifests/version.ts'
import { CHART, HELM } from '../../framework/deploy/helm.ts'
import { apply, dir, emptyCluster, kubectl, NAMESPACE, shell } from '../../framework/kubernetes/cluster.ts'
import { machine } from '../../framework/kubernetes/machine.ts'
import { folderOf, needs, releaseAt } from '../../framework/kubernetes/setup/releases.ts'
import { HELM_3 } from '../../framework/programs.ts'
import { needsUpstream, newestUpstream } from '../../framework/upstream-files.ts'
import { webServers } from '../../framework/workloads/index.ts'
import { images, prepareNodes } from '../install/deploy-command.ts'
import { Administrator, baseArgs } from '../shared/administrator.ts'
import { inNativeMode, writeUpstreamChart } from '../shared/upstream-release.ts'

const SEEDS = process.env.SEED ? [Number(process.env.SEED)] : [1, 2, 3, 4]
/** 0.4.0, whose Secret owns its objects. */
const OLD = releaseAt('669e073f')
const OLD_TAG = `${OLD.version}-deploy.${OLD.commit}`
const COMMANDS = [
  'widenByHandAndRerun',
  'mistypeRangeTwice',
  'addRange',
  'renumberWithConsent',
  'renumberAndRegret',
  'uninstallAndReinstall',
  'forgetReuseFlag',
  'handOverAndRollBack',
  'rollBack',
  'replaceSecret',
] as const
type Command = (typeof COMMANDS)[number]

/** Gives the node's images the names that `npm run deploy` would have given them. */
async function nameImages(tag: string, deployTag: string): Promise<void> {
  for (const name of IMAGES)
    await images(
      machine('node1'),
      'tag',
      '--force',
      `${PLACEHOLDER_REGISTRY}/${name}:${tag}`,
      `${NO_REGISTRY}/${name}:${deployTag}`,
    )
}

async function startAfresh(helm: string): Promise<void> {
  process.env.PATH = `${dirname(helm)}:${process.env.PATH}`
  await emptyCluster()
  await apply(webServers('web'))
}

/** Each command comes once. */
function sequenceOf({ pick }: Administrator, first: readonly Command[]): Command[] {
  const sequence = [...first]
  while (sequence.length < COMMANDS.length) sequence.push(pick(...COMMANDS.filter(one => !sequence.includes(one))))
  return sequence
}

before(async () => {
  await prepareNodes()
  await nameImages(VERSION, contentTag())
})

for (const seed of SEEDS) {
  const isFromOld = seed % 2 === 1
  const usesHelm4 = seed % 4 < 2
  const title = `seed ${seed}: from ${isFromOld ? OLD.commit : 'this release'}, with Helm ${usesHelm4 ? 4 : 3}`
  test(title, isFromOld ? needs(OLD) : {}, async t => {
    await startAfresh(usesHelm4 ? HELM : HELM_3)
    const administrator = new Administrator(seed)
    if (isFromOld) {
      await nameImages(OLD.commit, OLD_TAG)
      await administrator.install(join(folderOf(OLD), CHART), baseArgs(OLD_TAG))
    } else await administrator.install(CHART, baseArgs())
    // The first upgrade of 0.4.0 lacks the values, and the first one that succeeds finds a widened pool.
    for (const command of sequenceOf(administrator, isFromOld ? ['forgetReuseFlag', 'widenByHandAndRerun'] : []))
      await t.test(command, async () => {
        await administrator[command]()
        const owners = '--output=jsonpath={.items[*].metadata.ownerReferences}'
        assert.equal(await kubectl('get', 'ipaddresspools,l2advertisements', owners), '')
      })
    await t.test('the last wish', () => administrator.getLastWish())
  })
}

test("a pool that was handed over survives the rollback to upstream's chart", needsUpstream(), async () => {
  await startAfresh(HELM_3)
  const chart = writeUpstreamChart(join(dir, 'upstream'), newestUpstream(), inNativeMode)
  await shell(`helm install metallb ${chart} --namespace ${NAMESPACE} --create-namespace --wait`)
  await new Administrator(0).handOverAndRollBack()
})
