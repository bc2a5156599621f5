/**
 * With high availability, addresses leave a node and return to it without a reset, and without a gap in the answers to
 * ARP. The variable FLAPS sets the number of flaps in each of the four tests of them.
 */
import assert from 'node:assert/strict'
import { after, before, describe, type TestContext, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { waitFor } from '../../../src/lab/index.ts'
import { linkFlap, pause } from '../../framework/faults/short-faults.ts'
import { boundMs } from '../../framework/guarantees/bounds.ts'
import { mustRunMetallbctl, node } from '../../framework/kubernetes/cluster.ts'
import { controls, faults } from '../../framework/kubernetes/faults.ts'
import { machine } from '../../framework/kubernetes/machine.ts'
import {
  AGENT,
  begin,
  beginWithClaims,
  FLAPS,
  install,
  OWNER,
  SUCCESSORS,
  TABLE,
  UDP,
  type Watched,
} from './moving-addresses.ts'

const AGENT_DELAY_MS = 1000
const FLAP = linkFlap(OWNER)

/** Stops the node's agent. The returned function lets it run again after the delay. */
async function stopAgent(name: string): Promise<() => Promise<void>> {
  const [pid] = await machine(name).find(AGENT)
  process.kill(Number(pid), 'SIGSTOP')
  return async () => {
    await sleep(AGENT_DELAY_MS)
    process.kill(Number(pid), 'SIGCONT')
  }
}

/** Clients connect through the successor while the owner is silent. Returns the times that they have seen. */
async function outage(watched: Watched, silence: typeof FLAP, ms: number, hasDelayedAgent: boolean) {
  const { target, arp, connections, isAt } = watched
  const resumeAgent = hasDelayedAgent ? await stopAgent(OWNER) : undefined
  const cutAt = Date.now()
  for (const { kind, on, towards } of silence) await faults.inject(kind, on, towards)
  const lasted = sleep(ms)
  const opened = waitFor(() => arp.lastAnswerer(target.ipv4) !== node(OWNER).mac, 'a failover').then(() =>
    connections.open(),
  )
  await lasted
  const repairAt = Date.now()
  await faults.repairAll()
  await Promise.all([opened, resumeAgent?.()])
  await waitFor(() => isAt(OWNER), `${OWNER} to have its address back`)
  assert.deepEqual(await connections.errors(), [])
  assert.deepEqual(arp.answerers(UDP), [node(OWNER).mac])
  connections.close()
  await arp.stop()
  // The repair takes a while. The node is back when its kernel answers for the node's own address.
  const backAt = arp.firstAnswerAt(node(OWNER).address, repairAt)!
  return {
    failoverMs: arp.longestGapMs(target.ipv4, cutAt, backAt),
    tcpGapMs: arp.longestGapMs(target.ipv4, backAt),
    udpGapMs: arp.longestGapMs(UDP, backAt),
  }
}

async function flaps(t: TestContext, hasDelayedAgent: boolean): Promise<void> {
  const results = []
  for (let count = 0; count < FLAPS; count++) {
    const ms = 2000 + (1500 * count) / Math.max(1, FLAPS - 1)
    results.push(await outage(await beginWithClaims(t), FLAP, ms, hasDelayedAgent))
    t.diagnostic(`${Math.round(ms)} ms: ${JSON.stringify(results.at(-1))}`)
    await sleep(boundMs('established'))
  }
  for (const { failoverMs, tcpGapMs, udpGapMs } of results) {
    assert.ok(failoverMs < boundMs('served-crash'), `a failover took ${failoverMs} ms`)
    assert.ok(Math.max(tcpGapMs, udpGapMs) < boundMs('always-answered'), `gaps of ${tcpGapMs} and ${udpGapMs} ms`)
  }
}

describe('an address that changes between living nodes', () => {
  before(() => install(4 * FLAPS + 3))

  test('flaps', t => flaps(t, false))
  test('flaps with a delayed agent', t => flaps(t, true))

  test('a pause with a delayed agent', async t => {
    const silence = pause(OWNER, [OWNER, ...SUCCESSORS])
    t.diagnostic(JSON.stringify(await outage(await beginWithClaims(t), silence, 2000, true)))
    await sleep(boundMs('established'))
  })

  test("a flap just after another program has deleted the agents' tables", async t => {
    const watched = await beginWithClaims(t)
    for (const name of SUCCESSORS)
      for (const family of ['ip', 'ip6']) await machine(name).must(['nft', `delete table ${family} ${TABLE}`])
    t.diagnostic(JSON.stringify(await outage(watched, FLAP, 2000, false)))
    await sleep(boundMs('established'))
  })

  test('a move to a node whose agent has yet to read the claims', async t => {
    const resumeAgent = await stopAgent('node2')
    const { target, arp, connections, isAt } = await begin(t)
    const startedAt = Date.now()
    await mustRunMetallbctl('move', 'service', `default/${target.name}`, '--to', 'node2').finally(resumeAgent)
    await waitFor(() => isAt('node2'), 'node2 to answer')
    assert.deepEqual(await connections.errors(), [])
    assert.ok(arp.longestGapMs(target.ipv4, startedAt) < boundMs('always-answered'))
  })

  describe('without the API server', () => {
    before(() => controls.setApiServer(false))
    after(() => controls.setApiServer(true))

    test('flaps', t => flaps(t, false))
    test('flaps with a delayed agent', t => flaps(t, true))
  })
})
