/** With `--no-fail-back` an address moves only when it has to. */
import assert from 'node:assert/strict'
import { services } from '../../../src/api/index.ts'
import { OWNER_ANNOTATION } from '../../../src/core/kubernetes/service.ts'
import type { Owners, Testbed } from '../testbed/index.ts'
import { LAYER_2, SERVICES, serviceYaml } from '../workloads/index.ts'

/** It needs an echo server of the app `echo` on node1. */
export const MANIFEST = LAYER_2 + SERVICES.map(name => serviceYaml(name, 'echo')).join('')

function addressesOf(testbed: Testbed): Promise<string[]> {
  return Promise.all(SERVICES.map(async name => (await testbed.addressesOf(name))[0]!))
}

/** The owner that the controller has recorded on each Service. */
export async function records({ kube }: Testbed): Promise<(string | undefined)[]> {
  const found = await Promise.all(SERVICES.map(name => kube.get(services, { namespace: 'default', name })))
  return found.map(service => service.metadata.annotations?.[OWNER_ANNOTATION])
}

/** Waits until each Service has a record, and none names the node that has left. Returns the owner of each address. */
export async function recordedOwners(testbed: Testbed, left?: string): Promise<Owners> {
  const nodes = await testbed.waitFor(async () => {
    const found = await records(testbed)
    return found.every(node => node !== undefined && node !== left) && found
  }, 'the records of the owners')
  return new Map((await addressesOf(testbed)).map((address, index) => [address, nodes[index]!]))
}

/** Waits until each address is answered by its owner alone, and checks that the records name the same. */
export async function noneHasMoved(testbed: Testbed, owners: Owners): Promise<void> {
  await testbed.ownersAre(owners)
  assert.deepEqual(await records(testbed), [...owners.values()])
}

/** Reboots the node. `whileOff` is called when the others have its addresses, and its result is returned. */
export async function returnMovesNothing<T>(
  testbed: Testbed,
  node: string,
  whileOff?: (owners: Owners) => Promise<T>,
): Promise<T | undefined> {
  const [owners, result] = await testbed.faults.during('reboot', node, async () => {
    const successors = await recordedOwners(testbed, node)
    return [successors, await whileOff?.(successors)] as const
  })
  const { stdout, stderr } = await testbed.metallbctl('undrain', node)
  assert.match(stdout + stderr, /is in service; other nodes keep 6 layer 2 Services/)
  await testbed.rolledOut()
  await noneHasMoved(testbed, owners)
  return result
}
