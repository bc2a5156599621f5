/** The contract of the fake and of the lab's API server holds for a real one. */
import { loadAccess } from '../../../src/adapters/kube/index.ts'
import { secrets, services } from '../../../src/api/index.ts'
import type { ResourceType } from '../../../src/core/kubernetes/object.ts'
import { clientOf, kubeContract } from '../../framework/kube-api-contract.ts'

kubeContract('Kubernetes', async () => {
  const client = clientOf(await loadAccess({ kubeconfig: process.env.KUBECONFIG }))
  const leftovers = { namespace: 'default', fieldSelector: 'metadata.name!=kubernetes' }
  for (const type of [secrets, services] as ResourceType[])
    for (const { metadata } of await client.api.list(type, leftovers)) await client.api.delete(type, metadata)
  return client
})
