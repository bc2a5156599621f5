/** Tests of the switch from a release of upstream's chart, and what they share with other tests of Helm. */
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { after, before, beforeEach, test } from 'node:test'
import { run } from '../../../src/lab/index.ts'
import { VERSION } from '../../../tools/manifests/version.ts'
import { CHART, HELM } from '../../framework/deploy/helm.ts'
import { configure, dir, emptyCluster, kubectl, NAMESPACE } from '../../framework/kubernetes/cluster.ts'
import { REGISTRY } from '../../framework/kubernetes/setup/images.ts'
import { NEWEST_UPSTREAM } from '../../framework/kubernetes/setup/releases.ts'
import { HELM_3 } from '../../framework/programs.ts'
import { needsUpstream } from '../../framework/upstream-files.ts'
import { FROM_REGISTRY } from './own-images.ts'
import { writeUpstreamChart } from './upstream-release.ts'

const KINDS = [
  'deployments,daemonsets,services,configmaps,secrets,serviceaccounts',
  'roles,rolebindings,clusterroles,clusterrolebindings,crds,priorityclasses,validatingwebhookconfigurations',
].join()

interface Stored {
  readonly uid: string
  /** What the API refuses to change. */
  readonly fixed: unknown
}

export const POOL = {
  apiVersion: 'metallb.io/v1beta1',
  kind: 'IPAddressPool',
  metadata: { name: 'first', namespace: NAMESPACE },
  spec: { addresses: ['192.0.2.10-192.0.2.20'] },
}

const neighbor = {
  address: '192.0.2.1',
  asn: 64513,
  addressFamilies: ['unicast', 'evpn'],
  allowAsIn: 'origin',
  toAdvertise: { nextHop: { ipv4: '192.0.2.2' } },
}
const evpn = { l2vnis: [{ vni: 7, rd: '192.0.2.2:65535', importRTs: ['*:70000', '64512:70000', '70000:7'] }] }

/** A user's own, with fields that frr-k8s 0.0.25 lacks. */
export const FRR_CONFIGURATION = {
  apiVersion: 'frrk8s.metallb.io/v1beta1',
  kind: 'FRRConfiguration',
  metadata: { name: 'own', namespace: 'default' },
  spec: { bgp: { routers: [{ asn: 64512, evpn, neighbors: [neighbor] }] } },
}

const ADVERTISEMENT = { ...POOL, kind: 'BGPAdvertisement', spec: { asPathPrepend: 3 } }

/** Each test of the suite starts with an empty namespace, on nodes that take no Pods. */
export function withoutPods(): void {
  before(() => kubectl('taint', 'nodes', '--all', 'no-pods:NoSchedule'))
  after(() => kubectl('taint', 'nodes', '--all', 'no-pods-'))
  beforeEach(async () => {
    await emptyCluster()
    await kubectl('create', 'namespace', NAMESPACE)
  })
}

/** A definition that is being deleted may be gone by the next request. */
async function canListPools(): Promise<boolean> {
  const found = await kubectl('get', 'crd/ipaddresspools.metallb.io', '--ignore-not-found', '-o', 'json')
  return found !== '' && JSON.parse(found).metadata.deletionTimestamp === undefined
}

/** Every object but Helm's own records and what each namespace has. */
export async function objects(): Promise<Map<string, Stored>> {
  const pools = (await canListPools()) ? ',ipaddresspools' : ''
  const stored = new Map<string, Stored>()
  for (const { kind, metadata, spec, roleRef, type } of JSON.parse(await kubectl('get', KINDS + pools, '-o', 'json'))
    .items) {
    if (type === 'helm.sh/release.v1' || ['default', 'kube-root-ca.crt'].includes(metadata.name)) continue
    const fixed = kind === 'Service' ? undefined : { selector: spec?.selector, roleRef, type }
    stored.set(`${kind} ${metadata.name}`, { uid: metadata.uid, fixed })
  }
  return stored
}

export const without = (stored: Map<string, Stored>, others: Map<string, Stored>) =>
  [...stored.keys()].filter(name => !others.has(name))

const read = (object: string, path: string) => kubectl('get', object, '-o', `jsonpath={${path}}`)
const SPEAKER = 'daemonset/metallb-speaker'
const WEBHOOKS = 'validatingwebhookconfiguration/metallb-webhook-configuration'

/** The images and the BGP mode of the speakers, and the number of controllers. */
async function running() {
  return {
    image: await read(SPEAKER, '..containers[?(@.name=="speaker")].image'),
    mode: await read(SPEAKER, '..env[?(@.name=="METALLB_BGP_TYPE")].value'),
    controllers: await read('deployment/metallb-controller', '.spec.replicas'),
  }
}

/** With the API server's defaults. Kubernetes replaces Pods exactly if their template changes. */
async function templatesOfFrrK8s(): Promise<unknown[]> {
  const found = await kubectl('get', 'daemonsets,deployments', '-l', 'app=frr-k8s', '-o', 'json')
  return JSON.parse(found).items.map(({ spec }: { spec: { template: unknown } }) => spec.template)
}

