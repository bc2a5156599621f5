import { leases } from '../../../src/api/index.ts'
import { kube, NAMESPACE, podsOf } from '../../framework/kubernetes/cluster.ts'

/** The node of the controller that holds the Lease. */
export async function nodeOfActiveController(): Promise<string | undefined> {
  const { spec } = await kube.get(leases, { namespace: NAMESPACE, name: 'metallb-controller' })
  const controllers = await podsOf('controller')
  return controllers.find(({ metadata }) => spec?.holderIdentity?.startsWith(`${metadata.name}_`))?.spec?.nodeName
}
