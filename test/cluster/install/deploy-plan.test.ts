/** The plan of `npm run deploy` is a difference, and its checks are right for real Helm, kubectl and scheduler. */
import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { before, type TestContext, test } from 'node:test'
import { IMPORT_SELECTOR } from '../../../src/install/temporary-pods.ts'
import { SERVICE_RANGE } from '../../../src/lab/index.ts'
import { apply, dir, kubectl, NAMESPACE, shell } from '../../framework/kubernetes/cluster.ts'
import { until } from '../../framework/until.ts'
import { deploy, mustDeploy, prepareNodes, withKuberc } from './deploy-command.ts'
import { refusalOf } from './deploy-switch/switch.ts'

const ADDRESSES = ['--addresses', SERVICE_RANGE]

/** The real Pods pass these, and the LimitRange is of another namespace. */
const POLICIES = `
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: { name: tidy-pods }
spec:
  matchConstraints:
    resourceRules: [{ apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods] }]
  validations:
    - expression: object.spec.serviceAccountName != 'default'
    - expression: has(object.metadata.ownerReferences)
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: { name: tidy-pods }
spec: { policyName: tidy-pods, validationActions: [Deny] }
---
apiVersion: v1
kind: LimitRange
metadata: { name: small, namespace: default }
spec: { limits: [{ type: Container, default: { memory: 32Mi } }] }`

const revisions = () => kubectl('get', 'secrets', '--selector=owner=helm', '--output=name')
const uidsOf = (...args: string[]) => kubectl('get', 'pods', ...args, '--output=jsonpath={.items[*].metadata.uid}')
const linesOf = (output: string) => output.split('\n').filter(line => line !== '')

/** They hold their places on the node, and cost nothing, because they wait for a ConfigMap. */
async function startFillers(t: TestContext, count: number, ports: readonly object[] = []): Promise<void> {
  const containers = [{ name: 'none', image: 'none', ports, volumeMounts: [{ name: 'absent', mountPath: '/absent' }] }]
  const volumes = [{ name: 'absent', configMap: { name: 'absent' } }]
  const items = Array.from({ length: count }, (_, index) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: `filler-${index}`, namespace: 'default' },
    spec: {
      nodeName: 'node1',
      automountServiceAccountToken: false,
      containers,
      volumes,
    },
  }))
  t.after(() => kubectl('delete', '--raw=/api/v1/namespaces/default/pods?gracePeriodSeconds=0'))
  await apply(JSON.stringify({ apiVersion: 'v1', kind: 'List', items }))
}

before(prepareNodes)

test('with the recommended kuberc, no Pod of the import stays', async t => {
  const output = await withKuberc(() => mustDeploy(t, '--images-only'))
  assert.doesNotMatch(output, /warning/)
  assert.equal(await kubectl('get', 'pods', IMPORT_SELECTOR, '--output=name'), '')
  // From then on, no run needs such a Pod.
  const listed = () => kubectl('get', 'node/node1', '--output=jsonpath={.status.images}')
  await until(async () => /invalid\/controller/.test(await listed()), 'the kubelet to list the images')
})

test('a login that only kubectl has stops it before the first change', async t => {
  await kubectl('create', 'serviceaccount', 'oidc')
  await kubectl(
    'create',
    'clusterrolebinding',
    'oidc',
    '--clusterrole=cluster-admin',
    `--serviceaccount=${NAMESPACE}:oidc`,
  )
  t.after(() => kubectl('delete', 'serviceaccount/oidc', 'clusterrolebinding/oidc'))
  const token = (await kubectl('create', 'token', 'oidc')).trim()
  const config = JSON.parse(await kubectl('config', 'view', '--minify', '--flatten', '--output=json'))
  const provider = { 'id-token': token, 'client-id': 'kubectl', 'idp-issuer-url': 'https://issuer.invalid' }
  config.users[0].user = { 'auth-provider': { name: 'oidc', config: provider } }
  writeFileSync(join(dir, 'oidc.json'), JSON.stringify(config))
  const refusal = await refusalOf(...ADDRESSES, '--kubeconfig', join(dir, 'oidc.json'))
  assert.match(refusal, /^error: \[status\] .*auth-provider.*--skip-check status/ms)
})

