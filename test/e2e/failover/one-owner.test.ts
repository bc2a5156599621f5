/** Exactly one node answers for an address, also while speakers have different configurations. */
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { configurationStates, nodes } from '../../../src/api/index.ts'
import { type Lab, startLab, waitFor } from '../../../src/lab/index.ts'
import { setPort } from '../../framework/faults/network.ts'
import {
  addressOf,
  arp,
  isAnswered,
  isAnsweredAlone,
  sendsTo,
  waitForOwner,
  whyNoLab,
} from '../../framework/lab/harness.ts'
import {
  passwordYaml,
  peerYaml,
  podYaml,
  poolYaml,
  resourceYaml,
  serviceYaml,
} from '../../framework/workloads/index.ts'

const skip = whyNoLab() ?? false
const NAMESPACE = 'metallb-system'
const only = (node: string) => `{ matchLabels: { kubernetes.io/hostname: ${node} } }`
const POOL = poolYaml('lan', '192.168.10.200-192.168.10.209')
/** A peer of node2 only, so that only its speaker needs the Secret. */
const PEER =
  passwordYaml('tor-password', 'not-a-real-one') +
  peerYaml('tor', '192.168.10.1', `passwordSecret: { name: tor-password }, nodeSelectors: [${only('node2')}]`)
/** Time until a speaker detects by pings and keepalives that it has lost the API server. */
const OUTAGE_DETECTED_MS = 120_000
const advertisement = (selector: string) => resourceYaml('L2Advertisement', 'lan', `nodeSelectors: [${selector}]`)

describe('exactly one node answers', { skip }, () => {
  let lab: Lab
  let address: string

  before(async () => {
    lab = await startLab({ name: 'oneowner' })
    await lab.apply(
      POOL + PEER + advertisement(only('node2')) + podYaml('web-0', 'web', 'node3') + serviceYaml('web', 'web'),
    )
    address = await addressOf(lab)
    await isAlone('node2')
  })
  after(() => lab?.close())

  const answering = () => arp(lab.client, address)
  const isAlone = (node: string, timeoutMs = 10_000) =>
    waitFor(() => isAnsweredAlone(lab.client, address, lab.node(node)), `${node} alone to answer`, timeoutMs)
  const stateOf = (node: string) => lab.kube.get(configurationStates, { namespace: NAMESPACE, name: `speaker-${node}` })

  /** Waits for the node that wins the pool's first address, because the former owner still answers for a moment. */
  async function selectAllNodes(): Promise<string> {
    await lab.apply(advertisement(''))
    await isAlone('node2')
    return 'node2'
  }

  test('while a speaker lacks the Secret of its BGP peer, which its ConfigurationState reports', async () => {
    await lab.kubectl(['delete', 'secret', 'tor-password', '-n', NAMESPACE])
    const isInvalid = async () => (await stateOf('node2')).status?.result === 'Invalid'
    await waitFor(isInvalid, 'the speaker of node2 to report the missing Secret')
    await lab.apply(advertisement(only('node1')))
    await isAlone('node1')
    const { status } = await stateOf('node2')
    assert.match(status?.errorSummary ?? '', /secret ref not found for peer config "metallb-system"\/"tor"/)
  })

  test('while the Node object of the owner is deleted, and after it is created again', async () => {
    const owner = await selectAllNodes()
    const { metadata, spec, status } = await lab.kube.get(nodes, { name: owner })
    await lab.kubectl(['delete', 'node', owner])
    const others = lab.plan.nodes.filter(({ name }) => name !== owner).map(({ name }) => lab.node(name).mac)
    await waitFor(async () => others.includes((await answering()).join()), 'another node alone to answer', 10_000)
    const { name, labels = {} } = metadata
    await lab.kube.create(nodes, { metadata: { name, labels }, spec, status })
    await isAlone(owner)
  })

  test('when the configuration changes while a speaker has lost the API server, and after it is back', async () => {
    await lab.apply(advertisement(only('node2')))
    await isAlone('node2')
    await lab.cut('node2', ['mgmt'])
    await lab.apply(advertisement(only('node1')))
    await waitFor(async () => (await answering()).length === 2, 'both nodes to answer')
    await isAlone('node1', OUTAGE_DETECTED_MS)
    assert.match(lab.logs('speaker-node2'), /"event":"apiServerLost".*"owner":"node1"/)
    await lab.heal()
    await isAlone('node1')
    await selectAllNodes()
  })

  /** The MAC addresses in all address conflicts that speakers have logged. */
  const conflicts = () => {
    const event = /"event":"addressConflict".*"senderMAC":"([^"]+)"/g
    return lab.plan.nodes.flatMap(({ name }) => [...lab.logs(`speaker-${name}`).matchAll(event)].map(([, mac]) => mac))
  }
  /**
   * Causes a conflict with the client. Speakers report conflicts in order, so earlier ones with speakers would appear
   * too.
   */
  async function expectConflictWithClientOnly(): Promise<void> {
    const before = conflicts().length
    await waitFor(async () => {
      await lab.client.exec(['arping', '-U', '-P', '-c', '1', '-w', '0.1', '-i', 'eth0', '-S', address, address])
      return conflicts().length > before
    }, 'the conflict with the client in a log')
    assert.deepEqual([...new Set(conflicts())], [lab.client.mac])
  }

  test('when a node that was cut off returns, without reports of address conflicts between speakers', async () => {
    const owner = await waitForOwner(lab, address)
    await lab.cut(owner)
    const newOwner = await waitFor(async () => (await answering())[0], 'another node to answer')
    assert.notEqual(newOwner, lab.node(owner).mac)
    await lab.heal()
    await isAlone(owner)
    await expectConflictWithClientOnly()
  })

  test("when the owner's switch port forwards again, and the client learns it without asking", async () => {
    const owner = await waitForOwner(lab, address)
    const clientUsesOwner = () => sendsTo(lab.client, address, lab.node(owner))
    assert.ok(await isAnswered(lab.client, `http://${address}/`, 10_000))
    await waitFor(clientUsesOwner, `the client to use ${owner}`)
    const logged = lab.logs(`speaker-${owner}`).length
    await setPort(lab.plan, owner, 'nomaster') // the carrier stays up
    await waitFor(async () => !(await clientUsesOwner()), 'the client to use another node')
    const isAloneInItsView = () => lab.logs(`speaker-${owner}`).slice(logged).split('"NodeLeave"').length > 2
    await waitFor(isAloneInItsView, `${owner} to drop both other nodes`, 30_000)
    await setPort(lab.plan, owner, 'master br0')
    await waitFor(clientUsesOwner, `the client to use ${owner} again`, 10_000)
    await isAlone(owner) // the other node still answers for a moment
  })

  test('when all speakers restart together, without reports of address conflicts between speakers', async () => {
    const owner = await waitForOwner(lab, address)
    await lab.apply(PEER) // a speaker that starts without the Secret stays unready
    await Promise.all(lab.plan.nodes.map(({ name }) => lab.restartSpeaker(name)))
    await isAlone(owner)
    await expectConflictWithClientOnly()
  })
})
