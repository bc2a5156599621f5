/** What `metallbctl status` says after several ways of installing, on a cluster of one node. */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { test } from 'node:test'
import { CHART, helm, type Values } from '../../framework/deploy/helm.ts'
import {
  addressesOf,
  apply,
  configure,
  emptyCluster,
  kubectl,
  metallbctl,
  mustRunMetallbctl,
  NAMESPACE,
  plan,
} from '../../framework/kubernetes/cluster.ts'
import { install, installedByOperator, metallbResource } from '../../framework/kubernetes/installation.ts'
import { until } from '../../framework/until.ts'
import { poolYaml, serviceYaml } from '../../framework/workloads/index.ts'

async function statusWith(...patterns: RegExp[]): Promise<string> {
  let output = ''
  const matches = async () => {
    output = (await metallbctl('status')).stdout
    return patterns.every(pattern => pattern.test(output))
  }
  await until(matches, `a status with ${patterns}`).catch(error => assert.fail(`${error.message}\n${output}`))
  return output
}

/** Installs the chart on the empty cluster, and returns Helm's notes. */
async function deploy(values: Values): Promise<string> {
  await emptyCluster()
  await kubectl('apply', '-f', 'deploy/manifests/namespace.yaml')
  const args = ['upgrade', '--install', 'metallb', CHART, '-n', NAMESPACE, '--set=frrk8s.enabled=false', '--values=-']
  const { code, stdout, stderr } = await helm(args, values)
  assert.equal(code, 0, stderr)
  return stdout
}

test('a registry without HTTPS is named, and nobody is told to create the Secret of memberlist', async t => {
  const registry = createServer((_, response) => response.end()).listen(0, plan.client.address)
  t.after(() => registry.close())
  await once(registry, 'listening')
  const repository = `${plan.client.address}:${(registry.address() as AddressInfo).port}/controller`
  const notes = await deploy({ controller: { image: { repository } } })
  assert.deepEqual(notes.match(/WARNING: \S+/g), ['WARNING: placeholder.invalid/metallb-ts/speaker'])
  const output = await statusWith(/server gave HTTP response to HTTPS client/, /which the controller creates/)
  assert.doesNotMatch(output, /create the Secret/)
})

test('a controller without speakers has no problem', async () => {
  await deploy({ speaker: { enabled: false }, controller: { replicas: 1 } })
  await configure(poolYaml('routed', '203.0.113.0/24') + serviceYaml('web', 'web'))
  await addressesOf('web')
  assert.match(await mustRunMetallbctl('status', '--wait'), /Speakers +none.*1\/1 with an address/s)
})

test('the file for high availability turns on all protections', async () => {
  await install('native-high-availability')
  await statusWith(
    /keepConnections, noFailBack, avoidDeadNodes; impaired: fastEndpointRemoval, removeBackendEndpoints \(fewer/,
  )
  await mustRunMetallbctl('status', '--wait')
})

test('the operator takes highAvailability, an exception to it, and pull secrets', async () => {
  await install('operator')
  await apply(metallbResource({ highAvailability: true, noFailBack: false, imagePullSecrets: [{ name: 'login' }] }))
  await installedByOperator()
  await statusWith(/Protections +keepConnections, avoidDeadNodes; impaired: .*; off: noFailBack\n/)
  await mustRunMetallbctl('status', '--wait')
  const secrets = '--output=jsonpath={.items[*].spec.template.spec.imagePullSecrets[*].name}'
  assert.equal(await kubectl('get', 'deployments,daemonsets', secrets), 'login login login')
})
