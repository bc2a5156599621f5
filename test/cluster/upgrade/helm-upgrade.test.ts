/** Helm upgrades the last release to this one and rolls it back, under load and with high availability. */
import assert from 'node:assert/strict'
import { before, describe, test } from 'node:test'
import { VERSION } from '../../../tools/manifests/version.ts'
import {
  addressesOf,
  apply,
  client,
  emptyCluster,
  kubectl,
  mustRunMetallbctl,
  rolledOut,
} from '../../framework/kubernetes/cluster.ts'
import { folderOf, LAST_RELEASE, needs } from '../../framework/kubernetes/setup/releases.ts'
import { noneBreaks, OpenConnections } from '../../framework/traffic/connections/index.ts'
import { answersAlone, Load } from '../../framework/traffic/load.ts'
import { until } from '../../framework/until.ts'
import { echoServers, serviceYaml } from '../../framework/workloads/index.ts'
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

async function upgradeAgentOn(node: string): Promise<void> {
  const agents = 'daemonset/metallb-return-path'
  const pod = ['pod', '--selector=app.kubernetes.io/component=return-path', `--field-selector=spec.nodeName=${node}`]
  await kubectl('patch', agents, '--patch={"spec":{"updateStrategy":{"type":"OnDelete","rollingUpdate":null}}}')
  await kubectl('set', 'image', agents, `return-path=metallb-ts/speaker:${VERSION}`)
  await kubectl('delete', ...pod)
  const counts = () =>
    kubectl('get', agents, '--output=jsonpath={.status.updatedNumberScheduled}/{.status.numberReady}')
  await until(async () => (await counts()) === '1/2', 'one new agent and one old agent to be ready')
}

describe(`a Helm release of ${LAST_VERSION}`, needs(LAST_RELEASE), () => {
  let load: Load

  before(async () => {
    await emptyCluster()
    const chart = `${folderOf(LAST_RELEASE)}/${CHART}`
    const values = '--set=frrk8s.enabled=false,highAvailability=true'
    await rollOut(LAST_VERSION, 'install', 'metallb', chart, '--create-namespace', values)
    load = await Load.start()
  })

  test('an upgrade moves no address and fails no request', () =>
    load.isUndisturbedBy(() => rollOut(VERSION, 'upgrade', 'metallb', CHART, '--reset-then-reuse-values')))

  test('a rollback moves no address and fails no request', () =>
    load.isUndisturbedBy(() => rollOut(LAST_VERSION, 'rollback', 'metallb')))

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
