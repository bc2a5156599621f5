/** Helm installs, upgrades and removes releases of the chart. The node takes no Pods: lifecycle.test.ts runs them. */
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { after, before, beforeEach, describe, test } from 'node:test'
import { VERSION } from '../../tools/manifests/version.ts'
import { CHART, helm, type Values } from '../contract/helm.ts'
import { configure, dir, emptyCluster, kubectl, NAMESPACE } from './cluster.ts'
import { until } from './until.ts'
import { writeUpstreamChart } from './upstream-release.ts'

const KINDS = [
  'deployments,daemonsets,poddisruptionbudgets,services,configmaps,secrets,serviceaccounts',
  'roles,rolebindings,clusterroles,clusterrolebindings,crds,validatingwebhookconfigurations',
].join()

interface Stored {
  readonly uid: string
  /** What the API refuses to change. */
  readonly fixed: unknown
}

const POOL = {
  apiVersion: 'metallb.io/v1beta1',
  kind: 'IPAddressPool',
  metadata: { name: 'first', namespace: NAMESPACE },
  spec: { addresses: ['192.0.2.10-192.0.2.20'] },
}

describe('Helm', () => {
  const upstream = join(dir, 'upstream')

  before(async () => {
    writeUpstreamChart(upstream)
    await kubectl('taint', 'nodes', '--all', 'no-pods:NoSchedule')
  })
  after(() => kubectl('taint', 'nodes', '--all', 'no-pods-'))

  beforeEach(async () => {
    await emptyCluster()
    await kubectl('create', 'namespace', NAMESPACE)
  })

  async function release(args: readonly string[], values?: Values): Promise<string> {
    const given = values === undefined ? [] : ['--values', '-']
    const { code, stdout, stderr } = await helm([...args, ...given], values, { HELM_NAMESPACE: NAMESPACE })
    assert.equal(code, 0, `helm ${args.join(' ')}: ${stderr}`)
    return stdout
  }

  /** Every object but Helm's own records and what each namespace has. */
  async function objects(): Promise<Map<string, Stored>> {
    const pools = (await kubectl('get', 'crds', '-o', 'name')).includes('ipaddresspools') ? ',ipaddresspools' : ''
    const stored = new Map<string, Stored>()
    for (const { kind, metadata, spec, roleRef, type } of JSON.parse(await kubectl('get', KINDS + pools, '-o', 'json'))
      .items) {
      if (type === 'helm.sh/release.v1' || ['default', 'kube-root-ca.crt'].includes(metadata.name)) continue
      const fixed = kind === 'Service' ? undefined : { selector: spec?.selector, roleRef, type }
      stored.set(`${kind} ${metadata.name}`, { uid: metadata.uid, fixed })
    }
    return stored
  }

  const without = (stored: Map<string, Stored>, others: Map<string, Stored>) =>
    [...stored.keys()].filter(name => !others.has(name))

  test('an upgrade from upstream keeps every object, and a rollback brings upstream back', async () => {
    await release(['install', 'metallb', upstream])
    await configure(JSON.stringify(POOL))
    // As the controller does: the certificate, and its authority at the webhooks.
    await kubectl('patch', 'secret', 'metallb-webhook-cert', '-p', '{"data":{"ca.crt":"QQ=="}}')
    const authority = [{ op: 'add', path: '/webhooks/0/clientConfig/caBundle', value: 'QQ==' }]
    const webhooks = ['validatingwebhookconfiguration', 'metallb-webhook-configuration']
    await kubectl('patch', ...webhooks, '--type=json', '-p', JSON.stringify(authority))
    const before = await objects()

    await release(['upgrade', 'metallb', CHART], { speaker: { logLevel: 'debug' } })
    const after = await objects()
    assert.deepEqual(without(before, after), [])
    for (const [name, stored] of before) assert.deepEqual(after.get(name), stored, name)
    const read = (...args: string[]) => kubectl('get', ...args)
    const image = 'jsonpath={.spec.template.spec.containers[0].image}'
    assert.equal(await read('daemonset', 'metallb-speaker', '-o', image), `metallb-ts/speaker:${VERSION}`)
    assert.equal(await read('secret', 'metallb-webhook-cert', '-o', 'jsonpath={.data.ca\\.crt}'), 'QQ==')
    const bundle = 'jsonpath={.webhooks[?(@.name=="ipaddresspoolvalidationwebhook.metallb.io")].clientConfig.caBundle}'
    assert.equal(await read(...webhooks, '-o', bundle), 'QQ==')

    await release(['rollback', 'metallb', '1'])
    assert.equal(await read('daemonset', 'metallb-speaker', '-o', image), 'quay.io/metallb/speaker:v0.16.1')
    assert.deepEqual(await objects(), before)
  })

  test('an upgrade with --reuse-values does without the values that upstream lacks', async () => {
    await release(['install', 'metallb', upstream])
    await release(['upgrade', 'metallb', CHART, '--reuse-values', '--set', 'speaker.image.repository=own/speaker'])
    const speaker = ['get', 'daemonset', 'metallb-speaker', '-o', 'jsonpath={..containers[0].image}']
    assert.equal(await kubectl(...speaker), `own/speaker:${VERSION}`)
  })

  test('two controllers become one when upstream comes back', async () => {
    await release(['install', 'metallb', upstream])
    await release(['upgrade', 'metallb', CHART], { controller: { replicas: 2 } })
    const replicas = ['get', 'deployment', 'metallb-controller', '-o', 'jsonpath={.spec.replicas}']
    assert.equal(await kubectl(...replicas), '2')
    await release(['rollback', 'metallb', '1'])
    assert.match(await kubectl(...replicas), /^1?$/)
    assert.equal((await objects()).has('PodDisruptionBudget metallb-controller'), false)
  })

  test('in every mode it installs, changes to another one, and leaves nothing when it is removed', async () => {
    const empty = await objects()
    const native = { frrk8s: { enabled: false } }
    await release(['install', 'metallb', CHART], {})
    await release(['upgrade', 'metallb', CHART], native)
    assert.equal((await objects()).has('DaemonSet metallb-frr-k8s'), false)
    assert.ok((await objects()).has('CustomResourceDefinition bgpsessionstates.frrk8s.metallb.io'))
    await release(['upgrade', 'metallb', CHART], { ...native, speaker: { frr: { enabled: true } } })
    await release(['upgrade', 'metallb', CHART], {})
    await release(['uninstall', 'metallb'])
    await until(async () => without(await objects(), empty).length === 0, 'all objects to go')
  })

  test('with crds.keep the pools outlive the release, and the next one takes them over', async () => {
    const values = { crds: { keep: true }, controller: { webhookMode: 'disabled' } }
    await release(['install', 'metallb', CHART], values)
    await configure(JSON.stringify(POOL))
    const { uid } = (await objects()).get('IPAddressPool first')!
    await release(['uninstall', 'metallb'])
    await release(['install', 'metallb', CHART], values)
    assert.equal((await objects()).get('IPAddressPool first')?.uid, uid)
  })

  test('definitions that a frr-k8s of its own has brought stay as they are', async () => {
    await kubectl('apply', '-k', 'deploy/frr-k8s/daemon')
    await kubectl('apply', '-f', 'deploy/crds/frrk8s.metallb.io_bgpsessionstates.yaml')
    await release(['install', 'metallb', CHART], { frrk8s: { enabled: false } })
    await release(['uninstall', 'metallb'])
    assert.ok((await objects()).has('CustomResourceDefinition bgpsessionstates.frrk8s.metallb.io'))
  })
})
