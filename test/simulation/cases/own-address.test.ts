/** A Service with policy Local has the address of node2, and its Pods run on the other nodes. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ipAddressPools } from '../../../src/api/index.ts'
import { named } from '../kubernetes/objects.ts'
import { addressOf } from '../network/plan.ts'
import { plainSetup, servicePlan } from '../setup.ts'
import { QUIET_MS, Trial } from './trial.ts'

const ADDRESS = addressOf('node2')
const SERVICE = { ...servicePlan(0, 'arp', 'Local'), addresses: [ADDRESS] }

async function start(): Promise<Trial> {
  const trial = new Trial({ ...plainSetup(3), services: [SERVICE] })
  trial.world.kube.put(ipAddressPools, { metadata: named('layer2'), spec: { addresses: [`${ADDRESS}/32`] } })
  await trial.world.run(QUIET_MS)
  assert.deepEqual(trial.owners, ['node2'])
  trial.controlPlane.place(SERVICE.app, trial.except('node2'))
  await trial.expectOwners(1000, '')
  return trial
}

const expectNoOwner = (trial: Trial, ms: number) => trial.throughout(ms, () => trial.owners[0] === '')

test('no other node announces the address in a rollout, and its node does when it has a Pod again', async () => {
  const trial = await start()
  trial.fault('rollout')
  await expectNoOwner(trial, 30_000)
  trial.controlPlane.place(SERVICE.app, trial.nodes)
  await trial.expectOwners(3000, 'node2')
})

for (const [kind, ms] of [
  ['speaker-killed', 150_000],
  ['speaker-frozen', 20_000],
  ['link-down', 4000],
] as const)
  test(`no other node announces the address during ${ms / 1000} s of ${kind}`, async () => {
    const trial = await start()
    const repair = trial.fault(kind, ['node2'])
    await expectNoOwner(trial, ms)
    repair()
    await expectNoOwner(trial, 10_000)
  })

test('a node that was cut off draws no clients when it returns', async () => {
  const trial = await start()
  await trial.during(15_000, 'link-down', ['node1'])
  await trial.broadcast()
  await trial.throughout(10_000, () => trial.used[0] !== 'node1')
  assert.deepEqual(trial.owners, [''])
})

test('another node announces the address of a dead node until it is back', async () => {
  const trial = await start()
  const repair = trial.fault('reboot', ['node2'])
  await trial.within(6000, () => trial.isAmong(trial.except('node2')))
  repair()
  await trial.expectOwners(20_000, '')
})
