/**
 * What the manual of the last release has installed is upgraded under load.
 * helm-upgrade.test.ts does the same for Helm.
 */
import assert from 'node:assert/strict'
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { beforeEach, describe, test } from 'node:test'
import { PLACEHOLDER_REGISTRY } from '../../../src/core/kubernetes/images.ts'
import { VERSION } from '../../../tools/manifests/version.ts'
import { apply, dir, emptyCluster, kubectl, shell } from '../../framework/kubernetes/cluster.ts'
import { installedByOperator, metallbResource, runsOnly } from '../../framework/kubernetes/installation.ts'
import { REGISTRY } from '../../framework/kubernetes/setup/images.ts'
import { cloneOf, folderOf, LAST_RELEASE, needs } from '../../framework/kubernetes/setup/releases.ts'
import { Load } from '../../framework/traffic/load.ts'
import { mustDeploy, prepareNodes } from '../install/deploy-command.ts'

interface Checkout {
  readonly folder: string
  readonly tag: string
}

const LAST: Checkout = { folder: folderOf(LAST_RELEASE), tag: LAST_RELEASE.commit }
const THIS: Checkout = { folder: resolve('.'), tag: VERSION }

async function applyKustomization({ folder, tag }: Checkout): Promise<void> {
  const root = join(dir, `kustomization-${tag}`)
  const images = ['controller', 'speaker'].map(name => ({
    name: `${PLACEHOLDER_REGISTRY}/${name}`,
    newName: `${REGISTRY}/${name}`,
    newTag: tag,
  }))
  const kustomization = { resources: ['deploy/native'], components: ['deploy/high-availability'], images }
  mkdirSync(root)
  symlinkSync(join(folder, 'deploy'), join(root, 'deploy'))
  writeFileSync(join(root, 'kustomization.yaml'), JSON.stringify(kustomization))
  await kubectl('apply', '-k', root)
}

async function applyOperator({ folder, tag }: Checkout): Promise<void> {
  const rename = `s|${PLACEHOLDER_REGISTRY}/([a-z]+):[0-9.]+|${REGISTRY}/\\1:${tag}|`
  await shell(`sed -E '${rename}' '${folder}/deploy/all-in-one/metallb-operator.yaml' | kubectl apply -f -`)
  await apply(metallbResource())
  await installedByOperator()
}

const WAYS = { 'a kustomization with high availability': applyKustomization, 'the operator': applyOperator }

describe(`an upgrade of ${LAST_RELEASE.version} moves no address and fails no request`, needs(LAST_RELEASE), () => {
  beforeEach(emptyCluster)

  for (const [way, install] of Object.entries(WAYS))
    test(`by ${way}`, async () => {
      await install(LAST)
      await runsOnly(LAST.tag)
      const load = await Load.start()
      await load.isUndisturbedBy(async () => {
        await install(THIS)
        await runsOnly(THIS.tag)
      })
    })

  test('by npm run deploy', async t => {
    await prepareNodes()
    await shell(`cd '${cloneOf(LAST_RELEASE)}'; npm run deploy -- --addresses 192.168.10.199 --yes`)
    const load = await Load.start()
    await load.isUndisturbedBy(async () => assert.match(await mustDeploy(t), /restart the Pods of/))
    assert.match(await kubectl('get', 'ipaddresspool/default'), /192.168.10.199/)
  })
})
