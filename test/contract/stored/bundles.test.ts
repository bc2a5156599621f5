/** `metallbctl` opens the bundles of earlier releases. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { openBundle } from '../../../src/apps/cli/bundle/file.ts'
import { recordedIn } from '../../../src/inspect/bundle/index.ts'
import { programFile, run } from '../../../src/lab/index.ts'
import { pathOf, releasesWith } from './files.ts'

for (const release of releasesWith('bundle.tgz')) {
  const file = pathOf(release, 'bundle.tgz')

  test(`a bundle of ${release} has its Services, and the answers of both speakers`, async () => {
    const { objects, facts } = (await openBundle(file))!
    const { cluster, answers, probes } = recordedIn(objects, facts, 'default/web')
    const names = cluster.services.map(({ metadata }) => metadata.name)
    assert.partialDeepStrictEqual(names.sort(), ['shared-a', 'shared-b', 'web'])
    assert.deepEqual(answers.views.map(({ node }) => node).sort(), ['node1', 'node2'])
    assert.equal(probes?.answers[0]?.interfaces[0]?.dropsBroadcasts, false)
  })

  test(`diagnose finds the Service in a bundle of ${release} healthy, as that release did`, async () => {
    const command = [programFile('metallbctl'), 'diagnose', 'service', 'default/web', '-f', file]
    const { code, stdout, stderr } = await run([process.execPath, ...command])
    assert.equal(code, 0, stdout + stderr)
    assert.match(stdout, /no problem was found/)
  })
}
