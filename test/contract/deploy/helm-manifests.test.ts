/** What is made of the chart: the manifests in deploy/, and the files of a release. */
import assert from 'node:assert/strict'
import { globSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { test } from 'node:test'
import { must } from '../../../src/lab/host/command.ts'
import { render } from '../../../tools/manifests/chart.ts'
import { writeAllInOne, writeChart } from '../../../tools/manifests/release.ts'
import { CHART, HELM, helmMissing, linesOf } from '../../framework/deploy/helm.ts'
import { containerOf, parseManifests } from '../../framework/deploy/manifests.ts'

const skip = helmMissing()

test('the manifests are up to date', { skip }, async () => {
  await must([process.execPath, 'tools/generate/manifests.ts', '--check'], { timeoutMs: 300_000 })
})

test('only what the chart does not have is written by hand', () => {
  const handwritten = globSync('**/*.yaml', { cwd: 'deploy', exclude: ['helm', '**/kustomization.yaml'] }).filter(
    file => !readFileSync(`deploy/${file}`, 'utf8').startsWith('# Written by tools/'),
  )
  assert.deepEqual(handwritten.sort(), [
    'frr-k8s/daemon/metrics-reader.yaml',
    'manifests/namespace.yaml',
    'operator/operator.yaml',
    'operator/rbac.yaml',
  ])
})

for (const [flavour, values] of Object.entries({
  native: [],
  frr: ['speaker.frr.enabled=true'],
  'frr-k8s': ['frrk8s.enabled=true'],
}))
  test(`after its patches, deploy/prometheus-${flavour} has the workloads and monitors of the chart`, { skip }, () => {
    const wanted = ['controller', 'speaker', 'service-monitors'].flatMap(template =>
      render(template, ['prometheus.serviceMonitor.enabled=true', ...values]),
    )
    const all = parseManifests(readFileSync(`deploy/all-in-one/metallb-${flavour}-prometheus.yaml`, 'utf8'))
    const found = wanted.map(
      ({ kind, metadata }) => all.find(other => other.kind === kind && other.metadata.name === metadata.name)!,
    )
    assert.deepEqual(linesOf(found), linesOf(JSON.parse(JSON.stringify(wanted))))
  })

test('the values for high availability give the daemons the flags that its component gives them', {
  skip,
}, async () => {
  const values = ['--values', `${CHART}/values-high-availability.yaml`]
  const objects = parseManifests(await must([HELM, 'template', 'metallb', CHART, ...values]))
  assert.deepEqual(
    parseManifests(await must([HELM, 'template', 'metallb', CHART, '--set=highAvailability=true'])),
    objects,
  )
  const patches = globSync([
    'deploy/{high-availability,node-agent,keep-connections,avoid-dead-nodes}/{controller,return-path,speaker}.yaml',
    'deploy/{fast-endpoint-removal,remove-backend-endpoints}/controller.yaml',
  ])
  assert.equal(patches.length, 8)
  for (const file of patches) {
    const daemon = basename(file, '.yaml')
    const { args } = containerOf(objects, `metallb-${daemon}`, daemon)
    for (const flag of readFileSync(file, 'utf8').match(/(?<=value: )--\S+/g)!) assert.ok(args?.includes(flag), flag)
  }
})

test('the chart and the files of a release name only its images', { skip }, async t => {
  const folder = mkdtempSync(join(tmpdir(), 'metallb-release-'))
  t.after(() => rmSync(folder, { recursive: true }))
  const release = { registry: 'registry.example.com:5000/lb', version: '7.8.9-rc.1' }
  writeAllInOne(folder, release)
  writeChart(join(folder, 'chart'), release)
  const files = readdirSync('deploy/all-in-one').map(file => readFileSync(join(folder, file), 'utf8'))
  for (const text of [...files, await must([HELM, 'template', join(folder, 'chart')])])
    assert.deepEqual(
      new Set(text.match(/[\w.:/-]+\/(controller|speaker):[\w.-]+/g)),
      new Set(['controller', 'speaker'].map(name => `registry.example.com:5000/lb/${name}:7.8.9-rc.1`)),
    )
})
