/** The operator as deploy/operator installs it, with the permissions of its Role. */
import assert from 'node:assert/strict'
import { before, describe, test } from 'node:test'
import { daemonSets, deployments, metalLBs, validatingWebhookConfigurations } from '../../../src/api/index.ts'
import { run } from '../../../src/lab/index.ts'
import { apply, kube, kubectl, NAMESPACE as namespace, node } from '../../framework/kubernetes/cluster.ts'
import { install, metallbResource } from '../../framework/kubernetes/installation.ts'
import { until } from '../../framework/until.ts'
import { addField, store } from '../shared/newer-release.ts'

const WITH_FRR_K8S = 'controller,frr-k8s-daemon,frr-k8s-statuscleaner,speaker'

/** Such as `Available=True/RolledOut Progressing=False/…`. */
async function conditions(name = 'metallb'): Promise<string> {
  const { status } = await kube.get(metalLBs, { namespace, name })
  return (status?.conditions ?? []).map(({ type, status, reason }) => `${type}=${status}/${reason}`).join(' ')
}

const reports = (condition: string, name?: string) =>
  until(async () => (await conditions(name)).includes(condition), `the condition ${condition}`)

async function workloads(): Promise<string> {
  const all = [...(await kube.list(deployments, { namespace })), ...(await kube.list(daemonSets, { namespace }))]
  const names = all.map(({ metadata }) => metadata.name).filter(name => name !== 'operator')
  return names.sort().join()
}

const hasWorkloads = (names: string) => until(async () => (await workloads()) === names, `the workloads [${names}]`)
const hasWebhooks = (count: number) =>
  until(async () => (await kube.list(validatingWebhookConfigurations)).length === count, `${count} webhooks`)

describe('the operator', () => {
  before(() => install('operator'))

  test('refuses a resource with another name', async () => {
    await apply(metallbResource({}, 'lb'))
    await reports('Degraded=True/IncorrectMetalLBResourceName', 'lb')
    assert.equal(await workloads(), '')
  })

  test('installs, and reports the rollout', async () => {
    await apply(metallbResource({ bgpBackend: 'frr-k8s' }))
    await reports('Progressing=True/RollingOut')
    assert.match(await conditions(), /^Available=False/)
    await reports('Available=True/RolledOut')
    assert.equal(await workloads(), WITH_FRR_K8S)
  })

  test('makes new speakers Burstable, without a priority', async () => {
    const path = 'jsonpath={.items[0].spec.priority} {.items[0].status.qosClass}'
    assert.equal(await kubectl('get', 'pods', '-l', 'component=speaker', '-o', path), '0 Burstable')
  })

  test('does not replace a newer release unasked, although its own CRDs hide the newer field', async () => {
    const addWide = () => addField('communities.metallb.io', '', 'wide', { type: 'boolean' })
    const shows = (spec: string) =>
      until(async () => (await kubectl('get', 'community/own', '-o', 'jsonpath={.spec}')) === spec, `the spec ${spec}`)
    await addWide()
    await store({
      apiVersion: 'metallb.io/v1beta1',
      kind: 'Community',
      metadata: { namespace, name: 'own' },
      spec: { wide: true },
    })
    await kubectl('apply', '-f', 'deploy/crds/metallb.io_communities.yaml')
    await shows('{}')
    await kubectl('set', 'image', 'daemonset/speaker', 'speaker=placeholder.invalid/metallb-ts/speaker:upstream')
    await reports('Degraded=True/WouldDowngrade')
    await addWide()
    await shows('{"wide":true}')
    await apply(metallbResource({ bgpBackend: 'frr-k8s', allowDowngrade: true }))
    await reports('Degraded=False')
    await reports('Available=True')
  })

  test('keeps frr-k8s until the last speaker that needs it has gone', async () => {
    await kubectl('taint', 'nodes', '--all', 'no-pods:NoSchedule') // holds up the rollout
    try {
      await apply(metallbResource({ bgpBackend: 'native' }))
      await reports('Progressing=True')
      // The operator deletes after it has reported. It has finished that when it answers a later resource.
      await apply(metallbResource({}, 'later'))
      await reports('Degraded=True/IncorrectMetalLBResourceName', 'later')
      assert.equal(await workloads(), WITH_FRR_K8S)
    } finally {
      await kubectl('taint', 'nodes', '--all', 'no-pods-')
    }
    await hasWorkloads('controller,speaker')
  })

  test('puts a workload right that somebody deletes or changes', async () => {
    await kubectl('delete', '--wait=false', 'daemonset/speaker')
    await hasWorkloads('controller,speaker')
    await kubectl('scale', 'deployment/controller', '--replicas=1')
    const replicas = async () => (await kube.get(deployments, { namespace, name: 'controller' })).spec.replicas
    await until(async () => (await replicas()) === 2, 'two controllers again')
    await kubectl('rollout', 'status', 'daemonset/speaker')
    await reports('Available=True')
  })

  test('gives the controller permissions on Pods only while fast endpoint removal is on', async () => {
    const question = [
      'patch',
      'pods',
      '--subresource=status',
      '-A',
      `--as=system:serviceaccount:${namespace}:controller`,
    ]
    const mayPatch = async () => (await run(['kubectl', 'auth', 'can-i', ...question])).stdout.trim()
    assert.equal(await mayPatch(), 'no')
    await apply(metallbResource({ bgpBackend: 'native', fastEndpointRemoval: true }))
    await until(async () => (await mayPatch()) === 'yes', 'the right to be granted')
    await apply(metallbResource({ bgpBackend: 'native' }))
    await until(async () => (await mayPatch()) === 'no', 'the right to be revoked')
    await reports('Available=True')
  })

  test('has the rules that keep connections only while the field is set', async () => {
    const hasRules = async () => /metallb-keep/.test((await node('node1').exec(['nft', 'list', 'tables'])).stdout)
    await apply(metallbResource({ bgpBackend: 'native', keepConnections: true }))
    await until(hasRules, 'the rules')
    await reports('Available=True')
    await apply(metallbResource({ bgpBackend: 'native' }))
    await until(async () => !(await hasRules()), 'the rules to go')
    await reports('Available=True')
  })

  test('refuses an invalid specification, and what was installed goes on', async () => {
    await apply(metallbResource({ speakerTolerations: [{ key: 'a', effect: 'NoSchedule', tolerationSeconds: 5 }] }))
    await reports('Degraded=True/InvalidSpec')
    await reports('Available=True')
  })

  test('removes everything with the resource, and has lacked no right', async () => {
    await kubectl('delete', 'metallb', 'metallb')
    await hasWorkloads('')
    await hasWebhooks(0)
    assert.doesNotMatch(await kubectl('logs', 'deployment/operator'), /forbidden|cannot (get|list|create|patch|delete)/)
  })

  test('without an operator the webhooks go with the namespace', async () => {
    await apply(metallbResource({ bgpBackend: 'frr-k8s' }))
    await hasWebhooks(2)
    await kubectl('delete', '--cascade=foreground', 'deployment/operator')
    await kubectl('delete', 'namespace', namespace)
    await hasWebhooks(0)
  })
})