test("a Pod with one of the speaker's ports stops it", async t => {
  await startFillers(t, 1, [{ containerPort: 7946, hostPort: 7946 }])
  assert.match(await refusalOf(...ADDRESSES), /^error: \[host-ports\] .* 7946\/TCP, which Pod default\/filler-0 has/m)
})

test('a node at its limit of Pods stops it, and the chart evicts nobody if that check is skipped', async t => {
  const limit = Number(await kubectl('get', 'node/node1', '--output=jsonpath={.status.allocatable.pods}'))
  await startFillers(t, limit - (await uidsOf('--all-namespaces')).split(' ').filter(Boolean).length)
  const fillers = await uidsOf('--namespace=default')
  assert.match(await refusalOf(...ADDRESSES), /^error: \[room\] DaemonSet metallb-speaker .*node1 has no place/m)

  const { stdout, stderr } = await deploy('--yes', '--skip-check=room')
  t.after(() => shell(`helm uninstall metallb --namespace ${NAMESPACE} --wait`))
  assert.match(stdout, /^warning: \[room\] /m)
  assert.match(stderr, /finds no node: .*Too many pods/)
  assert.equal(await uidsOf('--namespace=default'), fillers)
})

test('policies that admit the real Pods stop no installation, which prints about 25 lines', async t => {
  await kubectl('delete', 'namespace', NAMESPACE)
  await apply(POLICIES)
  const isRefused = () =>
    kubectl('run', 'probe', '--image=none', '--namespace=default', '--dry-run=server').then(
      () => false,
      () => true,
    )
  await until(isRefused, 'the policy to take effect')
  assert.doesNotMatch(await mustDeploy(t, ...ADDRESSES, '--dry-run'), /^(error|warning).*Pod/m)
  const lines = linesOf(await mustDeploy(t, ...ADDRESSES))
  // Each trial Pod gets a warning here, because its account does not exist yet.
  const usual = lines.filter(line => !line.includes('A trial Pod was refused'))
  assert.ok(usual.length <= 27, `${usual.length} lines`)
})

test('the same command again has nothing to do, and makes no revision', async t => {
  const [before, pods] = [await revisions(), await uidsOf()]
  // It does not ask, so it needs no --yes.
  const { code, stdout, stderr } = await deploy(...ADDRESSES)
  t.diagnostic(stdout)
  assert.equal(code, 0, stdout + stderr)
  assert.match(stdout, /^Nothing to do .*\nmetallbctl status finds no failure/m)
  assert.deepEqual([await revisions(), await uidsOf()], [before, pods])
})

test('a misspelt value is named before the question', async () => {
  const { stdout, stderr } = await deploy('--set', 'speaker.loglevel=debug')
  assert.match(stdout, /^warning: The value speaker.loglevel has no effect. Did you mean speaker.logLevel\?/m)
  assert.match(stderr, /add --yes/)
})

test('a changed value takes about 10 lines, and only the Pods that it names restart', async t => {
  const selector = '--selector=app.kubernetes.io/component=controller'
  const others = await uidsOf(selector)
  const values = ['--set', 'speaker.logLevel=debug', '--set', 'speaker.resources.limits.memory=1024Mi']
  const output = await mustDeploy(t, ...values)
  assert.match(
    output,
    /^- speaker.logLevel: info -> debug\n.*\n- restart the Pods of DaemonSet \S+, DaemonSet metallb-speaker\n[^-]/m,
  )
  assert.ok(linesOf(output).length <= 12, output)
  assert.equal(await uidsOf(selector), others)
  assert.match(await mustDeploy(t, ...values), /^Nothing to do/m)
})

test('objects that were edited or deleted by hand are named, and made as wanted again', async t => {
  await kubectl('set', 'image', 'deployment/metallb-controller', 'controller=example.com/controller:edited')
  await kubectl('delete', 'clusterrolebinding', 'metallb:speaker')
  const output = await mustDeploy(t)
  assert.match(
    output,
    /^- restart the Pods of Deployment metallb-controller\n- apply ClusterRoleBinding metallb:speaker$/m,
  )
  assert.match(output, /loses these edits.*\n {2}containers\[controller\].image \(set by kubectl-set\)/)
  assert.match(await mustDeploy(t), /^Nothing to do/m)
})
