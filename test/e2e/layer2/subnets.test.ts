/** Services on a second network, to which not every node has a working link. */
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { type Lab, must, startLab } from '../../../src/lab/index.ts'
import { eventually } from '../../framework/eventually.ts'
import { metallbctlOnNode, metricsOf } from '../../framework/lab/commands.ts'
import { whyNoLab } from '../../framework/lab/harness.ts'
import { layer2Yaml, podYaml, serviceYaml } from '../../framework/workloads/index.ts'

const ADDRESSES = [200, 201, 202, 203].map(host => `198.51.100.${host}`)

describe('nodes without the subnet', { skip: whyNoLab() ?? false }, () => {
  let lab: Lab
  const ip = (machine: string, words: string) => must(['ip', '-n', lab.netns(machine), ...words.split(' ')])

  async function plug(machine: string, host: number): Promise<void> {
    await ip('switch', `link add dmz-${machine} up master dmz type veth peer name eth1 netns ${lab.netns(machine)}`)
    await ip(machine, `address add 198.51.100.${host}/24 dev eth1`)
    await ip(machine, 'link set eth1 up')
  }

  /** Waits until each address has one owner, these nodes are the owners, and the client reaches all addresses. */
  const servedBy = (...nodes: string[]) =>
    eventually(async () => {
      await ip('client', 'neigh flush dev eth1') // a new link counts when it has heard a request
      for (const address of ADDRESSES)
        assert.equal((await lab.client.exec(['curl', '-sfm', '2', `http://${address}`])).code, 0, address)
      const metrics = await Promise.all(lab.plan.nodes.map(({ name }) => metricsOf(lab.node(name))))
      const owners = [...metrics.join('').matchAll(/^metallb_speaker_announced.*node="(\w+)"/gm)].map(one => one[1])
      assert.deepEqual([owners.length, [...new Set(owners)]], [ADDRESSES.length, nodes])
    })

  before(async () => {
    lab = await startLab({ name: 'subnets' })
    await ip('switch', 'link add dmz up type bridge')
    await plug('client', 2)
    await plug('node1', 11)
    const services = [...'abcd'].map(name => serviceYaml(name, 'web'))
    await lab.apply(layer2Yaml('dmz', '198.51.100.200/30') + podYaml('web', 'web', 'node1') + services.join(''))
  })
  after(() => lab?.close())

  test('the only node on the network announces all addresses, and explain says why', async () => {
    await servedBy('node1')
    const { stdout } = await metallbctlOnNode(lab, ['explain', 'service', 'default/a', '-o', 'json'])
    assert.match(stdout, /node node2 has no working link in 198\.51\.100\.0\/24/)
  })

  test('a node gets addresses with its link, and loses them with its carrier', async () => {
    await plug('node2', 12)
    await servedBy('node1', 'node2')
    await ip('switch', 'link set dmz-node1 down')
    await servedBy('node2')
  })

  test('an owner without the subnet has an event and a gauge, until it has the link again', async () => {
    await lab.apply(serviceYaml('a', 'web', 'externalTrafficPolicy: Local'))
    await eventually(async () => {
      assert.match((await lab.kubectl(['get', 'events'])).stdout, /Warning +ownerOffNetwork.*node node1 announces/)
      assert.match(await metricsOf(lab.node('node1')), /^metallb_speaker_services_off_network 1$/m)
    })
    await ip('switch', 'link set dmz-node1 up')
    await servedBy('node1', 'node2')
    assert.match(await metricsOf(lab.node('node1')), /^metallb_speaker_services_off_network 0$/m)
  })
})
