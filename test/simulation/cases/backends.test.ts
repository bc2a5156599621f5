/** `--remove-backend-endpoints`: a dead node leaves the ingress's back ends, and a wrong or short verdict is cheap. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { STATUS_SYNC_MS } from '../kubernetes/backend.ts'
import { HIGH_AVAILABILITY } from '../setup.ts'
import { Trial } from './trial.ts'

const RETURN_MS = STATUS_SYNC_MS + 1000

/** Without a delay, short faults lead to verdicts too. */
const start = (removeBackendEndpoints = true, removalDelayMs = 0) =>
  Trial.start(3, { ...HIGH_AVAILABILITY, removeBackendEndpoints, removalDelayMs })

for (const [kind, delayMs, limitMs] of [
  ['reboot', 0, 3000],
  ['reboot', 4000, 5000],
  ['node-hangs', 4000, 5000],
  ['node-shutdown', 4000, 3000],
] as const)
  test(`requests stop failing although the controller manager was on the node: ${kind}, delay ${delayMs}`, async () => {
    const trial = await start(true, delayMs)
    const { backend } = trial.controlPlane
    trial.fault(kind, ['node1'])
    assert.equal(backend.failingShare, 0.5)
    await trial.within(limitMs, () => backend.failingShare === 0)
  })

for (const kinds of [['link-down'], ['node-hangs'], ['node-hangs', 'link-down']] as const)
  test(`with high availability, no Pod is marked when each node is away for 4 s: ${kinds}`, async () => {
    const trial = await Trial.start(3, HIGH_AVAILABILITY)
    for (const node of trial.nodes) {
      const repairs = kinds.map(kind => trial.fault(kind, [node]))
      await trial.world.run(4000)
      for (const repair of repairs) repair()
      await trial.world.run(3030)
    }
    const markings = trial.world.kube.calls.filter(call => call.startsWith('patch/status pods'))
    assert.deepEqual(markings, [])
  })

type Event = (trial: Trial) => Promise<unknown>

const EVENTS: Readonly<Record<string, Event>> = {
  'a node pauses for 2 s': trial => trial.during(2000, 'link-down', ['node1']),
  'its programs pause for 2 s': trial => trial.during(2000, 'node-hangs', ['node1']),
  'a speaker stalls': trial => trial.during(8000, 'speaker-frozen', ['node1']),
  'kubelet restarts': trial => trial.during(8000, 'kubelet-stopped', ['node1']),
  async 'k3s restarts while the speaker stalls'(trial) {
    const repairs = [trial.fault('kubelet-stopped', ['node1']), trial.fault('kube-proxy-stopped', ['node1'])]
    await trial.during(8000, 'speaker-frozen', ['node1'])
    for (const repair of repairs) repair()
  },
  'the speakers are replaced': trial => trial.during(10_000, 'rollout'),
  async 'a node pauses during a rollout of the application'(trial) {
    trial.controlPlane.backend.beginRollout()
    await trial.world.run(2000)
    await trial.during(2000, 'link-down', ['node1'])
  },
  async 'the speakers lose one node after the other, and the ingress does not'(trial) {
    for (const node of ['node1', 'node2']) await trial.during(2000, 'partition', [node], trial.except(node))
  },
}

/** The share of failing requests in each 50 ms. */
async function failuresDuring(event: Event, hasOption: boolean): Promise<number[]> {
  const trial = await start(hasOption)
  const { backend } = trial.controlPlane
  const shares: number[] = []
  trial.world.every(50, () => shares.push(backend.failingShare))
  await event(trial)
  await trial.world.run(RETURN_MS)
  assert.deepEqual(backend.missing, [])
  return shares
}

for (const [name, event] of Object.entries(EVENTS))
  test(`no more requests fail than without the option, and all endpoints return: ${name}`, async () => {
    const without = await failuresDuring(event, false)
    const worse = (await failuresDuring(event, true)).filter((share, i) => share > without[i]!)
    assert.deepEqual(worse, [])
  })

for (const write of ['patch/status pods default/backend-1-node1', 'patch endpointslices default/backend'])
  test(`the endpoint returns if the controller dies for good after ${write}`, async () => {
    const trial = await start()
    const { backend } = trial.controlPlane
    const repair = trial.fault('link-down', ['node1'])
    const { kube } = trial.world
    kube.fail = () => {
      if (kube.calls.at(-1) === write) trial.fault('controller-killed')
    }
    await trial.within(3000, () => trial.world.faults.has('controller-killed'))
    repair()
    assert.deepEqual(backend.missing, ['node1'])
    await trial.within(RETURN_MS, () => backend.missing.length === 0)
  })
