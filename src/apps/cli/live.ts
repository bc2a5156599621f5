/** Opens the cluster that the flags name. */
import { type Access, Connection, KubeClient, loadAccess } from '../../adapters/kube/index.ts'
import { systemClock as clock } from '../../adapters/system/clock.ts'
import { systemRandom as random } from '../../adapters/system/random.ts'

/** The cluster, from the flags of the command. A string is the path of the kubeconfig. */
export type ClusterChoice = string | undefined | { readonly kubeconfig?: string; readonly context?: string }

/** Returns a client for the cluster, and the credentials. @throws CredentialsError */
export async function openCluster(choice: ClusterChoice): Promise<{ access: Access; kube: KubeClient }> {
  const access = await loadAccess(typeof choice === 'object' ? choice : { kubeconfig: choice })
  return { access, kube: new KubeClient(new Connection({ access, clock }), random) }
}
