/** Events for pending Services in a cluster without pools. */
import { test } from 'node:test'
import { configMaps } from '../../../api/index.ts'
import { ServiceSetup } from '../../../testing/controller/service-setup.ts'

test('one event says that there are no pools', async () => {
  const setup = await ServiceSetup.of([])
  await setup.put('A')
  await setup.put('A', { app: 'edited' })
  setup.expectEvents(
    'A',
    'Warning AllocationFailed Failed to allocate IP for "d/A": there are no address pools: create an IPAddr',
  )
})

test('the event names a ConfigMap from before MetalLB 0.13, also if it is created later', async () => {
  const setup = await ServiceSetup.of([])
  await setup.put('A')
  const data = { config: 'address-pools:\n- name: default\n  protocol: layer2\n' }
  setup.kube.put(configMaps, { metadata: { namespace: 'metallb-system', name: 'config' }, data })
  await setup.settle()
  const failed = 'Warning AllocationFailed Failed to allocate IP for "d/A": there are no address pools: '
  setup.expectEvents(
    'A',
    failed,
    `${failed}ConfigMap metallb-system/config is not read since MetalLB 0.13, "metallbctl conv`,
  )
})
