import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type PodResource, pods } from '../api/index.ts'
import { KubeError } from '../ports/index.ts'
import { FakeKube } from '../testing/kubernetes/fake-kube.ts'
import { findOwnPod } from './own-pod.ts'

type Container = NonNullable<NonNullable<PodResource['spec']>['containers']>[number]

interface Situation {
  readonly containers?: Container[]
  /** `--pod-name`. */
  readonly name?: string
  readonly port?: number
  /** The resources that the API server refuses. */
  readonly forbidden?: string[]
  readonly source?: string
  readonly token?: string
}

const NAMESPACE = 'metallb-system'
const PLAIN_PROBE = { httpGet: { path: '/metrics', port: 'monitoring' } }
const HEALTH_PROBE = { httpGet: { path: '/healthz', port: 17472 } }
const MONITORING = { name: 'monitoring', containerPort: 7472 }
const METRICS_HTTPS = { name: 'metricshttps', containerPort: 7472 }
const OLD_SPEAKER = { name: 'speaker', ports: [MONITORING], livenessProbe: PLAIN_PROBE, readinessProbe: PLAIN_PROBE }

function tokenOf(pod: { name: string; uid: string } | undefined): string {
  const claims = { 'kubernetes.io': { pod, serviceaccount: { name: 'account' } } }
  return `header.${Buffer.from(JSON.stringify(claims)).toString('base64url')}.signature`
}

function find(situation: Situation) {
  const { containers = [OLD_SPEAKER], name = 'own', port = 7472, forbidden = [], source = 'in-cluster' } = situation
  const { token = tokenOf({ name: 'own', uid: 'own-uid' }) } = situation
  const kube = new FakeKube()
  kube.put(pods, { metadata: { namespace: NAMESPACE, name: 'own', uid: 'own-uid' }, spec: { containers } })
  kube.fail = (_verb, { plural }) => {
    if (forbidden.includes(plural)) throw new KubeError('FORBIDDEN', `${plural} is forbidden`)
  }
  return findOwnPod({
    contact: { retry: request => request(kube) },
    access: { source, identity: async () => ({ token }) },
    namespace: NAMESPACE,
    name,
    port,
  })
}

const PLAIN: Record<string, Situation> = {
  'a speaker of 0.15': {},
  'a speaker of 0.15 without probes, on another port': {
    containers: [{ name: 'speaker', ports: [{ name: 'monitoring', containerPort: 9120 }] }],
    port: 9120,
  },
  'a speaker of 0.15 beside kube-rbac-proxy': {
    containers: [OLD_SPEAKER, { name: 'kube-rbac-proxy', ports: [{ name: 'metricshttps', containerPort: 9120 }] }],
  },
  'frr-metrics of 0.15': {
    containers: [OLD_SPEAKER, { name: 'frr-metrics', ports: [{ name: 'frrmetrics', containerPort: 7473 }] }],
    port: 7473,
  },
  'a controller of 0.15': { name: '', forbidden: ['pods'] },
  'a controller of 0.15 where every request is authorized': {
    containers: [{ ...OLD_SPEAKER, name: 'controller' }],
    name: '',
  },
}
for (const [name, situation] of Object.entries(PLAIN))
  test(`${name} has plain metrics`, async () => {
    assert.equal((await find(situation)).hasPlainMetrics, true)
  })

const PROTECTED: Record<string, Situation> = {
  'a speaker of 0.16 on the old port, without probes': { containers: [{ name: 'speaker', ports: [METRICS_HTTPS] }] },
  'a speaker of 0.16 whose port has both names': {
    containers: [{ name: 'speaker', ports: [METRICS_HTTPS, MONITORING] }],
  },
  'a speaker of 0.16 whose port was renamed': {
    containers: [{ name: 'speaker', ports: [MONITORING], livenessProbe: HEALTH_PROBE }],
  },
  'a speaker whose probe uses HTTPS': {
    containers: [{ ...OLD_SPEAKER, livenessProbe: { httpGet: { ...PLAIN_PROBE.httpGet, scheme: 'HTTPS' } } }],
  },
  'a controller of 0.16 that is not told its name': {
    containers: [{ name: 'controller', ports: [METRICS_HTTPS] }],
    name: '',
  },
  'a port that the Pod does not declare': { port: 9120 },
  'a process with a kubeconfig that names a Pod of 0.15': { source: 'kubeconfig' },
  'a process in another Pod that names a Pod of 0.15': { token: tokenOf({ name: 'other', uid: 'other-uid' }) },
  'a process whose token is bound to no Pod': { token: tokenOf(undefined) },
  'a process whose token has another format': { token: 'opaque' },
}
for (const [name, situation] of Object.entries(PROTECTED))
  test(`${name} has no plain metrics`, async () => {
    assert.equal((await find(situation)).hasPlainMetrics, false)
  })

test('a Pod that may not be read is identified by its token', async () => {
  const { name, uid, account } = await find({ name: '', forbidden: ['pods'] })
  assert.deepEqual([name, uid, account], ['own', 'own-uid', 'account'])
})

test('an API server that refuses everything is no sign of an old Role', async () => {
  await assert.rejects(find({ name: '', forbidden: ['pods', 'ipaddresspools'] }), /ipaddresspools is forbidden/)
})

test('a Pod that tells its name must be readable', async () => {
  await assert.rejects(find({ forbidden: ['pods'] }), /pods is forbidden/)
})
