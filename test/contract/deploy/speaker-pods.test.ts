/** The installer tells our speakers' Pods from upstream's by the port of the heartbeats. These are the real Pods. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { declaresHeartbeats } from '../../../src/api/index.ts'
import { must } from '../../../src/lab/index.ts'
import { parseManifests } from '../../framework/deploy/manifests.ts'
import { LAST_RELEASE, needs } from '../../framework/kubernetes/setup/releases.ts'
import { needsUpstream, readUpstream, upstreamVersions } from '../../framework/upstream-files.ts'

/** It is generated from the chart. */
const MANIFEST = 'deploy/manifests/speaker.yaml'

function isOurs(manifest: string): boolean {
  const speaker = parseManifests(manifest).find(
    ({ kind, metadata }) => kind === 'DaemonSet' && metadata.name.endsWith('speaker'),
  )!
  return declaresHeartbeats(speaker.spec!.template!.spec.containers)
}

test('the Pod of this checkout counts as ours', () => assert.ok(isOurs(readFileSync(MANIFEST, 'utf8'))))

test('the Pod of our last release counts as ours', needs(LAST_RELEASE), async () => {
  assert.ok(isOurs(await must(['git', 'show', `${LAST_RELEASE.commit}:${MANIFEST}`])))
})

test("no Pod of upstream's manifests and charts counts as ours", needsUpstream(), () => {
  for (const version of upstreamVersions())
    for (const file of ['metallb-native.yaml', 'metallb-frr.yaml', 'chart-rendered.yaml'] as const)
      assert.equal(isOurs(readUpstream(file, version)), false, `${file} of ${version}`)
})
