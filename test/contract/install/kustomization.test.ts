/** Kustomize makes of the printed lines what the command itself would apply to upstream's manifests. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, describe, test } from 'node:test'
import { parse } from 'yaml'
import type { KubeObject } from '../../../src/core/kubernetes/object.ts'
import { propose } from '../../../src/install/plan/index.ts'
import { isWorkload } from '../../../src/install/running.ts'
import { must } from '../../../src/lab/index.ts'
import { writeAllInOne } from '../../../tools/manifests/release.ts'
import { linesOf } from '../../framework/deploy/helm.ts'
import { type Manifest, parseManifests } from '../../framework/deploy/manifests.ts'
import { printedChange } from '../../framework/deploy/printed-change.ts'
import { needsUpstream, readUpstream } from '../../framework/upstream-files.ts'
import { planFor } from './recorded-run.ts'
import { readRecording } from './recording.ts'

const folder = mkdtempSync(join(tmpdir(), 'kustomization-'))
after(() => rmSync(folder, { recursive: true }))
writeAllInOne(folder, { registry: 'registry.example.com/lb', version: '1.2.3' })

/** The file leaves these to the API server. */
const IS_DEFAULT = /imagePullPolicy|Probe\.(periodSeconds: 10|timeoutSeconds: 1|failureThreshold: 3)$|RollingUpdate$/

function managedByFlux(objects: KubeObject[]): KubeObject[] {
  for (const { metadata } of objects.filter(isWorkload))
    metadata.labels = { ...metadata.labels, 'kustomize.toolkit.fluxcd.io/name': 'metallb' }
  const { objects: cluster = [] } = readRecording(join(import.meta.dirname, 'parts/node.yaml'))
  return [...cluster, ...objects]
}

const upstream = (mode: 'native' | 'frr' | 'frr-k8s', version: string) =>
  parseManifests(readUpstream(`metallb-${mode}.yaml`, version)) as KubeObject[]

/** Returns the output, and the objects that Kustomize makes of it. */
async function follow(objects: KubeObject[], args = '--switch') {
  const { plan, observation, request } = await planFor({ args, objects: managedByFlux(objects) })
  assert.ok('message' in plan)
  const [kustomization = '', ...added] = printedChange(plan.message)
  writeFileSync(join(folder, 'kustomization.yaml'), kustomization)
  if (added.length > 0) writeFileSync(join(folder, parse(kustomization).resources[1]), added.join('---\n'))
  const built = parseManifests(await must(['kubectl', 'kustomize', folder]))

  const proposal = propose(observation.situation, request)
  assert.ok(proposal.way === 'left alone' && proposal.change?.way === 'manifests')
  // Kustomize drops the last line break of a patch.
  const comparable = (some: readonly object[]) =>
    [...linesOf(JSON.parse(JSON.stringify(some)) as Manifest[])]
      .map(line => line.trim())
      .filter(line => !IS_DEFAULT.test(line))
      .sort()
  assert.deepEqual(comparable(built), comparable(proposal.change.objectsWith(proposal.delivery.images)))
  return { output: plan.message, built: built as KubeObject[] }
}

const speakerIn = (objects: readonly KubeObject[]) =>
  objects.filter(isWorkload).find(({ metadata }) => metadata.name === 'speaker')!.spec.template.spec

describe("the kustomization for upstream's manifests", needsUpstream(), () => {
  for (const [mode, version] of [
    ['native', '0.13.12'],
    ['native', '0.16.2'],
    ['frr', '0.14.9'],
    ['frr-k8s', '0.15.2'],
  ] as const)
    test(`${version} in ${mode} mode gets high availability`, async () => {
      const { built } = await follow(upstream(mode, version))
      assert.match(JSON.stringify(speakerIn(built)), /--keep-connections-port/)
    })

  test("it has the user's flags and placement, but no password", async () => {
    const objects = upstream('native', '0.15.2')
    const pod = speakerIn(objects)
    pod.nodeSelector = { ...pod.nodeSelector, edge: 'on' }
    pod.containers[0]!.args!.push('--lb-class=own')
    pod.containers[0]!.env!.push({ name: 'HTTPS_PROXY', value: 'http://ann:hunter2@proxy' })
    const { built, output } = await follow(objects, '--switch --images mirror.example.com')
    assert.match(JSON.stringify(speakerIn(built)), /--lb-class=own.*mirror.example.com\/speaker:1.2.3/)
    assert.match(output, /name: return-path.*edge: "on"/s)
    assert.match(output, /unless your own patches set them:\n.*env\[HTTPS_PROXY\]/)
    assert.doesNotMatch(output, /hunter2/)
  })

  test('beside a quota, it removes the requests and the priority classes of our file', async () => {
    const quota = { kind: 'ResourceQuota', metadata: { name: 'small', namespace: 'metallb-system' } }
    const { built } = await follow([...upstream('native', '0.15.2'), quota])
    assert.doesNotMatch(JSON.stringify(built.filter(isWorkload)), /priorityClassName|"cpu"/)
  })

  test('later runs turn high availability on, and leave the node agent out', async () => {
    const slow = await follow(upstream('native', '0.15.2'), '--switch --set highAvailability=false')
    assert.doesNotMatch(JSON.stringify(speakerIn(slow.built)), /--keep-connections-port|--failure-detection-time/)
    const [, later = ''] = /install (--switch --set highAvailability=true.*) --context/.exec(slow.output) ?? []
    const fast = await follow(slow.built, later)
    assert.match(JSON.stringify(speakerIn(fast.built)), /--keep-connections-port/)
    assert.doesNotMatch(fast.output, /only the images/)
    const { built } = await follow(fast.built, '--set keepConnections.enabled=false --set avoidDeadNodes.enabled=false')
    assert.doesNotMatch(JSON.stringify(built.filter(isWorkload)), /return-path|--keep-connections-port/)
  })
})
