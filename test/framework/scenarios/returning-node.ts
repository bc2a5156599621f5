/**
 * node2 claims no address of another node after it was cut off, or when its own address changes. The apps `node2` and
 * `node3` each need a Pod on that node. `owners` has the node of each address in the healthy cluster.
 */
import assert from 'node:assert/strict'
import type { Owners, Testbed } from '../testbed/index.ts'
import { claimsDuring } from '../traffic/capture.ts'
import { serviceYaml } from '../workloads/index.ts'

export function addressesOfNode2(owners: Owners): string[] {
  return [...owners.keys()].filter(address => owners.get(address) === 'node2').sort()
}

async function moveLocalEndpoint(testbed: Testbed, node: string): Promise<void> {
  await testbed.apply(serviceYaml('local', node, 'externalTrafficPolicy: Local'))
  const [address = ''] = await testbed.addressesOf('local')
  await testbed.answersAlone(address, node)
}

/** Takes the link of node2 down, and waits for `absence`. Meanwhile its Service with policy Local moves to node3. */
export async function cutOff(testbed: Testbed, absence: () => Promise<unknown>): Promise<void> {
  await moveLocalEndpoint(testbed, 'node2')
  await testbed.faults.inject('link-down', 'node2')
  await Promise.all([moveLocalEndpoint(testbed, 'node3'), absence()])
}

/** Brings the link back. */
export async function claimsOnlyItsOwn(testbed: Testbed, owners: Owners): Promise<void> {
  const claimed = await claimsDuring(testbed.client, testbed.node('node2'), async () => {
    await testbed.faults.repair('link-down', 'node2')
    await testbed.ownersAre(owners)
  })
  assert.deepEqual(claimed, addressesOfNode2(owners))
}

/** `beforeReport` is called when the others have the addresses, and Kubernetes does not know the node's new one. */
export async function survivesRenumbering(testbed: Testbed, owners: Owners, beforeReport = () => {}): Promise<void> {
  await testbed.faults.during('node-renumbered', 'node2', async () => {
    await Promise.all([...owners.keys()].map(address => testbed.answersAlone(address, 'node1', 'node3')))
    beforeReport()
  })
  await testbed.ownersAre(owners)
}
