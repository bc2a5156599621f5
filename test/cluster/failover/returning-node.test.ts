/** A node returns with stalled watches, and a node gets another address without a reboot. */
import { after, before, describe, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { kubectl } from '../../framework/kubernetes/cluster.ts'
import { claimsOnlyItsOwn, cutOff, survivesRenumbering } from '../../framework/scenarios/returning-node.ts'
import { startTestbed, type Testbed } from '../../framework/testbed/index.ts'
import { Load } from '../../framework/traffic/load.ts'
import { webServers } from '../../framework/workloads/index.ts'

/** TCP retransmits after 13 s, and then after 26 s. */
const LINK_DOWN_MS = 15_000

describe('node2', () => {
  let testbed: Testbed
  let load: Load

  before(async () => {
    testbed = await startTestbed({ name: 'returning' })
    load = await Load.start()
    await testbed.apply(['node2', 'node3'].map(name => webServers(name, { 'kubernetes.io/hostname': name })).join(''))
  })
  after(() => testbed?.close())

  test('claims only its own addresses when its link returns, although it missed a change of endpoints', async () => {
    await cutOff(testbed, () => sleep(LINK_DOWN_MS))
    await claimsOnlyItsOwn(testbed, load.owners)
  })

  test('leaves its addresses when it is renumbered, and takes them back once kubelet has the new address', async () => {
    await survivesRenumbering(testbed, load.owners)
    await kubectl('wait', '--for=condition=Ready', '--timeout=2m', 'pod', '--selector=component=speaker')
  })
})
