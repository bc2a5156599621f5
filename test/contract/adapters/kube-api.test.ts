import { FakeKube } from '../../../src/testing/kubernetes/fake-kube.ts'
import { clientAndServer, kubeContract } from '../../framework/kube-api-contract.ts'

kubeContract('fake', async () => {
  const api = new FakeKube()
  return { api, informer: (type, options) => api.informer(type, options), close: async () => {} }
})

kubeContract('client and API server', clientAndServer)
