/**
 * A second fault in a hand-over resets no connection, and leaves no gap in the answers to ARP. The variable FLAPS sets
 * the number of flaps in each of the two tests of them.
 */
import assert from 'node:assert/strict'
import { afterEach, before, describe, type TestContext, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { waitFor } from '../../../src/lab/index.ts'
import { HANDOVER_MS } from '../../../src/ports/index.ts'
import { setTable } from '../../framework/faults/network.ts'
import { boundMs } from '../../framework/guarantees/bounds.ts'
import { kubectl, metallbctl, mustRunMetallbctl, node } from '../../framework/kubernetes/cluster.ts'
import { faults } from '../../framework/kubernetes/faults.ts'
import { untilConnectionsAreKept } from '../../framework/kubernetes/installation.ts'
import { machine, signalOn } from '../../framework/kubernetes/machine.ts'
import { AGENT, beginWithClaims, FLAPS, install, OWNER, SUCCESSORS, UDP, type Watched } from './moving-addresses.ts'

/** After this time, every time limit of a hand-over has passed. */
const SETTLE_MS = HANDOVER_MS.answers + 1000

type Repair = () => Promise<void>

async function freezeAgent(t: TestContext, name: string): Promise<Repair> {
  const thaw = async () => void (await machine(name).signal(AGENT, 'SIGCONT'))
  t.after(thaw)
  await signalOn(name, AGENT, 'SIGSTOP')
  return thaw
}

/** Kills the agent each time that kubelet starts it. */
async function crashAgent(t: TestContext, name: string): Promise<Repair> {
  let isCrashing = true
  await signalOn(name, AGENT, 'SIGKILL')
  const crashing = (async () => {
    for (; isCrashing; await sleep(200)) await machine(name).signal(AGENT, 'SIGKILL')
  })()
  const end = () => {
    isCrashing = false
    return crashing
  }
  t.after(end)
  return end
}

/** Kubelet doubles its pause after each crash of a container. A new Pod begins without one. */
async function forgetCrashes(name: string): Promise<void> {
  await kubectl('delete', 'pods', '--selector=component=return-path', `--field-selector=spec.nodeName=${name}`)
  await kubectl('rollout', 'status', 'daemonset/return-path')
  await untilConnectionsAreKept()
}

/** The owner answers ARP, but the other nodes hear nothing else from it. */
function setHeartbeatsLate(areLate: boolean): Promise<void> {
  const drop = `ip daddr { ${SUCCESSORS.map(name => node(name).address)} } drop`
  return setTable(node(OWNER), 'late', areLate ? [`chain output { type filter hook output priority 0; ${drop}; }`] : [])
}

/** Returns when the owner's kernel has answered again. */
async function flap({ arp }: Watched, ms: number, meanwhile: () => Promise<unknown>): Promise<number> {
  await faults.inject('link-down', OWNER)
  await Promise.all([sleep(ms), meanwhile()])
  const repairAt = Date.now()
  await faults.repair('link-down')
  return await waitFor(() => arp.firstAnswerAt(node(OWNER).address, repairAt), `${OWNER} to be back`)
}

/** Waits until the node has the address. Returns what the clients have seen since that moment. */
async function outcome({ target, arp, connections, isAt }: Watched, name: string, since: number) {
  await waitFor(() => isAt(name), `${name} to have the address`, 90_000)
  const errors = await connections.errors()
  connections.close()
  await arp.stop()
  return { errors, gapMs: arp.longestGapMs(target.ipv4, since), udpGapMs: arp.longestGapMs(UDP, since) }
}

function expectSeamless(t: TestContext, results: readonly Awaited<ReturnType<typeof outcome>>[]): void {
  for (const result of results) t.diagnostic(JSON.stringify(result))
  const isHarmful = ({ errors, gapMs, udpGapMs }: (typeof results)[number]) =>
    errors.length > 0 || Math.max(gapMs, udpGapMs) > boundMs('always-answered')
  assert.deepEqual(results.filter(isHarmful), [])
}

describe('a hand-over with a second fault', () => {
  before(() => install(2 * FLAPS + 3))
  afterEach(async () => {
    await faults.repairAll()
    await setHeartbeatsLate(false)
    await sleep(boundMs('established'))
  })

  test('the successor announces just after the return of an owner without the API server', async t => {
    const results = []
    await faults.inject('api-unreachable', OWNER)
    for (let count = 0; count < FLAPS; count++) {
      const watched = await beginWithClaims(t)
      const backAt = await flap(watched, 3000 + (600 * count) / FLAPS, () => setHeartbeatsLate(true))
      await waitFor(() => watched.arp.answerers(UDP).length > 1, 'the successor to announce')
      await setHeartbeatsLate(false)
      await sleep(SETTLE_MS)
      results.push(await outcome(watched, OWNER, backAt))
    }
    expectSeamless(t, results)
  })

  test("the owner's agent is killed or frozen during a flap", async t => {
    const results = []
    for (let count = 0; count < FLAPS; count++) {
      const watched = await beginWithClaims(t)
      const { target, arp, connections, isAt } = watched
      const isKilled = count % 2 === 1
      let repair: Repair | undefined
      const backAt = await flap(watched, 2000, async () => {
        await waitFor(() => arp.lastAnswerer(target.ipv4) !== node(OWNER).mac, 'a failover')
        repair = await (isKilled ? crashAgent : freezeAgent)(t, OWNER)
      })
      await connections.open()
      await sleep(SETTLE_MS)
      const hasStayed = SUCCESSORS.some(isAt)
      await repair!()
      results.push(await outcome(watched, OWNER, backAt))
      if (!hasStayed) results.at(-1)!.errors.push('the address has returned before the agent')
      if (isKilled) await forgetCrashes(OWNER)
      await sleep(boundMs('established'))
    }
    expectSeamless(t, results)
  })

  test('a move leads to a node whose agent is in a crash loop', async t => {
    const watched = await beginWithClaims(t)
    const service = `default/${watched.target.name}`
    const repair = await crashAgent(t, 'node2')
    const startedAt = Date.now()
    const { stdout } = await metallbctl(
      'move',
      'service',
      service,
      '--to',
      'node2',
      '--timeout',
      `${SETTLE_MS / 1000}s`,
    )
    assert.match(stdout, /waiting for the node agent on node2 to answer, because .* \(on node3\)/)
    assert.match(await mustRunMetallbctl('explain', 'service', service), /node2: Active, Waiting.*Active, Retaining/)
    assert.ok(watched.isAt(OWNER))
    await repair()
    expectSeamless(t, [await outcome(watched, 'node2', startedAt)])
    await forgetCrashes('node2')
  })

  test('an undrain leads to a node whose agent is in a crash loop', async t => {
    const watched = await beginWithClaims(t)
    await mustRunMetallbctl('drain', OWNER)
    await watched.connections.open()
    const repair = await crashAgent(t, OWNER)
    const startedAt = Date.now()
    const { stdout } = await metallbctl('undrain', OWNER, '--timeout', `${SETTLE_MS / 1000}s`)
    assert.match(stdout, /waiting for the node agent on node3 to answer/)
    await repair()
    expectSeamless(t, [await outcome(watched, OWNER, startedAt)])
    await forgetCrashes(OWNER)
  })

  test('the former owner dies while the new one waits for a frozen agent', async t => {
    const { target, arp, isAt } = await beginWithClaims(t)
    await freezeAgent(t, 'node2')
    const annotation = 'metallb.io/preferred-node=node2'
    await kubectl('annotate', '--namespace=default', '--overwrite', `service/${target.name}`, annotation)
    await sleep(500)
    const cutAt = Date.now()
    await faults.inject('link-down', OWNER)
    await waitFor(() => isAt('node2'), 'node2 to answer')
    const gapMs = arp.longestGapMs(target.ipv4, cutAt)
    t.diagnostic(`${gapMs} ms`)
    assert.ok(gapMs <= boundMs('always-answered'), `no answer for ${gapMs} ms`)
  })
})
