/** `metallbctl status` finds nothing missing in any installation, and names each Role or binding that is taken away. */
import assert from 'node:assert/strict'
import { globSync, readFileSync } from 'node:fs'
import { test } from 'node:test'
import type { PodResource } from '../../../src/api/index.ts'
import { readParts } from '../../../src/inspect/source/index.ts'
import { isAllowed, type KubeJson, Store } from '../../../src/lab/apiserver/index.ts'
import { FakeLiveCluster, WEBHOOKS } from '../../../src/testing/inspect/fake-live-cluster.ts'
import { helmMissing, render } from '../../framework/deploy/helm.ts'
import { type Manifest, parseManifests } from '../../framework/deploy/manifests.ts'
import {
  INSTALLED_BY_OPERATOR,
  NEEDS_UPSTREAM_OPERATOR,
  needsUpstreamRelease,
  readUpstream,
  readUpstreamOperator,
  upstreamVersions,
} from '../../framework/upstream-files.ts'

const isAboutAccess = ({ kind }: Manifest) => /Role(Binding)?$/.test(kind)

/** With a Pod for each workload, and the lab's RBAC. */
function partsOf(manifests: readonly Manifest[]) {
  const live = new FakeLiveCluster()
  live.remove(WEBHOOKS)
  const store = new Store()
  const pods: PodResource[] = []
  for (const manifest of manifests) {
    const { kind, metadata, spec } = manifest
    const namespace = /^(Cluster|Validating)/.test(kind) ? undefined : live.namespace
    const object = { ...manifest, metadata: { ...metadata, namespace } }
    if (isAboutAccess(object)) store.put(`rbac.authorization.k8s.io/${kind.toLowerCase()}s`, object as KubeJson)
    if (isAboutAccess(object) || kind === 'ServiceAccount' || kind === WEBHOOKS.kind) live.put(object)
    if (spec?.template) pods.push(spec.template as unknown as PodResource)
  }
  live.kube.allows = ({ user, groups, resourceAttributes }) =>
    isAllowed(store, { name: user, groups }, resourceAttributes)
  return readParts(live, pods)
}

async function assertComplete(manifests: readonly Manifest[]): Promise<void> {
  const { hasWebhookConfiguration, missingAccounts, lackingRoles } = await partsOf(manifests)
  assert.deepEqual([hasWebhookConfiguration, missingAccounts, lackingRoles], [true, [], []])
}

for (const file of globSync('deploy/all-in-one/metallb-{native,frr}*.yaml'))
  test(`${file} is complete`, () => assertComplete(parseManifests(readFileSync(file, 'utf8'))))

for (const version of upstreamVersions())
  for (const file of ['metallb-native.yaml', 'metallb-frr.yaml', 'chart-rendered.yaml'] as const)
    test(`${file} of upstream's ${version} is complete`, needsUpstreamRelease(version), () =>
      assertComplete(parseManifests(readUpstream(file, version))),
    )

test("the objects of upstream's operator are complete", NEEDS_UPSTREAM_OPERATOR, () =>
  assertComplete(['2026-08-operator.yaml', INSTALLED_BY_OPERATOR].map(readUpstreamOperator).flatMap(parseManifests)),
)

test('the chart is complete without speakers', { skip: helmMissing() }, async () =>
  assertComplete(await render({ speaker: { enabled: false }, frrk8s: { enabled: false } })),
)

test('each Role and binding of the daemons in the chart is named if it is missing', {
  skip: helmMissing(),
}, async () => {
  const all = await render({ highAvailability: true })
  await assertComplete(all)
  // The others are for users of metallbctl, and for removing the statuses of nodes that are gone.
  const needed = all.filter(one => isAboutAccess(one) && !/metallbctl|cleaner/.test(one.metadata.name))
  assert.equal(needed.length, 20)
  for (const gone of needed) {
    const { lackingRoles: [lacking] = [] } = await partsOf(all.filter(one => one !== gone))
    const what = `${gone.kind} ${gone.metadata.name}: ${JSON.stringify(lacking)}`
    assert.ok(lacking && gone.kind.startsWith(lacking.kind) && gone.metadata.name.includes(lacking.name), what)
    assert.equal(lacking.fault === 'no role', gone.kind.endsWith('Role'), what)
  }
})
