import assert from 'node:assert/strict'
import { test } from 'node:test'
import { configurationStates, crds, endpointSlices, services } from '../../../src/api/index.ts'
import { cachesOf } from '../../../src/apps/speaker/caches.ts'
import { Applier, waitFor } from '../../../src/lab/index.ts'
import { clientAndServer } from '../../framework/kube-api-contract.ts'

test('a speaker reads no Services of other types, no headless endpoints and no states of other speakers', async t => {
  const { api, informers, close } = await clientAndServer()
  t.after(close)
  await new Applier(api).apply(crds)
  const namespace = 'default'
  const specs = { balancer: { type: 'LoadBalancer' }, internal: {}, headless: { clusterIP: 'None' } }
  for (const [name, spec] of Object.entries(specs))
    await api.create(services, {
      metadata: { namespace, name },
      spec: { ...spec, selector: { app: name }, ports: [{ port: 80 }] },
    })
  for (const name of ['controller', 'speaker-a', 'speaker-b'])
    await api.create(configurationStates, { metadata: { namespace, name } })
  await waitFor(async () => (await api.list(endpointSlices)).length === 3, 'a slice for each Service')

  const caches = cachesOf(informers, namespace, 'a')
  await waitFor(() => informers.ready() === true, 'the caches')
  const names = (cache: keyof typeof caches) => caches[cache].list().map(({ metadata }) => metadata.name)
  assert.deepEqual(names('services'), ['balancer'])
  assert.match(names('endpointSlices').sort().join(), /^balancer-\w+,internal-\w+$/)
  assert.deepEqual([names('ownState'), names('controllerState')], [['speaker-a'], ['controller']])
})
