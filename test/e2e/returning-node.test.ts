/** A node that was cut off, or whose address has changed, claims no address of another node. */
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { pods, services } from '../../src/api/index.ts'
import { type Lab, must, SERVICE_RANGE, startLab, waitFor } from '../../src/lab/index.ts'
import { sh } from '../framework/lab/commands.ts'
import { arp, whyNoLab } from '../framework/lab/harness.ts'
import { claimsDuring } from '../framework/traffic/capture.ts'
import { layer2Yaml, podYaml, serviceYaml } from '../framework/workloads/index.ts'

const POOL = layer2Yaml('lan', SERVICE_RANGE)
/** With so many, each node has an address. */
const SERVICES = ['a', 'b', 'c', 'd', 'e', 'f']

describe('node2', { skip: whyNoLab() ?? false }, () => {
  let lab: Lab
  const addresses: string[] = []
  /** Those of node2. */
  const own: string[] = []
  /** Of the Service with policy Local. */
  let local: string

  async function createService(name: string, app: string, spec?: string): Promise<string> {
    await lab.apply(serviceYaml(name, app, spec))
    const read = async () => (await lab.kube.get(services, { namespace: 'default', name })).status?.loadBalancer
    return waitFor(async () => (await read())?.ingress?.[0]?.ip, `an address for ${name}`)
  }

  /** Waits until exactly one node answers, and it is one of these. */
  function answersAlone(address: string, ...nodes: string[]) {
    const macs = nodes.map(name => lab.node(name).mac)
    const isAlone = async () => macs.includes((await arp(lab.client, address)).join())
    return waitFor(isAlone, `one of ${nodes} alone to answer for ${address}`, 30_000)
  }

  async function moveLocalEndpoint(node: string): Promise<void> {
    const body = { spec: { selector: { app: node } } }
    await lab.kube.patch(services, { namespace: 'default', name: 'local' }, { type: 'merge', body })
    await answersAlone(local, node)
  }

  /** Cuts node2 off until it takes every address for its own. Meanwhile its Local address moves to node3. */
  async function cutOff(): Promise<void> {
    await moveLocalEndpoint('node2')
    const logged = lab.logs('speaker-node2').length
    await lab.cut('node2', ['lan', 'mgmt'])
    await moveLocalEndpoint('node3')
    const hasDroppedBoth = () => lab.logs('speaker-node2').slice(logged).split('suspect timeout').length > 2
    await waitFor(hasDroppedBoth, 'node2 to drop both other nodes')
  }

  const plugIn = () => must(['ip', '-n', lab.plan.switch, 'link', 'set', 'node2', 'up'])

  function claimsAfter(repair: () => Promise<unknown>): Promise<string[]> {
    return claimsDuring(lab.client, lab.node('node2'), async () => {
      await repair()
      for (const address of own) await answersAlone(address, 'node2')
    })
  }

  before(async () => {
    lab = await startLab({ name: 'returning', notReadyAfterMs: 600_000 })
    await lab.apply(POOL + ['node2', 'node3'].map(node => podYaml(`on-${node}`, node, node)).join(''))
    for (const name of SERVICES) addresses.push(await createService(name, 'node3'))
    local = await createService('local', 'node2', 'externalTrafficPolicy: Local')
    for (const address of addresses)
      if ((await waitFor(() => lab.owner(address), 'an owner')) === 'node2') own.push(address)
    assert.notDeepEqual(own, [])
  })
  after(() => lab?.close())

  test('claims only its own addresses when its link returns', async () => {
    await cutOff()
    assert.deepEqual(await claimsAfter(() => lab.heal()), own)
  })

  test('announces its own addresses without the others when the switch has rebooted', async () => {
    const resumed = () => lab.logs('speaker-node2').match(/.*"linkResumed".*/)?.[0]
    assert.equal(resumed(), undefined, 'so far the others had taken its addresses')
    const logged = lab.logs('speaker-node2').length
    for (const node of ['node2', 'node1', 'node3']) await lab.cut(node, ['lan', 'mgmt'])
    await waitFor(() => lab.logs('speaker-node2').includes('serviceAnnounced', logged), 'node2 to take other addresses')
    await plugIn()
    await answersAlone(own[0]!, 'node2')
    assert.equal(JSON.parse(await waitFor(resumed, 'the log line')).addresses, own.length)
    await lab.heal()
  })

  test('takes only what nobody else serves when it returns and no node reaches the API server', async t => {
    await cutOff()
    await lab.apiserver.stop()
    t.after(async () => {
      await lab.apiserver.start()
      await lab.heal()
    })
    assert.deepEqual(await claimsAfter(plugIn), own)
  })

  test('leaves its addresses to the others when it is renumbered, and restarts when its Pod is', async () => {
    const node = lab.node('node2')
    const podIP = '192.168.10.42'
    await sh(node, `ip address delete ${node.address}/24 dev eth0; ip address add ${podIP}/24 dev eth0`)
    for (const address of addresses) await answersAlone(address, 'node1', 'node3')
    assert.doesNotMatch(lab.logs('speaker-node2'), /starting shutdown/)
    const body = { status: { podIP, podIPs: [{ ip: podIP }] } }
    await lab.kube.patch(
      pods,
      { namespace: 'metallb-system', name: 'speaker-node2' },
      { type: 'merge', body },
      'status',
    )
    await waitFor(() => lab.logs('speaker-node2').includes('starting shutdown'), 'the speaker to end')
  })
})
