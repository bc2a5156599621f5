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
import {
  configure,
  emptyCluster,
  kubectl,
  mustRunMetallbctl,
  node,
  router,
} from '../../framework/kubernetes/cluster.ts'
import { controls, faults } from '../../framework/kubernetes/faults.ts'
import { applyComponent, untilConnectionsAreKept } from '../../framework/kubernetes/installation.ts'
import { machine } from '../../framework/kubernetes/machine.ts'
import { ArpAnswers } from '../../framework/traffic/arp-answers.ts'
import { hold } from '../../framework/traffic/connections/hold.ts'
import { echoServers, layer2Yaml, serviceYaml } from '../../framework/workloads/index.ts'

const FLAPS = Number(process.env.FLAPS ?? 2)
const OWNER = 'node3'
const SUCCESSORS = ['node1', 'node2']
const TABLE = 'metallb-keep-connections'
const AGENT_DELAY_MS = 1000
const FLAP = linkFlap(OWNER)

interface Target {
  readonly name: string
  readonly ipv4: string
  readonly ipv6: string
}

const targetOf = (host: number) => ({
  name: `echo-${host}`,
  ipv4: `192.168.10.${host}`,
  ipv6: `fd00:192:168:10::${host}`,
})

/** An agent remembers the claims of other nodes for minutes. So each event gets addresses that nobody has claimed. */
const unused = Array.from({ length: 4 * FLAPS + 3 }, (_, i) => targetOf(100 + i))
/** The election gives the owner this address. It waits out a flap, and so must never move. */
const UDP = '192.168.10.201'

function tcpService({ name, ipv4, ipv6 }: Target): string {
  const annotations = { 'metallb.io/loadBalancerIPs': `${ipv4},${ipv6}`, 'metallb.io/preferred-node': OWNER }
  return serviceYaml(name, 'echo', 'ipFamilyPolicy: RequireDualStack', `annotations: ${JSON.stringify(annotations)}`)
}

const UDP_SERVICE = `
apiVersion: v1
kind: Service
metadata: { name: udp, annotations: { metallb.io/loadBalancerIPs: ${UDP} } }
spec: { type: LoadBalancer, selector: { app: echo }, ports: [{ port: 5000, protocol: UDP }] }`

/** Connections to both addresses of a Service. */
class Connections {
  readonly #all: ReturnType<typeof hold>[] = []
  readonly #target: Target

  constructor(t: TestContext, target: Target) {
    this.#target = target
    t.after(() => this.close())
  }

  async open(): Promise<void> {
    const { ipv4, ipv6 } = this.#target
    const added = [ipv4, ipv6].flatMap(address => Array.from({ length: 5 }, () => hold(address, 50)))
    this.#all.push(...added)
    await waitFor(() => added.every(({ state }) => state.confirmedAt > 0 || state.error), 'the first echoes')
  }

  /** Waits for a new echo on each connection, and returns the errors of those that have ended. */
  async errors(): Promise<string[]> {
    const since = Date.now()
    await waitFor(() => this.#all.every(({ state }) => state.confirmedAt > since || state.error), 'an echo on each')
    return this.#all.flatMap(({ state }) => (state.error ? `${state.address} ${state.error}` : []))
  }

  close(): void {
    for (const { socket } of this.#all) socket.destroy()
  }
}

/** Stops the node's agent. The returned function lets it run again after the delay. */
async function stopAgent(name: string): Promise<() => Promise<void>> {
  const [pid] = await machine(name).find(/metallb\.js return-path/)
  process.kill(Number(pid), 'SIGSTOP')
  return async () => {
    await sleep(AGENT_DELAY_MS)
    process.kill(Number(pid), 'SIGCONT')
  }
}

/** The next Service is watched by ARP, and has connections through the owner. */
async function begin(t: TestContext) {
  const target = unused.pop()!
  const arp = await ArpAnswers.start(router, [target.ipv4, UDP, node(OWNER).address])
  t.after(() => arp.stop())
  const isAt = (name: string) => arp.isAnsweredOnlyBy(target.ipv4, node(name).mac)
  await waitFor(() => isAt(OWNER), `${OWNER} to answer`)
  const connections = new Connections(t, target)
  await connections.open()
  return { target, arp, connections, isAt }
}

/** The other agents need a moment to hear of the first connection to an address. */
async function beginWithClaims(t: TestContext) {
  const watched = await begin(t)
  const addresses = { ip: watched.target.ipv4, ip6: watched.target.ipv6 }
  for (const name of SUCCESSORS)
    for (const [family, address] of Object.entries(addresses)) {
      const firstHops = () => machine(name).must(['nft', `list map ${family} ${TABLE} first_hop_by_name`])
      await waitFor(async () => (await firstHops()).includes(address), `${name} to hear of ${address}`)
    }
  return watched
}

type Watched = Awaited<ReturnType<typeof begin>>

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
  before(async () => {
    await emptyCluster()
    await applyComponent('high-availability')
    const pool = layer2Yaml('lan', ['192.168.10.100-192.168.10.201', 'fd00:192:168:10::100/120'])
    await configure(pool + echoServers('echo', { 'kubernetes.io/hostname': 'node1' }))
    await configure(unused.map(tcpService).join('') + UDP_SERVICE)
    await kubectl('rollout', 'status', '--namespace=default', 'daemonset/echo')
    await untilConnectionsAreKept()
  })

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
