/** `metallbctl status` names each part that is taken from an installation of the chart, on two nodes. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { before, test } from 'node:test'
import type { Output } from '../../../src/lab/index.ts'
import { CHART, helm } from '../../framework/deploy/helm.ts'
import { eventually } from '../../framework/eventually.ts'
import {
  apply,
  configure,
  emptyCluster,
  kubeconfigFlag,
  kubectl,
  metallbctl,
  mustRunMetallbctl,
  NAMESPACE,
  rolledOut,
} from '../../framework/kubernetes/cluster.ts'
import { LAYER_2 } from '../../framework/workloads/index.ts'

const AGENT = 'daemonset/metallb-return-path'
const WEBHOOKS = 'validatingwebhookconfiguration/metallb-webhook-configuration'

/** Waits for a status that matches. */
async function statusWith(pattern: RegExp, ...flags: string[]): Promise<Output> {
  let output: Output | undefined
  await eventually(async () => {
    output = await metallbctl('status', '--output=wide', ...flags)
    assert.match(output.stdout, pattern)
  })
  return output!
}

/** Deletes the object for the time of `during`. */
async function without(object: string, during: () => Promise<unknown>): Promise<void> {
  const { metadata, status: _, ...rest } = JSON.parse(await kubectl('get', object, '--output=json'))
  const { name, namespace, labels, annotations } = metadata
  await kubectl('delete', object, '--cascade=foreground')
  try {
    await during()
  } finally {
    await apply(JSON.stringify({ ...rest, metadata: { name, namespace, labels, annotations } }))
  }
}

function selectNodes(workload: string, hostname: string | null): Promise<string> {
  const patch = { spec: { template: { spec: { nodeSelector: { 'kubernetes.io/hostname': hostname } } } } }
  return kubectl('patch', workload, `--patch=${JSON.stringify(patch)}`)
}

before(async () => {
  await emptyCluster()
  await kubectl('apply', '-f', 'deploy/manifests/namespace.yaml')
  const values = { highAvailability: true, frrk8s: { enabled: false }, controller: { replicas: 2 } }
  const { code, stderr } = await helm(['install', 'metallb', CHART, '-n', NAMESPACE, '--values=-'], values)
  assert.equal(code, 0, stderr)
  await rolledOut()
  await configure(LAYER_2)
})

test('a complete installation has no problem, and all its parts are checked', async () => {
  assert.doesNotMatch(await mustRunMetallbctl('status', '--wait'), /missing|installation is complete/)
})

for (const [object, sentence] of Object.entries({
  'role/metallb-controller': /The Role metallb-controller is missing/,
  'role/metallb-pod-lister': /The Role metallb-pod-lister is missing/,
  'clusterrole/metallb:fast-endpoint-removal': /The ClusterRole metallb:fast-endpoint-removal is missing/,
  'clusterrolebinding/metallb:speaker': /The ClusterRoleBinding for speaker is missing/,
  'rolebinding/metallb-return-path': /The RoleBinding for return-path is missing/,
  [WEBHOOKS]: /The ValidatingWebhookConfiguration metallb-webhook-configuration is missing/,
}))
  test(`without ${object}`, () => without(object, async () => assert.equal((await statusWith(sentence)).code, 1)))

test('with the role of the manual, a missing part is not known, and no failure', async () => {
  const manual = readFileSync('docs/reference/metallbctl.md', 'utf8')
  await apply(/## Permissions.*?```yaml\n(.*?)```/s.exec(manual)![1]!)
  await kubectl('create', 'clusterrolebinding', 'status-reader', '--clusterrole=metallb-status', '--user=reader')
  const reader = await kubeconfigFlag(admin => ({ ...admin, as: 'reader' }))
  await mustRunMetallbctl('status', '--wait')
  await without(WEBHOOKS, async () => {
    const { code, stdout } = await statusWith(/the webhook configuration, .*the Roles could not be checked/, reader)
    assert.equal(code, 0, stdout)
  })
})

test('a node agent that runs on no node, and one without its DaemonSet', async () => {
  await selectNodes(AGENT, 'nowhere')
  const { stdout } = await statusWith(
    /The node agent runs on no node: the nodeSelector of DaemonSet .* wants .*nowhere/,
  )
  assert.match(stdout, /impaired: keepConnections, avoidDeadNodes \(no node agent runs\)/)
  await selectNodes(AGENT, null)
  await without(AGENT, () => statusWith(/The node agent runs on no node: its DaemonSet is missing/))
})

test('two controllers on one node have a note', async () => {
  await selectNodes('deployment/metallb-controller', 'node1')
  await rolledOut()
  const { stdout } = await statusWith(/Controller +2\/2 ready, on the same node \(node1\)/)
  assert.match(stdout, /All ready controllers run on node1/)
})

test('after helm uninstall no controller runs, and nothing says that one does', async () => {
  const { code, stderr } = await helm(['uninstall', 'metallb', '-n', NAMESPACE, '--wait'])
  assert.equal(code, 0, stderr)
  // As a controller leaves its Lease if its permissions go first.
  const renewTime = new Date(Date.now() - 20_000).toISOString().replace('Z', '000Z')
  const spec = { holderIdentity: 'metallb-controller-gone', leaseDurationSeconds: 15, renewTime }
  await eventually(async () => assert.equal(await kubectl('get', 'pods', '--output=name'), ''))
  await kubectl('patch', 'lease/metallb-controller', '--type=merge', `--patch=${JSON.stringify({ spec })}`)
  const { stdout } = await metallbctl('status')
  assert.match(stdout, /No controller runs/)
  assert.doesNotMatch(stdout, /the controller (runs|works)|is missing/i)
})
