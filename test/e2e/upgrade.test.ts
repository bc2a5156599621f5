/**
 * From the release before to this one and back, under load. In between, speakers of both releases work together: one node
 * answers for each address, and another takes over when it dies.
 */
import assert from 'node:assert/strict'
import { globSync } from 'node:fs'
import { after, before, describe, test } from 'node:test'
import { type Lab, measureFailover, startLab, waitFor } from '../../src/lab/index.ts'
import { arp, whyNoLab } from './harness.ts'
import { type BuiltRelease, buildRelease, RELEASES } from './releases.ts'
import { Traffic } from './traffic.ts'

const skip = whyNoLab() ?? false
/** What an upgrade applies before the Pods are replaced. */
const OBJECTS = ['crds/*metallb.io_*.yaml', 'manifests/rbac.yaml', 'manifests/webhooks.yaml']

for (const source of RELEASES) {
  const previous = skip ? undefined : await buildRelease(source)
  // A clone without history cannot know the release. That is no fault of the product, so it fails no run.
  if (!skip && previous === undefined)
    console.log(`not tested: the upgrade from ${source.commit}. This clone lacks the commit: git fetch --unshallow`)
  else describe(`release ${source.commit} and this one`, { skip }, () => tests(previous!))
}

function tests(previous: BuiltRelease): void {
  let lab: Lab
  let traffic: Traffic

  before(async () => {
    lab = await startLab({ name: 'upgrade', release: previous })
    await applyObjects(previous.deploy)
    traffic = await Traffic.start(lab)
  })
  after(() => lab?.close())

  async function applyObjects(deploy: string): Promise<void> {
    const files = globSync(OBJECTS.map(path => `${deploy}/${path}`)).flatMap(file => ['-f', file])
    const { code, stderr } = await lab.kubectl(['apply', '--server-side', '--force-conflicts', ...files])
    assert.equal(code, 0, stderr)
  }

  async function roll(release: BuiltRelease | undefined, nodes: readonly string[]): Promise<void> {
    lab.useRelease(release)
    for (const node of nodes) {
      await lab.restartSpeaker(node)
      await traffic.ownersAreTheSame()
    }
  }

  test('an upgrade moves no address and fails no request', async () => {
    await traffic.isUndisturbedBy(async () => {
      await applyObjects('deploy')
      lab.useRelease(undefined)
      await lab.restartController()
      await roll(undefined, ['node1', 'node2', 'node3'])
    })
  })

  test('a rollback moves no address and fails no request', async () => {
    await traffic.isUndisturbedBy(async () => {
      await applyObjects(previous.deploy)
      lab.useRelease(previous)
      await lab.restartController()
      await roll(previous, ['node1', 'node2'])
    })
  })

  // node3 has a speaker of this release now, the others of the one before.
  for (const node of ['node3', 'node1'])
    test(`when ${node} dies, speakers of both releases agree on the node that takes over`, async () => {
      const [address] = [...traffic.owners].find(([, owner]) => owner === node)!
      const { before, after } = await measureFailover(lab, address)
      assert.equal(before, node)
      const isAlone = async () => (await arp(lab.router, address)).join() === lab.node(after).mac
      await waitFor(isAlone, `${after} alone to answer for ${address}`)
      lab.useRelease(node === 'node3' ? undefined : previous)
      await lab.heal()
      await traffic.ownersAreTheSame()
    })
}
