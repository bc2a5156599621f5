/** What each way of the table does. All but the last leave upstream's programs running. */
import assert from 'node:assert/strict'
import type { TestContext } from 'node:test'
import { addressesOf, apply, kubectl, metallbctl, plan, reach, shell } from '../../../framework/kubernetes/cluster.ts'
import { until } from '../../../framework/until.ts'
import { layer2Yaml, peerYaml, resourceYaml, serviceYaml } from '../../../framework/workloads/index.ts'
import { mustDeploy } from '../deploy-command.ts'
import { FLUX, followAdvice, K0S } from './managed.ts'
import { hasGoodStatus } from './pods.ts'
import { refusalOf, runAgain, switchAndUndo } from './switch.ts'
import type { Way } from './table.ts'
import { MAY_LOSE, underTraffic } from './traffic.ts'
import type { Upstream } from './upstream.ts'

export const WAYS: Readonly<Record<Way, (t: TestContext, upstream: Upstream) => Promise<void>>> = {
  Flux: (t, upstream) => followAdvice(t, upstream, FLUX),
  k0s: (t, upstream) => followAdvice(t, upstream, K0S),
  '--switch': switchAndRunAgain,
  '--switch beside a dead peer': switchBesideDeadPeer,
  '--switch with an old webhook': switchWithOldWebhook,
  '--switch with consent to a loss': switchWithLoss,
  'refusal of an existing pool': refuseExistingPool,
  'refusal of an invalid peer': refuseInvalidPeer,
  'refusal of an AddressPool': refuseAddressPool,
  'helm uninstall, then another range': uninstallAndDeploy,
}

/** It is in no pool of `serve`. */
const SPARE_ADDRESS = '192.168.10.180'
const WEBHOOKS = 'validatingwebhookconfiguration/metallb-webhook-configuration'

async function switchAndRunAgain(t: TestContext, upstream: Upstream): Promise<void> {
  const meanwhile = async () => {
    await hasGoodStatus(upstream)
    await runAgain(t, upstream)
  }
  await switchAndUndo(t, upstream, { meanwhile })
  assert.match(await refusalOf(), /already installed.*--switch/)
}

async function switchBesideDeadPeer(t: TestContext, upstream: Upstream): Promise<void> {
  await upstream.configure(peerYaml('dead', plan.client.address))
  const meanwhile = async (output: string) =>
    assert.match(output, new RegExp(`were there before this run:.*${plan.client.address}`, 's'))
  await switchAndUndo(t, upstream, { meanwhile })
}

/** MicroK8s's add-on has the webhooks under this name, so no manifest of ours replaces them. */
async function switchWithOldWebhook(t: TestContext, upstream: Upstream): Promise<void> {
  const name = 'validating-webhook-configuration'
  const remove = () => kubectl('delete', '--ignore-not-found', `validatingwebhookconfiguration/${name}`)
  const leftOver = JSON.stringify({ ...JSON.parse(await kubectl('get', WEBHOOKS, '-o', 'json')), metadata: { name } })
  t.after(remove)
  await apply(leftOver)
  const meanwhile = async () => {
    assert.equal(await remove(), '', 'the switch has removed it')
    await apply(leftOver)
    assert.match((await metallbctl('status')).stdout, new RegExp(name))
    await remove()
    await hasGoodStatus(upstream)
  }
  await switchAndUndo(t, upstream, { meanwhile })
}

/** Upstream admits every Service to a pool whose namespaceSelectors match no namespace, and we admit none. */
async function switchWithLoss(t: TestContext, upstream: Upstream): Promise<void> {
  const selectors = 'serviceAllocation: { namespaceSelectors: [{ matchLabels: { team: absent } }] }'
  await upstream.configure(layer2Yaml('team', `${SPARE_ADDRESS}/32`, `autoAssign: false, ${selectors}`))
  await serveSpare()
  await kubectl('label', '--namespace=default', 'service/spare', `${MAY_LOSE}=true`)
  const args = consentIn(await refusalOf('--switch'), 'spare')
  const assigned = () => kubectl('get', '--namespace=default', 'service/spare', '--output=jsonpath={..ingress}')
  const meanwhile = () => until(async () => (await assigned()) === '', 'the loss that the command has named')
  await switchAndUndo(t, upstream, { args, meanwhile })
}

async function refuseExistingPool(_: TestContext, upstream: Upstream): Promise<void> {
  await upstream.configure(layer2Yaml('default', `${SPARE_ADDRESS}/32`, 'autoAssign: false'))
  const existing = await refusalOf('--switch', '--addresses', '192.168.10.199')
  assert.match(existing, new RegExp(`IPAddressPool ${upstream.namespace}/default.*exists already`, 's'))
}

async function refuseInvalidPeer(t: TestContext, upstream: Upstream): Promise<void> {
  t.after(() => upstream.kubectl('delete', 'bgppeer/invalid'))
  await withoutWebhooks(upstream, () =>
    upstream.configure(peerYaml('invalid', plan.client.address, 'bfdProfile: absent')),
  )
  assert.match(await refusalOf('--switch'), /must be valid.*absent/s)
}

/** The Service keeps its address through the steps that the refusal names, and through the next way's switch. */
async function refuseAddressPool(t: TestContext, upstream: Upstream): Promise<void> {
  const range = `${SPARE_ADDRESS}/32`
  const spec = `protocol: layer2, addresses: [${range}], autoAssign: false`
  await upstream.configure(resourceYaml('AddressPool', 'legacy', spec))
  await serveSpare()
  const refusal = await refusalOf('--switch')
  t.diagnostic(refusal)
  consentIn(refusal, 'spare')
  assert.match(refusal, /AddressPool \S*legacy/)

  const replace = async () => {
    await upstream.configure(layer2Yaml('legacy', range, 'autoAssign: false'))
    await upstream.kubectl('delete', 'addresspool/legacy')
  }
  await underTraffic(t, 'to an IPAddressPool', () => withoutWebhooks(upstream, replace))
}

/** The pools go with their CRDs, and the Services keep their addresses in the status. */
async function uninstallAndDeploy(t: TestContext, { release, namespace }: Upstream): Promise<void> {
  await shell(`helm uninstall ${release} --namespace ${namespace} --wait`)
  await shell('kubectl delete --ignore-not-found crd $(kubectl api-resources --api-group=metallb.io -o name)')
  const range = ['--addresses', SPARE_ADDRESS]
  const output = await mustDeploy(t, ...range, ...consentIn(await refusalOf(...range), 'one'))
  assert.match(output, /default\/one would lose .* acceptLoss permits that/)
  await serveSpare()
}

async function serveSpare(): Promise<void> {
  await apply(serviceYaml('spare', 'web', `loadBalancerIP: ${SPARE_ADDRESS}`))
  assert.deepEqual(await addressesOf('spare'), [SPARE_ADDRESS])
  await reach(SPARE_ADDRESS)
}

/** The arguments that consent to this Service's loss. */
function consentIn(refusal: string, service: string): string[] {
  assert.match(refusal, new RegExp(`Service default/${service} would lose`))
  const [consent] = /--set acceptLoss=change-\w+/.exec(refusal) ?? []
  assert.ok(consent, refusal)
  return consent.split(' ')
}

async function withoutWebhooks(upstream: Upstream, change: () => Promise<void>): Promise<void> {
  await kubectl('delete', WEBHOOKS)
  await change()
  await kubectl('apply', '-f', upstream.filesOf())
  const certificates = () => kubectl('get', WEBHOOKS, '--output=jsonpath={..caBundle}')
  await until(async () => (await certificates()) !== '', 'the controller to give the webhooks its certificate')
}