/** As the controller does: the certificate, and its authority at the webhooks. */
async function addCertificate(secret: string): Promise<void> {
  await kubectl('patch', secret, '-p', '{"data":{"ca.crt":"QQ=="}}')
  const webhook = { name: 'ipaddresspoolvalidationwebhook.metallb.io', clientConfig: { caBundle: 'QQ==' } }
  await kubectl('patch', WEBHOOKS, '-p', JSON.stringify({ webhooks: [webhook] }))
}

/** What later versions of upstream's chart have dropped too. */
const ONLY_IN_0_13 = ['CustomResourceDefinition addresspools.metallb.io', 'Secret webhook-server-cert']

type HelmCommand = (...args: string[]) => Promise<string>

/** `succeeds` returns Helm's output, and `refusal` its error. */
export function helmOf(major: 3 | 4): { succeeds: HelmCommand; refusal: HelmCommand } {
  const helm = (...args: string[]) =>
    run([major === 3 ? HELM_3 : HELM, `--namespace=${NAMESPACE}`, ...args], { timeoutMs: 300_000 })
  const succeeds = async (...args: string[]) => {
    const { code, stdout, stderr } = await helm(...args)
    assert.equal(code, 0, stderr)
    return stdout
  }
  const refusal = async (...args: string[]) => {
    const { code, stderr } = await helm(...args)
    assert.notEqual(code, 0)
    return stderr
  }
  return { succeeds, refusal }
}

export function switchTests(version: string, major: 3 | 4): void {
  const { succeeds, refusal } = helmOf(major)
  const upgrade = ['upgrade', 'metallb', CHART, '--reset-then-reuse-values', FROM_REGISTRY]

  /** Before 0.16 the default is FRR mode: the chart refuses, and names the option that keeps it. */
  async function advice(): Promise<string[]> {
    if (version >= '0.16') return []
    assert.match(await refusal(...upgrade, '--set=frrk8s.enabled=false'), /would change it to native mode/)
    const [, values] = /To keep frr mode, add: --set (\S+)/.exec(await refusal(...upgrade)) ?? assert.fail('no advice')
    return ['--set', values!]
  }

  const title = `Helm ${major} switches from upstream ${version} and back, and keeps objects and mode`
  test(title, needsUpstream(), async () => {
    // No controller runs that could answer the webhooks.
    const lenient = (text: string) => text.replaceAll('failurePolicy: Fail', 'failurePolicy: Ignore')
    await succeeds('install', 'metallb', writeUpstreamChart(join(dir, `upstream-${version}`), version, lenient))
    // The CRDs of earlier releases lack fields of these objects.
    const isNewest = version === NEWEST_UPSTREAM
    const own = isNewest ? [POOL, ADVERTISEMENT, FRR_CONFIGURATION] : [POOL]
    await configure(own.map(object => JSON.stringify(object)).join('\n---\n'))
    const specs = () => kubectl('get', own.map(({ kind }) => kind).join(), '-A', '-o', 'jsonpath={.items[*].spec}')
    const written = await specs()
    const secret = version < '0.14' ? 'secret/webhook-server-cert' : 'secret/metallb-webhook-cert'
    await addCertificate(secret)
    const [stored, upstream, frrK8s] = [await objects(), await running(), await templatesOfFrrK8s()]
    assert.equal(frrK8s.length, version >= '0.16' ? 2 : 0)
    for (const name of ONLY_IN_0_13) stored.delete(name)
    const keepsObjects = async () => {
      const now = await objects()
      for (const [name, object] of stored) assert.deepEqual(now.get(name), object, name)
      assert.equal(await specs(), written)
      // Earlier releases have an older frr-k8s, which is upgraded.
      if (isNewest) assert.deepEqual(await templatesOfFrrK8s(), frrK8s)
      return without(now, stored).filter(name => !ONLY_IN_0_13.includes(name))
    }

    assert.match(await refusal('upgrade', 'metallb', CHART, '--reuse-values'), /Use --reset-then-reuse-values/)
    const notes = await succeeds(...upgrade, ...(await advice()))
    assert.equal(/from HTTP on port 7472 to HTTPS on port 9120/.test(notes), version < '0.16', notes)
    await keepsObjects()
    assert.deepEqual(await running(), {
      image: `${REGISTRY}/speaker:${VERSION}`,
      mode: upstream.mode,
      controllers: '2',
    })
    if (version >= '0.14') assert.equal(await read(secret, '.data.ca\\.crt'), 'QQ==')
    assert.equal(await read(WEBHOOKS, '..caBundle'), 'QQ==')

    await succeeds('rollback', 'metallb', '1')
    // Helm keeps the CRDs that upstream lacks, as it does in a removal.
    assert.deepEqual(
      (await keepsObjects()).filter(name => !/^CustomResourceDefinition \w+\.metallb\.io$/.test(name)),
      [],
    )
    assert.deepEqual(await running(), upstream)
  })
}
