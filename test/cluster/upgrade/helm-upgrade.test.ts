/** Helm upgrades the chart of the last release to this one and rolls it back, under load. */
import assert from 'node:assert/strict'
import { before, describe, test } from 'node:test'
import { VERSION } from '../../../tools/manifests/version.ts'
import { emptyCluster, kubectl, rolledOut } from '../../framework/kubernetes/cluster.ts'
import { folderOf, LAST_RELEASE, needs } from '../../framework/kubernetes/setup/releases.ts'
import { Load } from '../../framework/traffic/load.ts'
import { helmOf } from '../shared/helm-switch.ts'

const CHART = 'deploy/helm/metallb'
const LAST_VERSION = LAST_RELEASE.version!

/** Runs Helm, and expects only Pods of this version afterwards. */
async function rollOut(version: string, ...args: string[]): Promise<void> {
  await helmOf(4).succeeds(...args)
  await rolledOut()
  const images = await kubectl('get', 'pods', '--output=jsonpath={.items[*].spec.containers[*].image}')
  assert.deepEqual(new Set(images.match(/(?<=:)\S+/g)), new Set([version]))
}

describe(`a Helm release of ${LAST_VERSION}`, needs(LAST_RELEASE), () => {
  let load: Load

  before(async () => {
    await emptyCluster()
    const chart = `${folderOf(LAST_RELEASE)}/${CHART}`
    await rollOut(LAST_VERSION, 'install', 'metallb', chart, '--create-namespace', '--set=frrk8s.enabled=false')
    load = await Load.start()
  })

  test('an upgrade moves no address and fails no request', () =>
    load.isUndisturbedBy(() => rollOut(VERSION, 'upgrade', 'metallb', CHART, '--reset-then-reuse-values')))

  test('a rollback moves no address and fails no request', () =>
    load.isUndisturbedBy(() => rollOut(LAST_VERSION, 'rollback', 'metallb')))
})
