/** From upstream's own speaker and controller to ours and back, node by node. */
import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { before, describe, type TestContext, test } from 'node:test'
import { services } from '../../../src/api/index.ts'
import {
  dir,
  emptyCluster,
  kube,
  kubectl,
  metallbctl,
  plan,
  reach,
  rolledOut,
} from '../../framework/kubernetes/cluster.ts'
import { applyOnDelete, imagesOf, restartSpeaker } from '../../framework/kubernetes/installation.ts'
import { OwnerWatch, REQUEST_INTERVAL_MS } from '../../framework/kubernetes/owner-watch.ts'
import { UPSTREAM_VERSIONS } from '../../framework/kubernetes/setup/releases.ts'
import { Load } from '../../framework/traffic/load.ts'
import { until } from '../../framework/until.ts'
import { needsUpstream, readUpstream } from '../../framework/upstream-files.ts'

/**
 * Upstream's speakers take part in no handover, so the former and the next owner both answer for up to a second while a
 * speaker stops or starts. In a split cluster two nodes answer until the rollout ends.
 */
const MAX_OVERLAP_MS = 3000
/** Longer than memberlist takes to drop a member that it has joined by TCP and cannot probe. */
const QUIET_MS = 8000

for (const version of UPSTREAM_VERSIONS)
  describe(`upstream ${version} and this release`, needsUpstream(), () => tests(version))

function tests(version: string): void {
  const manifest = join(dir, `upstream-${version}.yaml`)
  let load: Load
  let assigned: string[]

  before(async () => {
    await emptyCluster()
    writeFileSync(manifest, readUpstream('metallb-native.yaml', version))
    await kubectl('apply', '-f', manifest)
    await rolledOut()
    load = await Load.start()
    await load.ownersAreTheSame()
    assigned = await assignments()
  })

  /** Returns for how long two nodes answered for an address. */
  async function replaceSpeaker(node: string): Promise<number> {
    const watch = await OwnerWatch.start(load.addresses)
    try {
      await restartSpeaker(node)
      const isQuiet = () => watch.answeredOnlyBy(load.owners, QUIET_MS / REQUEST_INTERVAL_MS)
      await until(isQuiet, `each address to have its first owner and no other, with the new speaker on ${node}`)
      return watch.longestOverlap() * REQUEST_INTERVAL_MS
    } finally {
      await watch.stop()
    }
  }

  async function replaceSpeakers(t: TestContext, image: RegExp): Promise<void> {
    const overlapsMs: number[] = []
    const problems: string[] = []
    for (const { name } of plan.nodes) {
      overlapsMs.push(await replaceSpeaker(name))
      assert.equal((await imagesOf('speaker')).filter(one => image.test(one)).length, overlapsMs.length)
      await Promise.all(load.addresses.map(address => reach(address)))
      assert.deepEqual(await assignments(), assigned)
      const status = JSON.parse((await metallbctl('status', '-o', 'json')).stdout)
      for (const { code } of status.problems) problems.push(`${code} after ${name}`)
    }
    for (const one of await imagesOf('controller')) assert.match(one, image)
    const report = `two nodes answered for ${overlapsMs.join(', ')} ms; status: ${problems.join(', ')}`
    t.diagnostic(`${t.name}: ${report}`)
    assert.ok(Math.max(...overlapsMs) <= MAX_OVERLAP_MS, report)
    assert.doesNotMatch(problems.join(), /memberlistKeysDiffer|twoOwners/)
  }

  test(`the switch from ${version} leaves no second owner and changes no address`, async t => {
    await applyOnDelete('kubectl kustomize deploy')
    await replaceSpeakers(t, /\/metallb-ts\//)
  })

  test(`the rollback to ${version} leaves no second owner and changes no address`, async t => {
    await kubectl('patch', 'deployment', 'controller', '--patch={"spec": {"replicas": 1}}')
    await applyOnDelete(`cat '${manifest}'`)
    await replaceSpeakers(t, /^quay\.io\/metallb\//)
  })
}

async function assignments(): Promise<string[]> {
  const all = await kube.list(services, { namespace: 'default' })
  return all.map(({ metadata, status }) => `${metadata.name} ${status?.loadBalancer?.ingress?.map(({ ip }) => ip)}`)
}
