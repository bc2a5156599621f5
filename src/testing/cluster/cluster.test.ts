/** Simulated clusters: every address must have one owner through faults and restarts. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Cluster, type ClusterOptions, play, scenarioOf, textOf } from './index.ts'

/** Short random scenarios. `node src/testing/cluster/campaign.ts` runs more of them. */
const SEEDS = Array.from({ length: 16 }, (_, n) => n + 1)

async function running(options: Partial<ClusterOptions> = {}): Promise<Cluster> {
  const cluster = new Cluster({ seed: 1, speakers: 8, ...options })
  cluster.conditions = { loss: 0.005, jitterMs: 2 }
  await cluster.boot()
  await cluster.calm()
  assert.deepEqual(cluster.invariants.violations, [])
  cluster.invariants.longest.unanswered = 0
  cluster.invariants.longest.several = 0
  return cluster
}

for (const seed of SEEDS)
  test(`seed ${seed}: no violation in random crashes, freezes, partitions, drains and kube-proxy faults`, async () => {
    const scenario = scenarioOf(seed)
    const { violations } = await play(scenario)
    assert.deepEqual(violations, [], `\n${textOf(scenario)}\n`)
  })

test('the same seed gives the same result', async () => {
  const [one, other] = [await play(scenarioOf(7)), await play(scenarioOf(7))]
  assert.deepEqual(one, other)
  assert.ok(one.packets > 500)
})

for (const speakers of [3, 5, 12])
  test(`${speakers} speakers: after a crash of its owner an address is unanswered for less than 700 ms`, async () => {
    const cluster = await running({ speakers })
    for (let round = 0; round < 5; round++) {
      const [owner] = cluster.ownership.owners(cluster.ownership.addresses[round]!)
      cluster.kill(owner!)
      await cluster.settle(700)
      await cluster.start(owner!)
      await cluster.settle()
      await cluster.run(1000)
    }
    assert.deepEqual(cluster.invariants.violations, [])
    assert.ok(cluster.invariants.longest.unanswered < 700, `${cluster.invariants.longest.unanswered} ms`)
    assert.ok(cluster.invariants.longest.unanswered > 200, 'a takeover waits for enough missed heartbeats')
  })

test('of two speakers the survivor takes over without a confirmation by others', async () => {
  const cluster = await running({ speakers: 2 })
  cluster.kill('node-000')
  await cluster.settle()
  assert.deepEqual(cluster.invariants.violations, [])
})

for (const loss of [0.01, 0.05])
  test(`no move in 20 s of ${loss * 100} % loss, duplicates, reordering, 200 ms stalls and clock changes`, async () => {
    // With 5 % loss about one seed in 200 loses so many heartbeats around a stall that the node is dropped.
    const cluster = await running({ seed: 2 })
    cluster.conditions = { loss, duplicate: 0.02, reorder: 0.05, delayMs: 2, jitterMs: 10 }
    await cluster.run(2000)
    for (let round = 0; round < 10; round++) {
      cluster.freeze(cluster.names[round % 8]!, 200)
      cluster.jump(cluster.names[(round * 3) % 8]!, (round - 5) * 1e7)
      await cluster.expectNoChange(2000)
    }
    assert.deepEqual(cluster.invariants.violations, [])
  })

test('a broken path between two nodes moves no address', async () => {
  const cluster = await running()
  for (const both of [true, false]) {
    const [owner] = cluster.ownership.owners(cluster.ownership.addresses[0]!)
    cluster.cut([owner!], [cluster.names.find(name => name !== owner)!], both)
    await cluster.expectNoChange(12_000)
    cluster.heal()
    await cluster.expectNoChange(3000)
  }
  assert.deepEqual(cluster.invariants.violations, [])
})

test('two seconds after a partition heals, each address has one owner, and no other address has moved', async () => {
  for (const smaller of [1, 2, 4]) {
    const cluster = await running()
    cluster.partition(cluster.names.slice(0, smaller))
    await cluster.settle()
    cluster.heal()
    await cluster.settle(2000)
    assert.deepEqual(cluster.invariants.violations, [], `${smaller} of 8`)
  }
})

test('in a rolling restart every address is always answered, and by several nodes for less than 500 ms', async () => {
  const cluster = await running()
  cluster.conditions = { loss: 0, jitterMs: 2 }
  for (const node of cluster.names) {
    cluster.leave(node)
    await cluster.settle()
    await cluster.start(node)
    await cluster.settle()
  }
  assert.deepEqual(cluster.invariants.violations, [])
  assert.equal(cluster.invariants.longest.unanswered, 0)
  assert.ok(cluster.invariants.longest.several < 500, `${cluster.invariants.longest.several} ms`)
})

test('a speaker that gets its configuration at once still joins the others before it announces addresses', async () => {
  const cluster = await running()
  cluster.conditions = { delayMs: 30, jitterMs: 5 }
  const [owner] = cluster.ownership.owners(cluster.ownership.addresses[0]!)
  cluster.kill(owner!)
  await cluster.settle()
  await cluster.start(owner!, 0)
  await cluster.settle()
  assert.deepEqual(cluster.invariants.violations, [])
})

test('addresses move to another node while the API server is unreachable', async () => {
  const cluster = await running()
  cluster.kube.fail = () => {
    throw new Error('the API server is unreachable')
  }
  cluster.kill(cluster.ownership.owners(cluster.ownership.addresses[0]!)[0]!)
  await cluster.settle()
  assert.deepEqual(cluster.invariants.violations, [])
})

test('with --require-majority the smaller side of a partition stops within 700 ms, until it heals', async () => {
  for (const smaller of [['node-003'], ['node-001', 'node-002', 'node-003'], ['node-000', 'node-001', 'node-002']]) {
    const cluster = await running({ speakers: 7, majority: true })
    cluster.partition(smaller)
    await cluster.run(700)
    assert.equal(cluster.expectation.wrongOwner(), undefined)
    cluster.kube.fail = () => {
      throw new Error('the API server is unreachable')
    }
    await cluster.run(12_000) // long enough for memberlist to drop the other side
    assert.deepEqual(
      [cluster.expectation.wrongOwner(), cluster.invariants.violations],
      [undefined, []],
      `${smaller} cut off`,
    )
    cluster.heal()
    await cluster.settle(2000)
    assert.deepEqual(cluster.invariants.violations, [], `${smaller} healed`)
  }
})

test('with --require-majority the half with the lowest name continues, in a partition and after crashes', async () => {
  const cluster = await running({ speakers: 4, majority: true })
  cluster.partition(['node-000', 'node-003'])
  await cluster.settle()
  assert.equal(cluster.wrong(), undefined)
  cluster.heal()
  await cluster.settle()
  cluster.kill('node-001')
  await cluster.settle()
  cluster.kill('node-000')
  await cluster.settle()
  assert.deepEqual(
    cluster.ownership.addresses.flatMap(ip => cluster.ownership.owners(ip)),
    [],
  )
  await cluster.start('node-000')
  await cluster.settle()
  assert.equal(cluster.wrong(), undefined)
})
