/**
 * The guide's commands replace upstream's operator. Upstream's operator does not run: its objects are written as it
 * writes them.
 */
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { parseAllDocuments, stringify } from 'yaml'
import { daemonSets, type PodResource, pods, secrets } from '../../../src/api/index.ts'
import { FRR_K8S_SETTLE_SECONDS } from '../../../src/control/operator/index.ts'
import { must } from '../../../src/lab/index.ts'
import {
  apply,
  configure,
  emptyCluster,
  kube,
  kubectl,
  NAMESPACE as namespace,
  rolledOut,
  shell,
} from '../../framework/kubernetes/cluster.ts'
import {
  commandsOf,
  installedByOperator,
  metallbResource,
  startRouter,
} from '../../framework/kubernetes/installation.ts'
import type { Frr } from '../../framework/routers/frr.ts'
import { until } from '../../framework/until.ts'
import { INSTALLED_BY_OPERATOR, NEEDS_UPSTREAM_OPERATOR, readUpstreamOperator } from '../../framework/upstream-files.ts'
import { LAYER_2 } from '../../framework/workloads/index.ts'
import { serveByBgp } from '../shared/modes.ts'
import { keepsRoute } from '../shared/route-watch.ts'
import { allows } from './network-policies.ts'

const [REPLACE = '', ISOLATE = ''] = commandsOf('docs/reference/installation.md', "Replace upstream's operator")

const namesOf = async (kinds: string) =>
  (await kubectl('get', kinds, '-o', 'jsonpath={.items[*].metadata.name}')).split(' ')
const podOf = async (name: string) => (await kube.get(daemonSets, { namespace, name })).spec.template.spec

/** Its webhooks come after `meanwhile`, because nothing answers them. */
async function installOperator(version: string, spec: object, meanwhile: () => Promise<unknown>): Promise<void> {
  await emptyCluster()
  const manifest = readUpstreamOperator(`${version}-operator.yaml`)
  const objects = parseAllDocuments(manifest).map(document => document.toJS())
  const others = objects.filter(object => object?.kind !== 'ValidatingWebhookConfiguration')
  await apply(others.map(object => stringify(object)).join('---\n'))
  await kubectl('wait', '--for=condition=Established', 'crd', '--all')
  await apply(metallbResource(spec))
  await meanwhile()
  await apply(manifest)
}

/** A rollout replaces all Pods at once that have not been ready for `minReadySeconds`. */
async function nodePodsAreAvailable(): Promise<void> {
  const isOnNode = ({ metadata }: PodResource) => metadata.ownerReferences?.[0]?.kind === 'DaemonSet'
  const isAvailable = ({ status }: PodResource) => {
    const ready = status?.conditions?.find(({ type, status }) => type === 'Ready' && status === 'True')
    return Date.now() - Date.parse(ready?.lastTransitionTime ?? '') > 1000 * FRR_K8S_SETTLE_SECONDS
  }
  await until(
    async () => (await kube.list(pods, { namespace })).filter(isOnNode).every(isAvailable),
    'available Pods of the speaker and of frr-k8s',
  )
}

async function replaceOperator(workloads: readonly string[]): Promise<void> {
  await shell(REPLACE)
  await installedByOperator()
  const hasOnlyThese = async () => (await namesOf('deployments,daemonsets')).sort().join() === workloads.join()
  await until(hasOnlyThese, `the workloads ${workloads}`)
  await rolledOut()
}

describe("in place of upstream's operator of August 2026, with frr-k8s", NEEDS_UPSTREAM_OPERATOR, () => {
  let router: Frr
  let address = ''

  before(async () => {
    const spec = { bgpBackend: 'frr-k8s', speakerConfig: { priorityClassName: 'system-node-critical' } }
    await installOperator('2026-08', spec, async () => {
      const images = /quay.io\/metallb\/(controller|speaker):\S+/g
      const input = readUpstreamOperator(INSTALLED_BY_OPERATOR).replaceAll(
        images,
        'placeholder.invalid/metallb-ts/$1:upstream',
      )
      await must(['kubectl', 'apply', '--server-side', '--field-manager=metallb-operator', '-f', '-'], { input })
      router = await startRouter()
      address = await serveByBgp()
    })
    await nodePodsAreAvailable()
  })
  after(() => router?.stop())

  test('the router keeps a route, and no workload of upstream stays beside ours', () =>
    keepsRoute(address, () =>
      replaceOperator(['controller', 'frr-k8s', 'frr-k8s-statuscleaner', 'operator', 'speaker']),
    ))

  test('frr-k8s has the speakerConfig, and the speakers have kept their memberlist key', async () => {
    assert.equal((await podOf('frr-k8s')).priorityClassName, 'system-node-critical')
    const keyOf = async (name: string) => (await kube.get(secrets, { namespace, name })).data
    assert.deepEqual(await keyOf('memberlist'), await keyOf('metallb-memberlist'))
  })

  test('neither the policies that are left nor ours cut off the operator or the webhook', async () => {
    const needed = () =>
      Promise.all([
        allows('operator', 'Egress', 6443),
        allows('operator', 'Ingress', 9120),
        allows('controller', 'Egress', 6443),
        allows('controller', 'Ingress', 9443),
      ])
    assert.deepEqual(await needed(), [true, true, true, true])
    await shell(ISOLATE)
    assert.deepEqual(await needed(), [true, true, true, true])
    assert.equal(await allows('operator', 'Egress', 80), false)
  })
})

describe("in place of upstream's operator v0.14.2, with FRR", NEEDS_UPSTREAM_OPERATOR, () => {
  // Its Pods do not start, because the nodes lack their images.
  before(() =>
    installOperator('v0.14.2', {}, () =>
      must(['kubectl', 'create', '--field-manager=manager', '-f', '-'], {
        input: readUpstreamOperator('v0.14.2-installed-frr.yaml'),
      }),
    ),
  )

  test('nothing of FRR mode stays in the Pods, and the webhook answers', async () => {
    await replaceOperator(['controller', 'operator', 'speaker'])
    const { containers, initContainers = [] } = await podOf('speaker')
    assert.deepEqual(
      [...initContainers, ...containers].map(({ name }) => name),
      ['speaker'],
    )
    assert.doesNotMatch(
      await kubectl('get', 'deployment/controller', 'daemonset/speaker', '-o', 'yaml'),
      /METALLB_BGP_TYPE|frr-sockets|name: monitoring/,
    )
    await configure(LAYER_2)
    await assert.rejects(apply(LAYER_2.replaceAll('name: lan', 'name: twin')), /overlaps/)
  })
})
