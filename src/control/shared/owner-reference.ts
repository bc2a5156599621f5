import { deployments } from '../../api/index.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'

/** The controller's Deployment owns the Secrets that the controller creates, so that uninstalling removes them. */
export function referenceToDeployment({ metadata: { name, uid = '' } }: KubeObject) {
  return { apiVersion: 'apps/v1', kind: deployments.kind, name, uid }
}
