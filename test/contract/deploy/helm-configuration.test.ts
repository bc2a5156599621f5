/** What the chart renders for configuration in its values. The scenario of the same name installs it. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { parse } from 'yaml'
import type { SecretResource } from '../../../src/api/index.ts'
import { KINDS } from '../../../src/control/configure/change.ts'
import { plan } from '../../../src/control/configure/plan.ts'
import type { KubeObject } from '../../../src/core/kubernetes/object.ts'
import { helmMissing, render, type Values } from '../../framework/deploy/helm.ts'

const skip = helmMissing()
const SMALL = { crds: { enabled: false }, frrk8s: { enabled: false } }
const addresses = ['192.0.2.0/24']

test("the guide's values give valid objects of every kind", { skip }, async () => {
  const [, values] = /```yaml\n(.*?)```/s.exec(readFileSync('docs/guide/gitops.md', 'utf8'))!
  const objects = await render({ ...SMALL, ...parse(values!) })
  const secret = objects.find(({ metadata }) => metadata.name === 'metallb-helm-configuration') as SecretResource
  const wanted = JSON.parse(atob(secret.data!.objects!))
  const steps = plan({ wanted, stored: [], nodes: [], services: [], parse: { mode: 'native' } })
  assert.deepEqual(new Set(steps.map(({ object }) => object.kind)), new Set(KINDS.map(({ kind }) => kind)))
})

test('the values add only the Job and what it needs, and an entry that is null adds nothing', { skip }, async () => {
  const plain = await render(SMALL)
  const isOther = ({ metadata }: KubeObject) => metadata.labels?.['app.kubernetes.io/component'] !== 'configure'
  assert.deepEqual((await render({ ...SMALL, addresses })).filter(isOther), plain.filter(isOther))
  assert.deepEqual(await render({ ...SMALL, configuration: { bgpPeers: { router: null } } }), plain)
})

test('the Job gets another name with other objects or another image', { skip }, async () => {
  const nameWith = async (values: Values) =>
    (await render({ ...SMALL, addresses, ...values })).find(({ kind }) => kind === 'Job')!.metadata.name
  const changes = [{}, { addresses: ['192.0.2.0/25'] }, { controller: { image: { tag: 'next' } } }]
  assert.equal(new Set(await Promise.all(changes.map(nameWith))).size, changes.length)
})

test('without entries the Secret stays, because pruning it would delete what 0.4.0 made', { skip }, async () => {
  const own = (await render(SMALL)).filter(({ metadata }) => /^metallb-(helm-)?configur/.test(metadata.name))
  assert.deepEqual(
    own.map(({ kind }) => kind),
    ['Secret'],
  )
})

test("helm template gives one Job, with the controller's labels", { skip }, async () => {
  const objects = await render({ ...SMALL, addresses, controller: { labels: { 'sidecar.istio.io/inject': false } } })
  const [job, ...others] = objects.filter(({ kind }) => kind === 'Job')
  const metadata = { labels: { 'sidecar.istio.io/inject': 'false' } }
  assert.partialDeepStrictEqual(job, { metadata, spec: { template: { metadata } } })
  assert.deepEqual(others, [])
})

test("the Job's Pod lacks the labels by which scripts wait, and its NetworkPolicy selects it", { skip }, async () => {
  const objects = await render({ ...SMALL, addresses, networkpolicies: { enabled: true } })
  const labels = { 'app.kubernetes.io/name': 'metallb-configure', 'app.kubernetes.io/component': 'configure' }
  assert.deepEqual(objects.find(({ kind }) => kind === 'Job')!.spec!.template!.metadata.labels, labels)
  const policy = objects.find(({ kind, metadata }) => kind === 'NetworkPolicy' && metadata.name === 'metallb-configure')
  assert.partialDeepStrictEqual(policy, { spec: { podSelector: { matchLabels: labels } } })
})

test("no hook asks Helm for its log, which crashes Flux's helm-controller", { skip }, async () => {
  assert.doesNotMatch(JSON.stringify(await render({ ...SMALL, addresses })), /hook-output-log-policy/)
})

test('acceptLoss changes an object that is no hook, so that Argo CD syncs', { skip }, async () => {
  const comparedWith = async (acceptLoss: string) => {
    const objects = await render({ ...SMALL, addresses, acceptLoss })
    return JSON.stringify(objects.filter(({ metadata }) => !metadata.annotations?.['helm.sh/hook']))
  }
  assert.equal(new Set(await Promise.all(['', 'change-1', 'change-2'].map(comparedWith))).size, 3)
})

test("the Job's container gets the controller's AppArmor profile, and no other container is named", {
  skip,
}, async () => {
  const apparmor = 'container.apparmor.security.beta.kubernetes.io'
  const podAnnotations = {
    [`${apparmor}/controller`]: 'runtime/default',
    [`${apparmor}/sidecar`]: 'unconfined',
    'example.com/controller': 'kept',
  }
  const objects = await render({ ...SMALL, addresses, controller: { podAnnotations } })
  assert.deepEqual(objects.find(({ kind }) => kind === 'Job')!.spec!.template!.metadata.annotations, {
    [`${apparmor}/configure`]: 'runtime/default',
    'example.com/controller': 'kept',
  })
})
