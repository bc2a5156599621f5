/** Helm upgrades the last release to this one and rolls it back, under load and with high availability. */
import { before, describe, test } from 'node:test'
import { VERSION } from '../../../tools/manifests/version.ts'
import {
  addressesOf,
  apply,
  client,
  emptyCluster,
  kubectl,
  mustRunMetallbctl,
} from '../../framework/kubernetes/cluster.ts'
import { runsOnly } from '../../framework/kubernetes/installation.ts'
import { folderOf, LAST_RELEASE, needs } from '../../framework/kubernetes/setup/releases.ts'
import { noneBreaks, OpenConnections } from '../../framework/traffic/connections/index.ts'
import { answersAlone, Load } from '../../framework/traffic/load.ts'
import { until } from '../../framework/until.ts'
import { echoServers, serviceYaml } from '../../framework/workloads/index.ts'
import { helmOf } from '../shared/helm-switch.ts'
import { FROM_REGISTRY } from '../shared/own-images.ts'

const CHART = 'deploy/helm/metallb'
/** The last release can have the version of this checkout, so its commit is the tag of its images. */
const LAST_TAG = LAST_RELEASE.commit
const tagValues = (tag: string) => `--set=controller.image.tag=${tag},speaker.image.tag=${tag}`

/** Runs Helm, and expects only Pods with this tag afterwards. */
async function rollOut(tag: string, ...args: string[]): Promise<void> {
  await helmOf(4).succeeds(...args)
  await runsOnly(tag)
}

async function upgradeAgentOn(node: string): Promise<void> {
  const agents = 'daemonset/metallb-return-path'
  const pod = ['pod', '--selector=app.kubernetes.io/component=return-path', `--field-selector=spec.nodeName=${node}`]
  await kubectl('patch', agents, '--patch={"spec":{"updateStrategy":{"type":"OnDelete","rollingUpdate":null}}}')
  await kubectl('set', 'image', agents, `return-path=placeholder.invalid/metallb-ts/speaker:${VERSION}`)
  await kubectl('delete', ...pod)
  const counts = () =>
    kubectl('get', agents, '--output=jsonpath={.status.updatedNumberScheduled}/{.status.numberReady}')
  await until(async () => (await counts()) === '1/2', 'one new agent and one old agent to be ready')
}

describe(`a Helm release of ${LAST_RELEASE.version}`, needs(LAST_RELEASE), () => {
  let load: Load

  before(async () => {
    await emptyCluster()
    const chart = `${folderOf(LAST_RELEASE)}/${CHART}`
    const values = '--set=frrk8s.enabled=false,highAvailability=true'
    await rollOut(
      LAST_TAG,
      'install',
      'metallb',
      chart,
      '--create-namespace',
      values,
      FROM_REGISTRY,
      tagValues(LAST_TAG),
    )
    load = await Load.start()
  })

  test('an upgrade moves no address and fails no request', () =>
    load.isUndisturbedBy(() =>
      rollOut(VERSION, 'upgrade', 'metallb', CHART, '--reset-then-reuse-values', tagValues(VERSION)),
    ))

  test('a rollback moves no address and fails no request', () =>
    load.isUndisturbedBy(() => rollOut(LAST_TAG, 'rollback', 'metallb')))

  test("node agents of both releases keep each other's connections", async t => {
    await apply(echoServers('echo') + serviceYaml('echo', 'echo'))
    await upgradeAgentOn('node2')
    await kubectl('rollout', 'status', '--namespace=default', 'daemonset/echo')
    const addresses = await addressesOf('echo')
    const all: OpenConnections[] = []
    for (const node of ['node1', 'node2', 'node1']) {
      await mustRunMetallbctl('move', 'service', 'default/echo', '--to', node)
      await answersAlone(node, addresses[0]!)
      const open = await OpenConnections.open(client, addresses, 10)
      t.after(() => open.close())
      all.push(open)
      await noneBreaks(...all)
    }
  })
})
