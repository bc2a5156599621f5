/** Open connections stay with their node while its speaker is absent, behind a router that repeats ARP and NDP. */
import assert from 'node:assert/strict'
import { after, before, describe, type TestContext, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { inside, type Lab, must, SERVICE_RANGE, SERVICE_RANGE6, startLab, waitFor } from '../../../src/lab/index.ts'
import { setTable } from '../../framework/faults/network.ts'
import {
  addressesOf,
  isAnsweredAlone,
  podsReady,
  sendsTo,
  waitForOwner,
  waitForSuccessor,
  whyNoLab,
} from '../../framework/lab/harness.ts'
import { noneBreaks, openBehindRouter, repeatResolution } from '../../framework/traffic/connections/index.ts'
import { layer2Yaml, podYaml, serviceYaml } from '../../framework/workloads/index.ts'

/** After a shorter one, the owner calls its clients back. */
const HANG_MS = 7000
const CONNECTIONS = 100

const MANIFEST = [
  layer2Yaml('lan', [SERVICE_RANGE, SERVICE_RANGE6]),
  podYaml('web', 'web', 'node1'),
  serviceYaml('web', 'web', 'ipFamilyPolicy: RequireDualStack'),
].join('')

describe('open connections', { skip: whyNoLab() ?? false }, () => {
  let lab: Lab
  let addresses: string[]
  let owner: string
  let firstPort = 2000

  before(async () => {
    lab = await startLab({ name: 'open-connections' })
    await lab.apply(MANIFEST)
    await podsReady(lab, ['web'])
    addresses = await addressesOf(lab, 'web')
    owner = await waitForOwner(lab, addresses[0]!)
  })
  after(() => lab?.close())

  const ownerIsBack = () => waitFor(async () => (await lab.owner(addresses[0]!)) === owner, `${owner} to answer again`)
  const interimOwner = () => waitForSuccessor(lab, addresses[0]!, owner)

  /**
   * The interim owner answers a repeated request twice, and the router keeps the first reply. An entry that is deleted
   * between the two gets the second one. So this must not run beside `repeatResolution`, and cannot use `ip neigh
   * flush`, which deletes again what traffic brings back. The command fails if there is no entry.
   */
  async function deleteRouterEntries(): Promise<void> {
    for (const address of addresses) await lab.router.exec(['ip', 'neigh', 'delete', address, 'dev', 'eth0'])
  }

  /** Waits until `repeatResolution` has deleted each entry once more. */
  async function nextRepetition(): Promise<void> {
    const monitor = lab.router.start(['ip', 'monitor', 'neigh'])
    let events = ''
    monitor.stdout!.on('data', chunk => (events += chunk))
    const areDeleted = () => addresses.every(address => events.includes(`Deleted ${address} `))
    await waitFor(areDeleted, 'the router to delete its entries').finally(() => monitor.kill())
  }

  /**
   * A node keeps the conntrack entry of a connection that has moved away. A later connection from the same port that
   * moves to this node does not fit that entry, and stalls instead of being reset. The kernel would reuse some ports.
   */
  function openFromNewPorts(t: TestContext) {
    firstPort += CONNECTIONS
    return openBehindRouter(t, lab.plan, addresses, CONNECTIONS, firstPort)
  }

  /** Another speaker may still announce the addresses until it learns that the owner is back, and move the router. */
  async function open(t: TestContext) {
    await waitFor(() => isAnsweredAlone(lab.client, addresses[0]!, lab.node(owner)), `only ${owner} to answer`)
    await deleteRouterEntries()
    return openFromNewPorts(t)
  }

  async function routerUses(node: string): Promise<void> {
    for (const address of addresses)
      await waitFor(() => sendsTo(lab.router, address, lab.node(node)), `the router to use ${node}`, 30_000)
  }

  const freeze = () => lab.freeze(`speaker-${owner}`)
  const restart = () => lab.restartSpeaker(owner)
  const ABSENCES: [name: string, begin: () => unknown, end: () => Promise<void>][] = [
    ['frozen', freeze, () => lab.heal()],
    ['killed', () => process.kill(lab.pid(`speaker-${owner}`)!, 'SIGKILL'), restart],
    ['stopped', () => lab.stopSpeaker(owner), restart],
  ]
  for (const [name, begin, end] of ABSENCES)
    test(`none breaks while the owner's speaker is ${name}, or when it is back`, async t => {
      const connections = await open(t)
      t.after(repeatResolution(lab.plan, addresses, 'flush', 300))
      await begin()
      await interimOwner()
      await nextRepetition()
      await noneBreaks(connections).finally(end)
      await ownerIsBack()
      await nextRepetition()
      await noneBreaks(connections)
    })

  test('none breaks when the owner wakes from a hang in which the router has asked for its addresses', async t => {
    await ownerIsBack()
    const hang = sleep(HANG_MS)
    lab.freeze(owner)
    t.after(() => lab.heal())
    await deleteRouterEntries()
    for (const address of addresses) await lab.router.exec(['ping', '-c1', '-W0.2', address])
    await waitFor(
      () => lab.plan.nodes.some(({ name }) => /"reason":"hung"/.test(lab.logs(`speaker-${name}`))),
      'a move',
    )
    await hang
    const connections = await openFromNewPorts(t)
    await lab.heal()
    await waitFor(() => lab.logs(`speaker-${owner}`).includes('quietReturn'), `${owner} to wake`)
    await noneBreaks(connections)
    await restart() // which calls the clients back
  })

  test('behind a switch that drops replies with the MAC of another port, clients get the interim owner', async t => {
    await open(t)
    const nft = (input: string) => must([...inside(lab.plan.switch), 'nft', '-f', '-'], { input })
    const { mac } = lab.node(owner)
    await nft(`table bridge spoofing {
      chain forward {
        type filter hook forward priority 0
        iifname != ${owner} arp saddr ether ${mac} drop
        iifname != ${owner} icmpv6 type nd-neighbor-advert @th,208,48 0x${mac.replaceAll(':', '')} drop
      }
    }`)
    t.after(() => nft('delete table bridge spoofing'))
    freeze()
    const interim = await interimOwner()
    await deleteRouterEntries()
    await routerUses(interim)
    await lab.heal()
    await routerUses(owner)
  })

  for (const [name, signal, reason] of [
    ['hang', 'SIGSTOP', 'hung'],
    ['are killed', 'SIGKILL', 'stopped'],
  ] as const)
    test(`clients move when kubelet and speaker ${name}, on a ready Node whose kernel answers`, async t => {
      await open(t)
      for (const program of ['kubelet', 'speaker']) process.kill(lab.pid(`${program}-${owner}`)!, signal)
      const interim = await interimOwner()
      await routerUses(interim)
      await waitFor(() => lab.logs(`speaker-${interim}`).includes(`"reason":"${reason}"`), 'the reason')
      await lab.kill(owner)
      await lab.heal()
      await routerUses(owner)
    })

  test('none breaks while a speaker is frozen whose heartbeats a firewall has always dropped', async t => {
    for (const { name } of lab.plan.nodes) await lab.stopSpeaker(name)
    const node = lab.node(owner)
    await setTable(node, 'firewall', ['chain output { type filter hook output priority 0; udp dport 7947 drop; }'])
    t.after(() => setTable(node, 'firewall', []))
    await Promise.all(lab.plan.nodes.map(({ name }) => lab.restartSpeaker(name)))
    const connections = await open(t)
    t.after(() => lab.heal())
    freeze()
    await interimOwner()
    await deleteRouterEntries()
    await noneBreaks(connections)
  })

  test('with --reply-with-previous-mac=false, only a client that asks moves', async t => {
    const others = lab.plan.nodes.filter(({ name }) => name !== owner)
    for (const { name } of others) await lab.restartSpeaker(name, { METALLB_REPLY_WITH_PREVIOUS_MAC: 'false' })
    const connections = await open(t)
    await lab.stopSpeaker(owner)
    const interim = await interimOwner()
    await noneBreaks(connections)
    await deleteRouterEntries()
    await routerUses(interim)
    await restart()
    await routerUses(owner)
  })

  test('clients move when the node of a frozen speaker dies, and no connection hangs', async t => {
    const connections = await open(t)
    freeze()
    const interim = await interimOwner()
    await lab.cut(owner)
    await routerUses(interim)
    assert.deepEqual(await connections.count(), { alive: 0, broken: CONNECTIONS, hung: 0 })
  })

  test('no speaker has reported a conflict', () => {
    const lines = lab.plan.nodes.flatMap(({ name }) => lab.logs(`speaker-${name}`).split('\n'))
    const conflicts = lines.filter(line => line.includes('addressConflict'))
    assert.deepEqual(conflicts, [])
  })
})
