/** kube-proxy's health port closes: on all nodes, as in a migration to another data plane, or only on one. */
import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import { NodeResponder } from '../../../src/protocols/node-responder/index.ts'
import { KubeProxy } from '../node/kube-proxy.ts'
import { Trial } from './trial.ts'

/** Each node gets Cilium's interface, and kube-proxy the field by which its answer differs from Cilium's. */
function installCilium(t: TestContext): void {
  const { setInterfaces } = NodeResponder.prototype
  const { connect } = KubeProxy.prototype
  NodeResponder.prototype.setInterfaces = function (links, changes, now) {
    const cilium = { ...links[0]!, index: 99, name: 'cilium_host', noArp: true, addresses: [] }
    setInterfaces.call(this, [...links, cilium], [...changes, { kind: 'link', link: cilium }], now)
  }
  KubeProxy.prototype.connect = function (clock, remote, events) {
    const withField = (bytes: Uint8Array) => Buffer.from(bytes).toString().replace('{', '{"nodeEligible":true,')
    return connect.call(this, clock, remote, { ...events, data: bytes => events.data(Buffer.from(withField(bytes))) })
  }
  t.after(() => {
    NodeResponder.prototype.setInterfaces = setInterfaces
    KubeProxy.prototype.connect = connect
  })
}

for (const cni of ['Flannel', 'Cilium'])
  for (const afterMs of [500, 20_000])
    test(`with ${cni}, a rollout ${afterMs / 1000} s after the removal of kube-proxy moves no client`, async t => {
      if (cni === 'Cilium') installCilium(t)
      const trial = await Trial.start(3)
      const { used, owners } = trial
      const doClientsStay = () => trial.used.join() === used.join()
      trial.fault('kube-proxy-stopped', trial.nodes)
      await trial.world.run(afterMs)
      for (const node of trial.nodes) {
        const endImagePull = trial.fault('speaker-pending', [node])
        trial.machine(node).replaceSpeaker()
        await trial.throughout(5000, doClientsStay)
        endImagePull()
        await trial.throughout(5000, doClientsStay)
      }
      await trial.throughout(60_000, doClientsStay)
      assert.deepEqual(trial.owners, owners)
    })

async function startWithDeadProxy(t: TestContext) {
  installCilium(t)
  const trial = await Trial.start(3)
  const { owners } = trial
  const repair = trial.fault('kube-proxy-stopped', ['node1'])
  const hasNoAddress = () => !trial.owners.join().includes('node1')
  await trial.within(60_000, hasNoAddress)
  return { trial, owners, repair, hasNoAddress }
}

test('with Cilium, a node gets its addresses back only when its kube-proxy runs again', async t => {
  const { trial, owners, repair, hasNoAddress } = await startWithDeadProxy(t)
  await trial.throughout(11 * 60_000, hasNoAddress)
  repair()
  await trial.expectOwners(10_000, owners)
})

test('with Cilium, a dead kube-proxy stays a failure when speakers and the other kube-proxies restart', async t => {
  const { trial, hasNoAddress } = await startWithDeadProxy(t)
  trial.fault('rollout')
  await trial.throughout(60_000, hasNoAddress)
  const repair = trial.fault('kube-proxy-stopped', trial.except('node1'))
  await trial.throughout(20_000, hasNoAddress)
  repair()
  await trial.throughout(20_000, hasNoAddress)
})
