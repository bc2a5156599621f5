import { dirname, join } from 'node:path'
import { before, test } from 'node:test'
import { PLACEHOLDER_REGISTRY } from '../../../src/core/kubernetes/images.ts'
import { IMAGES, NO_REGISTRY } from '../../../src/install/images.ts'
import { contentTag } from '../../../tools/deploy/images.ts'
import { VERSION } from '../../../tools/manifests/version.ts'
import { CHART, HELM } from '../../framework/deploy/helm.ts'
import { apply, dir, emptyCluster, NAMESPACE, shell } from '../../framework/kubernetes/cluster.ts'
import { machine } from '../../framework/kubernetes/machine.ts'
import { folderOf, LAST_RELEASE, needs } from '../../framework/kubernetes/setup/releases.ts'
import { HELM_3 } from '../../framework/programs.ts'
import { needsUpstream, newestUpstream } from '../../framework/upstream-files.ts'
import { webServers } from '../../framework/workloads/index.ts'
import { images, prepareNodes } from '../install/deploy-command.ts'
import { Administrator, baseArgs } from '../shared/administrator.ts'
import { inNativeMode, writeUpstreamChart } from '../shared/upstream-release.ts'

const SEEDS = process.env.SEED ? [Number(process.env.SEED)] : [1, 2]
const OLD_TAG = `${LAST_RELEASE.version}-deploy.${LAST_RELEASE.commit}`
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
function sequenceOf({ pick }: Administrator): Command[] {
  const sequence: Command[] = []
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
  const title = `seed ${seed}: from ${isFromOld ? LAST_RELEASE.commit : 'this release'}, with Helm ${usesHelm4 ? 4 : 3}`
  test(title, isFromOld ? needs(LAST_RELEASE) : {}, async t => {
    await startAfresh(usesHelm4 ? HELM : HELM_3)
    const administrator = new Administrator(seed)
    if (isFromOld) {
      await nameImages(LAST_RELEASE.commit, OLD_TAG)
      await administrator.install(join(folderOf(LAST_RELEASE), CHART), baseArgs(OLD_TAG))
    } else await administrator.install(CHART, baseArgs())
    for (const command of sequenceOf(administrator)) await t.test(command, () => administrator[command]())
    await t.test('the last wish', () => administrator.getLastWish())
  })
}

test("a pool that was handed over survives the rollback to upstream's chart", needsUpstream(), async () => {
  await startAfresh(HELM_3)
  const chart = writeUpstreamChart(join(dir, 'upstream'), newestUpstream(), inNativeMode)
  await shell(`helm install metallb ${chart} --namespace ${NAMESPACE} --create-namespace --wait`)
  await new Administrator(0).handOverAndRollBack()
})
