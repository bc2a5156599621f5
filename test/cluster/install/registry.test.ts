/**
 * The nodes pull a release from Debian's docker-registry, and then the next one, which `npm version patch` has made.
 */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import { pods } from '../../../src/api/index.ts'
import {
  apply,
  emptyCluster,
  kube,
  kubectl,
  NAMESPACE,
  plan,
  rolledOut,
  shell,
} from '../../framework/kubernetes/cluster.ts'
import { metallbResource } from '../../framework/kubernetes/installation.ts'
import { CLONE, type PublishedRelease, printedLine, readPublished } from '../../framework/kubernetes/setup/published.ts'
import { Load } from '../../framework/traffic/load.ts'
import { withReleaseRegistry } from '../shared/release-registry.ts'

const { releases } = readPublished()
const [first, second] = [releases[0]!, releases[1]!]

async function runPrintedLine(release: PublishedRelease, program: string): Promise<void> {
  await shell(`cd '${CLONE}'; ${printedLine(release, program)}`)
}

async function applyOperator({ folder }: PublishedRelease): Promise<void> {
  await kubectl('apply', '-f', join(folder, 'metallb-operator.yaml'))
  await rolledOut()
  await apply(metallbResource())
  await kubectl('wait', '--for=create', '--timeout=4m', 'daemonset/speaker')
  const image = 'jsonpath={.spec.template.spec.containers[0].image}'
  const [speaker] = readFileSync(join(folder, 'digests.txt'), 'utf8').match(/^\S+\/speaker:[^@]+/m)!
  await kubectl('wait', `--for=${image}=${speaker}`, '--timeout=4m', 'daemonset/speaker')
}

const INSTALLERS: Readonly<Record<string, (release: PublishedRelease) => Promise<void>>> = {
  'the printed line for kubectl': release => runPrintedLine(release, 'kubectl'),
  'the printed line for Helm': release => runPrintedLine(release, 'helm'),
  'the file of the operator': applyOperator,
}

/** Every Pod of ours has an image with a digest of the release, and its program logs that version. */
async function assertRuns({ version, folder }: PublishedRelease): Promise<void> {
  const digests = readFileSync(join(folder, 'digests.txt'), 'utf8').replaceAll(`:${version}@`, '@').split('\n')
  const all = await kube.list(pods, { namespace: NAMESPACE })
  const ours = all.map(({ metadata }) => metadata.name).filter(name => !name.includes('frr-k8s'))
  assert.ok(ours.length >= plan.nodes.length + 2, `two controllers and a speaker on each node: ${ours}`)
  for (const name of ours) {
    const image = await kubectl('get', 'pod', name, '--output=jsonpath={.status.containerStatuses[0].imageID}')
    assert.ok(digests.includes(image), `${name} runs ${image}`)
    assert.ok((await kubectl('logs', name)).includes(`"version":"${version}"`), `${name} logs ${version}`)
  }
}

describe('releases in a registry', () => {
  withReleaseRegistry()

  test('npm version has committed and tagged all that names the version', async () => {
    assert.notEqual(second.version, first.version)
    assert.equal(await shell(`git -C '${CLONE}' describe --dirty`), `v${second.version}`)
    await shell(`cd '${CLONE}'; '${process.execPath}' tools/generate/manifests.ts --check`)
  })

  for (const [name, install] of Object.entries(INSTALLERS))
    test(`${name} installs one version, and upgrades to the next without a failed request`, async () => {
      await emptyCluster()
      await install(first)
      await rolledOut()
      await assertRuns(first)
      const load = await Load.start()
      await load.isUndisturbedBy(async () => {
        await install(second)
        await rolledOut()
      })
      await assertRuns(second)
    })
})
