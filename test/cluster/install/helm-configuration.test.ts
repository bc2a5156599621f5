/** Pools and peers from the chart's values, with Helm 3, with Helm 4, and with `helm template` and kubectl. */
import assert from 'node:assert/strict'
import { before, describe, test } from 'node:test'
import { ipAddressPools, jobs } from '../../../src/api/index.ts'
import { KINDS } from '../../../src/control/configure/change.ts'
import { rethrowWithJobLog } from '../../../src/install/carry-out/job-log.ts'
import { type Output, run } from '../../../src/lab/index.ts'
import { CHART, HELM, merged, render, template, type Values } from '../../framework/deploy/helm.ts'
import {
  addressesOf,
  apply,
  emptyCluster,
  kube,
  kubectl,
  NAMESPACE as namespace,
  plan,
  reach,
} from '../../framework/kubernetes/cluster.ts'
import { HELM_3 } from '../../framework/programs.ts'
import { until } from '../../framework/until.ts'
import { poolYaml, serviceYaml, webServers } from '../../framework/workloads/index.ts'
import { withJobLog } from '../shared/job-log.ts'

const RANGE = '192.168.10.200-192.168.10.209'
const WIDER = '192.168.10.200-192.168.10.219'
const BASE = { frrk8s: { enabled: false }, controller: { replicas: 1 } }
const PEER = {
  myASN: 4200000000,
  peerASN: 64513,
  peerAddress: plan.client.address,
  bfdProfile: 'fast',
  enableGracefulRestart: false,
}
const ALL_KINDS = {
  addresses: [RANGE],
  configuration: {
    bgpPeers: { router: { spec: PEER } },
    bfdProfiles: { fast: { spec: { receiveInterval: 150 } } },
    communities: { names: { spec: { communities: [{ name: 'local', value: '65535:65282' }] } } },
    bgpAdvertisements: { all: { spec: { communities: ['local'] } } },
  },
}
const ALL_NAMES = [
  'BFDProfile fast',
  'BGPAdvertisement all',
  'BGPPeer router',
  'Community names',
  'IPAddressPool default',
  'L2Advertisement default',
]
const FOREIGN = 'IPAddressPool foreign'

interface Installer {
  /** Installs or upgrades. */
  deploy(values: Values): Promise<Output>
  /** Returns to the first values. */
  rollBack(): Promise<Output>
}

function helmOf(program: string) {
  const helm = (args: string[], values: Values = {}) =>
    withJobLog(() =>
      run([program, `--namespace=${namespace}`, ...args], { input: JSON.stringify(values), timeoutMs: 400_000 }),
    )
  return {
    deploy: (values: Values) => helm(['upgrade', '--install', 'metallb', CHART, '--values=-'], merged(BASE, values)),
    rollBack: () => helm(['rollback', 'metallb', '1']),
    uninstall: () => helm(['uninstall', 'metallb']),
  }
}

/** The output is that of the Job. */
async function applyTemplate(values: Values): Promise<Output> {
  const applied = await apply((await template(merged(BASE, values))).stdout)
  const name = /job\.batch\/(\S+) created/.exec(applied)?.[1]
  assert.ok(name, applied)
  const { failed = 0 } = await until(async () => {
    const { status = {} } = await kube.get(jobs, { namespace, name })
    return Boolean(status.succeeded || status.failed) && status
  }, 'the Job to end')
  return { code: failed, stdout: '', stderr: await kubectl('logs', `job/${name}`) }
}

async function succeeds(command: Promise<Output>): Promise<void> {
  const { code, stderr } = await command
  assert.equal(code, 0, stderr)
}

/** The UID and generation of each object, by kind and name. */
async function versions(): Promise<Record<string, string>> {
  const objects = (await Promise.all(KINDS.map(type => kube.list(type, { namespace })))).flat()
  return Object.fromEntries(
    objects.map(({ kind, metadata: { name, uid, generation } }) => [`${kind} ${name}`, `${uid} ${generation}`]),
  )
}

const names = async () => Object.keys(await versions()).sort()
const defaultPool = () => kube.get(ipAddressPools, { namespace, name: 'default' })

async function isRefused({ deploy }: Installer, values: Values, message: RegExp): Promise<string> {
  const running = await versions()
  const { code, stdout, stderr } = await deploy(values)
  assert.notEqual(code, 0)
  assert.match(stdout + stderr, message)
  assert.deepEqual(await versions(), running)
  return stdout + stderr
}

async function needsConsent(installer: Installer, values: Values): Promise<void> {
  const refusal = await isRefused(installer, values, /Service default\/web would lose its address/)
  await succeeds(installer.deploy({ ...values, acceptLoss: /acceptLoss=([\w-]+)/.exec(refusal)![1] }))
}

/** The installer's plan refuses all that it can foresee, so this calls only the part that follows a failure of Helm. */
async function installerShowsReason(program: string): Promise<void> {
  const args = ['upgrade', 'metallb', CHART, `--namespace=${namespace}`, '--values=-']
  const values = merged(BASE, { addresses: ['192.168.10.230/32'] })
  const { stderr } = await run([program, ...args], { input: JSON.stringify(values), timeoutMs: 400_000 })
  const cluster = { kubectl: (args: readonly string[]) => kubectl(...args) }
  await assert.rejects(rethrowWithJobLog(cluster, new Error(stderr)), /default\/web would lose its address/)
}

