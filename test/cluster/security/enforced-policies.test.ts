/** Our own NetworkPolicies, enforced by kube-router. The API server has the port 16443, as in MicroK8s. */
import assert from 'node:assert/strict'
import { cpSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import type { PodResource } from '../../../src/api/index.ts'
import {
  addressesOf,
  apply,
  configure,
  dir,
  emptyCluster,
  kubectl,
  metallbctl,
  NAMESPACE,
  node,
  plan,
  podsOf,
  reach,
  rolledOut,
} from '../../framework/kubernetes/cluster.ts'
import { installedByOperator, metallbResource } from '../../framework/kubernetes/installation.ts'
import { until } from '../../framework/until.ts'
import { LAYER_2, serviceYaml, webServers } from '../../framework/workloads/index.ts'
import { helmOf } from '../shared/helm-switch.ts'

const METRICS_PORT = 9120
const HEALTH_PORT = 17472

async function applyKustomizationOfGuide(): Promise<void> {
  const page = readFileSync('docs/reference/installation.md', 'utf8')
  const [, text] = /## Network policies\n.*?```yaml\n(.*?)```/s.exec(page)!
  const folder = mkdtempSync(join(dir, 'policies-'))
  cpSync('deploy/networkpolicies', join(folder, 'deploy/networkpolicies'), { recursive: true })
  writeFileSync(join(folder, 'kustomization.yaml'), text!)
  await kubectl('apply', '-k', folder)
}

/** From another node than the Pod's: a policy always admits that one. */
async function accepts({ spec, status }: PodResource, port: number): Promise<boolean> {
  const other = node(plan.nodes.find(({ name }) => name !== spec!.nodeName)!.name)
  return (await other.exec(['timeout', '5', 'bash', '-c', `</dev/tcp/${status!.podIP}/${port}`])).code === 0
}

/** A new Pod could connect before kube-router knows its address, and would keep that connection. */
async function restartUnderPolicy(pod: PodResource): Promise<void> {
  const { name } = pod.metadata
  await until(async () => !(await accepts(pod, HEALTH_PORT)), `the policy to apply to ${name}`)
  await kubectl('exec', name, '--', 'node', '--eval', 'process.kill(1)')
  await kubectl('wait', '--timeout=2m', '--for=jsonpath={.status.containerStatuses[0].restartCount}=1', `pod/${name}`)
}

/** The webhook admits a pool, and a Service gets an address that a client reaches. */
async function servesAService(): Promise<void> {
  await rolledOut()
  await configure(LAYER_2 + webServers('web') + serviceYaml('web', 'web'))
  await reach((await addressesOf('web'))[0]!)
}

describe('with our NetworkPolicies', () => {
  test("the operator installs a working MetalLB after the guide's change of the port", async () => {
    await emptyCluster()
    await kubectl('create', 'namespace', NAMESPACE)
    await applyKustomizationOfGuide()
    await kubectl('apply', '-k', 'deploy/operator')
    await apply(metallbResource())
    await installedByOperator()
    await servesAService()
  })

  test("the controller's metrics can be scraped, and its health port is closed to other nodes", async () => {
    const pod = (await podsOf('controller'))[0]!
    assert.equal(await accepts(pod, METRICS_PORT), true)
    assert.equal(await accepts(pod, HEALTH_PORT), false)
    await kubectl('delete', 'networkpolicies', '--all')
    await until(() => accepts(pod, HEALTH_PORT), 'the port to be open without the policies')
  })

  test('the default port cuts the controller off, and diagnose names the right one', async () => {
    await kubectl('apply', '-k', 'deploy/networkpolicies')
    await Promise.all((await podsOf('controller')).map(restartUnderPolicy))
    await apply(serviceYaml('late', 'web'))
    const { code, stdout } = await metallbctl('diagnose', 'service', 'default/late')
    assert.equal(code, 1, stdout)
    assert.match(stdout, /NetworkPolic.*16443/s)
    await applyKustomizationOfGuide()
    await reach((await addressesOf('late'))[0]!)
  })

  test('Helm installs a working MetalLB with apiPort and the values for high availability', async () => {
    await emptyCluster()
    await helmOf(4).succeeds(
      'install',
      'metallb',
      'deploy/helm/metallb',
      '--create-namespace',
      '--values=deploy/helm/metallb/values-high-availability.yaml',
      '--set=frrk8s.enabled=false',
      '--set=networkpolicies.enabled=true,networkpolicies.defaultDeny=true,networkpolicies.apiPort=16443',
    )
    await servesAService()
  })
})
