/** A node returns with stalled watches, and a node gets another address without a reboot. */
import assert from 'node:assert/strict'
import { before, describe, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { addressesOf, apply, client, kubectl, node, router } from '../framework/kubernetes/cluster.ts'
import { faults } from '../framework/kubernetes/faults.ts'
import { install } from '../framework/kubernetes/installation.ts'
import { arp } from '../framework/lab/harness.ts'
import { claimsDuring } from '../framework/traffic/capture.ts'
import { answersAlone, Load } from '../framework/traffic/load.ts'
import { until } from '../framework/until.ts'
import { serviceYaml, webServers } from '../framework/workloads/index.ts'

/** TCP retransmits after 13 s, and then after 26 s. */
const LINK_DOWN_MS = 15_000

const localService = (name: string) => serviceYaml('local', name, 'externalTrafficPolicy: Local')

describe('node2', () => {
  let load: Load

  before(async () => {
    await install('native')
    load = await Load.start()
  })

  test('claims only its own addresses when its link returns, although it missed a change of endpoints', async () => {
    const servers = ['node2', 'node3'].map(name => webServers(name, { 'kubernetes.io/hostname': name }))
    await apply(servers.join('') + localService('node2'))
    const [local = ''] = await addressesOf('local')
    await answersAlone('node2', local)
    await faults.inject('link-down', 'node2')
    await apply(localService('node3'))
    await Promise.all([answersAlone('node3', local), sleep(LINK_DOWN_MS)])
    const claimed = await claimsDuring(client, node('node2'), async () => {
      await faults.repair('link-down', 'node2')
      await load.ownersAreTheSame()
    })
    assert.deepEqual(claimed, load.addresses.filter(address => load.owners.get(address) === 'node2').sort())
  })

  test('leaves its addresses when it is renumbered, and takes them back once kubelet has the new address', async () => {
    const { mac } = node('node2')
    await faults.inject('node-renumbered', 'node2')
    for (const address of load.addresses)
      await until(async () => {
        const macs = await arp(router, address)
        return macs.length === 1 && macs[0] !== mac
      }, `another node alone to answer for ${address}`)

    await faults.repair('node-renumbered')
    await load.ownersAreTheSame()
    await kubectl('wait', '--for=condition=Ready', '--timeout=2m', 'pod', '--selector=component=speaker')
  })
})
