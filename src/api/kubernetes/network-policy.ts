/** networking.k8s.io/v1 NetworkPolicy: the fields that this project reads. */
import type { LabelSelector } from '../../core/kubernetes/labels.ts'
import type { KubeObject, ResourceType } from '../../core/kubernetes/object.ts'

export interface NetworkPolicyResource extends KubeObject {
  spec?: { podSelector?: LabelSelector; policyTypes?: string[]; ingress?: PolicyRule[]; egress?: PolicyRule[] }
}

/** An absent or empty list allows everything. */
export interface PolicyRule {
  from?: { ipBlock?: { cidr: string; except?: string[] } }[]
  ports?: { protocol?: string; port?: number | string; endPort?: number }[]
}

export const networkPolicies: ResourceType<NetworkPolicyResource> = {
  group: 'networking.k8s.io',
  version: 'v1',
  kind: 'NetworkPolicy',
  plural: 'networkpolicies',
  namespaced: true,
}
