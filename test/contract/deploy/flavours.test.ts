/** The objects that `kubectl apply -k` installs for each kustomize flavour. */
import assert from 'node:assert/strict'
import { globSync } from 'node:fs'
import { dirname } from 'node:path'
import { before, test } from 'node:test'
import { run } from '../../../src/lab/host/command.ts'
import { checkMonitors, containerOf, type Manifest, parseManifests } from '../../framework/deploy/manifests.ts'
import { whyNoKustomize } from '../../framework/skip.ts'

const skip = whyNoKustomize()
const flavours = new Map<string, Manifest[]>()
/** These only patch workloads. Alone they give no objects. */
const PATCHES = ['deploy/avoid-dead-nodes', 'deploy/ping', 'deploy/speaker-priority']

before(async () => {
  if (skip) return
  for (const folder of globSync('deploy/**/kustomization.yaml').map(dirname)) {
    const { stdout, stderr } = await run(['kubectl', 'kustomize', folder])
    assert.equal(stdout === '', PATCHES.includes(folder), `${folder}: ${stderr}`)
    flavours.set(folder, parseManifests(stdout))
  }
})

const namesOf = (folder: string) => flavours.get(folder)!.map(({ kind, metadata }) => `${kind} ${metadata.name}`)

for (const [folder, type, frrNamespace] of [
  ['deploy', undefined, undefined],
  ['deploy/native', undefined, undefined],
  ['deploy/frr', 'frr', undefined],
  ['deploy/frr-k8s', 'frr-k8s', undefined],
  ['deploy/frr-k8s-external', 'frr-k8s', 'frr-k8s-system'],
] as const)
  test(`${folder} installs controller and speakers with METALLB_BGP_TYPE=${type ?? ''}`, { skip }, () => {
    const variableOf = (name: string, variable: string) =>
      containerOf(flavours.get(folder)!, name, name).env?.find(one => one.name === variable)?.value
    for (const name of ['controller', 'speaker']) {
      assert.equal(variableOf(name, 'METALLB_BGP_TYPE'), type)
      const { env } = containerOf(flavours.get(folder)!, name, name)
      assert.ok(
        env?.some(one => one.name === 'METALLB_POD_NAME'),
        'the flavour keeps the other variables',
      )
    }
    assert.equal(variableOf('speaker', 'FRRK8S_NAMESPACE'), frrNamespace)
  })

test('only the flavour frr-k8s includes the DaemonSet of frr-k8s', { skip }, () => {
  const including = [...flavours.keys()].filter(folder => namesOf(folder).includes('DaemonSet frr-k8s-daemon'))
  assert.deepEqual(including.sort(), ['deploy/frr-k8s', 'deploy/frr-k8s/daemon', 'deploy/prometheus-frr-k8s'])
})

test('a flavour with Prometheus adds the monitors and alerts to the flavour without it', { skip }, () => {
  const further = ['ServiceMonitor controller-monitor', 'ServiceMonitor speaker-monitor', 'PrometheusRule metallb']
  for (const flavour of ['native', 'frr', 'frr-k8s']) {
    const names = namesOf(`deploy/prometheus-${flavour}`)
    for (const name of [...namesOf(`deploy/${flavour}`), ...further]) assert.ok(names.includes(name), name)
  }
})

test('every monitor selects pods that have its port', { skip }, () => {
  const portsOf = (...folders: string[]) => checkMonitors(folders.flatMap(folder => flavours.get(folder)!))
  assert.equal(portsOf('deploy/prometheus-native'), 2)
  assert.equal(portsOf('deploy/prometheus-frr'), 3)
  assert.equal(portsOf('deploy/prometheus-frr-k8s'), 4)
  assert.equal(portsOf('deploy/native', 'deploy/prometheus/pod-monitors'), 2)
})