function commonTests(installer: Installer): void {
  before(async () => {
    await emptyCluster()
    await kubectl('create', 'namespace', namespace)
    await kubectl('label', 'namespace', namespace, 'pod-security.kubernetes.io/enforce=privileged')
    await apply(webServers('web') + serviceYaml('web', 'web'))
  })

  test('one command on an empty cluster gives a Service an address that answers', async () => {
    await succeeds(installer.deploy(ALL_KINDS))
    assert.deepEqual(await names(), ALL_NAMES)
    await reach((await addressesOf('web'))[0]!)
  })

  test('a wrong value fails with its reason, and changes nothing', async () => {
    await isRefused(
      installer,
      { addresses: ['192.168.10.209-192.168.10.200'] },
      /default spec\.addresses\[0\]: .* is after the end IP/,
    )
  })

  test("upgrade and rollback change the pool in place, follow the entries, and leave others' objects", async () => {
    await apply(poolYaml('foreign', '203.0.113.0/24', 'autoAssign: false'))
    const foreign = (await versions())[FOREIGN]
    const { uid } = (await defaultPool()).metadata
    await succeeds(installer.deploy({ addresses: [WIDER] }))
    assert.partialDeepStrictEqual(await defaultPool(), { metadata: { uid }, spec: { addresses: [WIDER] } })
    assert.deepEqual(await names(), ['IPAddressPool default', FOREIGN, 'L2Advertisement default'])
    await succeeds(installer.rollBack())
    assert.partialDeepStrictEqual(await defaultPool(), { metadata: { uid }, spec: { addresses: [RANGE] } })
    assert.deepEqual(await names(), [...ALL_NAMES, FOREIGN].sort())
    assert.equal((await versions())[FOREIGN], foreign)
  })
}

describe('configuration in values, with Helm 4', () => {
  const helm = helmOf(HELM)
  commonTests(helm)

  test("the installer shows the Job's reason", () => installerShowsReason(HELM))

  test("the API server admits the Job beside the controller's AppArmor profile", async () => {
    const podAnnotations = { 'container.apparmor.security.beta.kubernetes.io/controller': 'runtime/default' }
    const objects = await render(merged(BASE, { addresses: [RANGE], controller: { podAnnotations } }))
    const input = JSON.stringify(objects.find(({ kind }) => kind === 'Job'))
    await succeeds(run(['kubectl', 'create', '--dry-run=server', '--filename=-'], { input }))
  })

  test('a change of an immutable field stops the other changes too', async () => {
    const configuration = { bgpPeers: { router: { spec: { enableGracefulRestart: true } } } }
    await isRefused(helm, merged(ALL_KINDS, { addresses: [WIDER], configuration }), /enableGracefulRestart/i)
  })

  test('a Service keeps its address when its pool is renamed', async () => {
    const held = await addressesOf('web')
    const lan = { spec: { addresses: ['192.168.10.190-192.168.10.209'] } }
    await succeeds(helm.deploy({ configuration: { ipAddressPools: { lan }, l2Advertisements: { lan: {} } } }))
    const pool = '--for=jsonpath={.metadata.annotations.metallb\\.io/ip-allocated-from-pool}=lan'
    await kubectl('wait', '--namespace=default', pool, '--timeout=2m', 'service/web')
    assert.deepEqual(await addressesOf('web'), held)
  })

  test('the last entries go too, with consent', async () => {
    await needsConsent(helm, {})
    assert.deepEqual(await names(), [FOREIGN])
  })

  test('a Secret that the controller has created again goes with its Deployment', async () => {
    const secret = () => kubectl('get', 'secret/metallb-webhook-cert', '--ignore-not-found', '--output=name')
    await kubectl('delete', '--wait=false', 'secret/metallb-webhook-cert')
    await until(async () => (await secret()) !== '', 'the controller to create it')
    await kubectl('delete', 'deployment/metallb-controller')
    await until(async () => (await secret()) === '', 'Kubernetes to delete it')
    await succeeds(helm.uninstall())
    await succeeds(helm.deploy({}))
  })
})

describe('configuration in values, with Helm 3', () => {
  const helm = helmOf(HELM_3)
  commonTests(helm)

  test("the installer shows the Job's reason", () => installerShowsReason(HELM_3))

  test('the pool outlives the release, and goes with its entry in the next one', async () => {
    await succeeds(helm.deploy({ addresses: [RANGE] }))
    const kept = await versions()
    await succeeds(helm.uninstall())
    await succeeds(helm.deploy({ addresses: [RANGE] }))
    assert.deepEqual(await versions(), kept)
    await needsConsent(helm, {})
    assert.deepEqual(await names(), [FOREIGN])
  })
})

describe('configuration in values, with helm template', () => {
  const installer = { deploy: applyTemplate, rollBack: () => applyTemplate(ALL_KINDS) }
  commonTests(installer)

  test('another range needs consent', () => needsConsent(installer, { addresses: ['192.168.10.230/32'] }))
})
