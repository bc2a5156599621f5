/** A node that wakes from a hang leaves its clients with the nodes that took over, for as long as that is safe. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { API_SERVER } from '../../framework/faults/kinds.ts'
import { pause } from '../../framework/faults/short-faults.ts'
import { check } from '../../framework/guarantees/index.ts'
import { plainSetup, servicePlan } from '../setup.ts'
import { simulate } from '../simulate.ts'
import { Trial, WITHOUT_AGENT } from './trial.ts'

const services = Array.from({ length: 16 }, (_, i) => servicePlan(i, i % 2 ? 'arp' : 'ndp', 'Local'))

/** node1 has woken, and is the only one that answers for its addresses. */
async function afterHang(count: number, ...flags: string[]): Promise<Trial> {
  const trial = await Trial.start(count, { ...WITHOUT_AGENT, services, flags: [...WITHOUT_AGENT.flags, ...flags] })
  const { owners } = trial
  await trial.during(15_000, 'node-hangs', ['node1'])
  assert.ok(!trial.used.includes('node1'))
  await trial.expectOwners(3000, owners)
  await trial.world.run(3000)
  return trial
}

const usesOwners = (trial: Trial) => trial.used.join() === trial.owners.join()

for (const count of [2, 3, 7])
  test(`clients stay with the nodes that took over, among ${count} nodes`, async () => {
    const trial = await afterHang(count)
    await trial.throughout(40_000, () => !trial.used.includes('node1'))
  })

test('a node that wakes answers no request that it has missed', async () => {
  const trial = await Trial.start(3, { services, keepConnections: false })
  const wake = trial.fault('node-hangs', ['node1'])
  // The requests must come before those of the observer have filled the socket's buffer.
  for (const { addresses } of services) trial.cache.ask(addresses[0]!)
  await trial.world.run(9000)
  wake()
  await trial.throughout(5000, () => !trial.used.includes('node1'))
})

test('a node that hangs just after it has announced does not finish its rounds when it wakes', async () => {
  const trial = await Trial.start(3, { services, keepConnections: false })
  await trial.during(1000, 'node-drained', ['node1'])
  await trial.world.run(200)
  await trial.during(9000, 'node-hangs', ['node1'])
  await trial.throughout(5000, () => !trial.used.includes('node1'))
})

for (const kind of ['reboot', 'node-hangs'] as const)
  test(`clients come back at once when that node fails: ${kind}`, async () => {
    const trial = await afterHang(3)
    const { owners } = trial
    trial.fault(kind, ['node2'])
    await trial.within(700, () => owners.every((owner, i) => owner !== 'node1' || trial.used[i] === 'node1'))
  })

test('clients come back when that node is drained', async () => {
  const trial = await afterHang(2)
  trial.fault('node-drained', ['node2'])
  await trial.within(500, () => !trial.used.includes('node2'))
})

test('when the Pod on that node terminates, only the clients of its Service come back', async () => {
  const trial = await afterHang(2)
  const index = trial.owners.indexOf('node1')
  trial.terminatePod(services[index]!, 'node2')
  await trial.within(500, () => trial.used[index] === 'node1')
  await trial.throughout(10_000, () => trial.used.lastIndexOf('node1') === index)
})

test('clients come back when --quiet-takeover has passed', async () => {
  const trial = await afterHang(3, '--quiet-takeover=20s')
  assert.ok(!usesOwners(trial))
  await trial.within(20_000, () => usesOwners(trial))
})

test('with --quiet-takeover=0, clients come back at once', async () => {
  assert.ok(usesOwners(await afterHang(3, '--quiet-takeover=0s')))
})

for (const [name, upstream] of Object.entries({ ours: [], "upstream's": ['node1', 'node2'] }))
  test(`connections through the node that took over break when their client returns: ${name}`, async () => {
    const schedule = [
      { id: 1, kind: 'node-hangs', on: ['node1'], beginMs: 2000, endMs: 17_000 },
      // This fault is harmless, and only makes the run last until the client asks for the address again.
      { id: 2, kind: 'service-burst', on: [], beginMs: 60_000, endMs: 120_000 },
    ] as const
    const history = await simulate({ setup: { ...plainSetup(2), services, upstream }, schedule })
    const woke = history.events.findIndex(({ kind }) => kind === 'repair')
    assert.ok(history.events.slice(woke).some(({ kind }) => kind === 'reset'))
    if (upstream.length === 0) assert.deepEqual(check(history).violations, [])
  })

test('a minority that a waking speaker tells of a dead one stops within 2 s, and never with upstream', async () => {
  async function afterWaking(upstream: readonly string[]): Promise<Trial> {
    const trial = await Trial.start(4, { requireMajority: true, upstream })
    trial.fault('reboot', ['node1'])
    const restart = trial.fault('node-reset', ['node2'])
    await trial.world.run(5000)
    const wake = trial.fault('node-hangs', ['node4'])
    await trial.world.run(21_000)
    restart()
    trial.fault('reboot', ['node3'])
    await trial.world.run(7700)
    wake()
    await trial.world.run(2000)
    return trial
  }
  const answers = (trial: Trial) => trial.ownersAmong(['node2']).includes('node2')
  const ours = await afterWaking([])
  await ours.throughout(5000, () => !answers(ours))
  const upstream = await afterWaking(['node1', 'node2', 'node3', 'node4'])
  await upstream.throughout(30_000, () => answers(upstream))
})

test('a node that was paused announces nothing before it has the changes that it has missed', async () => {
  const trial = await Trial.start(3, { services })
  assert.ok(trial.used.includes('node1'))
  const repairs = pause('node1', trial.nodes).map(({ kind, on, towards }) => trial.fault(kind, on, towards))
  const deliver = trial.fault('partition', ['node1'], [API_SERVER])
  await trial.world.run(4000)
  for (const service of services) trial.terminatePod(service, 'node1')
  await trial.world.run(2000)
  for (const repair of repairs) repair()
  // TCP waits a while before it repeats what was lost in the pause.
  await trial.throughout(800, () => !trial.used.includes('node1'))
  deliver()
  await trial.throughout(10_000, () => !trial.used.includes('node1'))
})
