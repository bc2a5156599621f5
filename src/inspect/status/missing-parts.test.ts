/** Which missing parts the status names. test/contract/deploy/status-roles.test.ts tries the real Roles. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sha256 } from '../../adapters/system/hash.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { FakeLiveCluster, WEBHOOKS } from '../../testing/inspect/fake-live-cluster.ts'
import { advertisement, node, object, pod, pool, withMetadata } from '../../testing/kubernetes/cluster-objects.ts'
import { listCluster } from '../source/index.ts'
import { observe, statusOf } from './index.ts'

const namespace = 'metallb-system'
const daemon = (component: string, name: string, nodeName: string, args: string[] = [], more: object = {}) =>
  pod(component, name, undefined, { nodeName, containers: [{ name: component, args }], ...more })
const controller = (name: string, nodeName: string, ...args: string[]) => daemon('controller', name, nodeName, args)
const speakers = (...args: string[]) => ['n1', 'n2'].map(name => daemon('speaker', `speaker-${name}`, name, args))
const agentOn = (name: string) => daemon('return-path', `agent-${name}`, name)
const agents = (nodeSelector?: object) => {
  const template = { spec: { nodeSelector, containers: [{ name: 'return-path' }] } }
  return object('apps/v1', 'DaemonSet', { name: 'agent', namespace }, { spec: { template } })
}
const KEEP = '--keep-connections-port=7948'
const EDGE = { role: 'edge' }
const WITH_ACCOUNT = daemon('controller', 'c1', 'n1', [], { serviceAccountName: 'controller' })

type Change = (live: FakeLiveCluster) => void

async function statusAfter(...changes: Change[]) {
  const cluster = [withMetadata(node('n1'), { labels: EDGE }), node('n2'), pool('lan', ['192.0.2.0/24']), advertisement]
  const live = new FakeLiveCluster([...cluster, controller('c1', 'n1'), ...speakers()])
  for (const change of changes) change(live)
  return statusOf(await observe(live, listCluster(live.kube, live, [], 'status')), { hash: sha256 })
}

const put =
  (...objects: KubeObject[]): Change =>
  live =>
    live.put(...objects)
const refuse =
  (...plurals: string[]): Change =>
  live =>
    live.refuse('FORBIDDEN', ...plurals)
const withoutWebhooks: Change = live => live.remove(WEBHOOKS)
const denySecretsAndLeases: Change = live => {
  live.kube.allows = ({ resourceAttributes: { resource } }) => resource !== 'secrets' && resource !== 'leases'
}

const clientConfig = { service: { namespace, path: '/validate-metallb-io-v1beta1-ipaddresspool' } }
const RENAMED_WEBHOOKS = { ...withMetadata(WEBHOOKS, { name: 'generated-x7' }), webhooks: [{ clientConfig }] }
const NOTHING = /^$/

const CASES: [name: string, changes: Change[], said: RegExp][] = [
  ['a complete installation', [], NOTHING],
  ['no webhook configuration', [withoutWebhooks], /^fail the ValidatingWebhookConfiguration \S+ is missing/],
  ['webhooks that are disabled', [withoutWebhooks, put(controller('c1', 'n1', '--webhook-mode=disabled'))], NOTHING],
  ['webhooks under another name', [withoutWebhooks, put(RENAMED_WEBHOOKS)], NOTHING],
  [
    'webhooks that the user may not read',
    [withoutWebhooks, refuse('validatingwebhookconfigurations')],
    /^note not known: .* as the webhook configuration could not be checked$/,
  ],
  ['no ServiceAccount', [put(WITH_ACCOUNT)], /^fail the ServiceAccount controller is missing/],
  [
    'ServiceAccounts that the user may not list',
    [put(WITH_ACCOUNT), refuse('serviceaccounts')],
    /^note .*Accounts could/,
  ],
  [
    'a denial, and bindings that the user may not list',
    [denySecretsAndLeases, refuse('rolebindings')],
    /^fail the Role for controller or its binding is missing or incomplete, so .* may not create secrets$/,
  ],
  [
    'a user who may not ask for permissions',
    [denySecretsAndLeases, refuse('subjectaccessreviews')],
    /^note .*Roles could/,
  ],
  [
    'an agent whose selector fits no node',
    [put(agents({ role: 'none' }))],
    /^fail the node agent runs on no node: the nodeSelector of DaemonSet agent wants role=none/,
  ],
  ['speakers without their agent', [put(...speakers(KEEP))], /^fail the node agent runs on no node: its DaemonSet is/],
  [
    'speakers without their agent, and DaemonSets that the user may not list',
    [put(...speakers(KEEP)), refuse('daemonsets')],
    /^fail the node agent runs on no node\nnote .*DaemonSet could/,
  ],
  ['an agent that lacks a Pod', [put(agents(), agentOn('n1'))], /^fail the node agent does not run on n2$/],
  ['an agent that is meant for some nodes', [put(agents(EDGE), agentOn('n1'))], NOTHING],
  [
    'an agent for some nodes, on which all speakers count',
    [put(agents(EDGE), agentOn('n1'), ...speakers(KEEP))],
    /^fail the node agent does not run on n2: the nodeSelector/,
  ],
  ['two controllers on one node', [put(controller('c2', 'n1'))], /^note all ready controllers run on n1/],
  ['two controllers on two nodes', [put(controller('c2', 'n2'))], NOTHING],
]
for (const [name, changes, said] of CASES)
  test(`the status with ${name}`, async () => {
    const { problems, summary } = await statusAfter(...changes)
    const notes = summary.notes.filter(({ code }) => code === 'partsUnknown' || code === 'controllersOnOneNode')
    const lines = [...problems.map(one => `${one.status} ${one.summary}`), ...notes.map(one => `note ${one.summary}`)]
    assert.match(lines.join('\n'), said)
  })

test("the controllers' line names the node that they share", async () => {
  const { summary } = await statusAfter(put(controller('c2', 'n1')))
  assert.equal(summary.parts[0]!.text, '2/2 ready, on the same node (n1)')
})

test('a protection that the speakers have and no agent carries out is impaired, and not off', async () => {
  const { summary } = await statusAfter(put(...speakers(KEEP)))
  assert.deepEqual(summary.protections[0], { name: 'keepConnections', state: 'impaired', cause: 'no node agent runs' })
})
