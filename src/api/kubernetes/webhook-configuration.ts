/** admissionregistration.k8s.io/v1 ValidatingWebhookConfiguration: the fields that this project reads or writes. */
import type { KubeObject, ResourceType } from '../../core/kubernetes/object.ts'

/** The name of MetalLB's own. */
export const WEBHOOK_CONFIGURATION = 'metallb-webhook-configuration'

export interface ValidatingWebhook {
  name: string
  clientConfig: {
    url?: string
    service?: { name: string; namespace: string; path?: string; port?: number }
    /** The PEM text of the trusted CAs, in base64. */
    caBundle?: string
  }
  [field: string]: unknown
}

export interface ValidatingWebhookConfigurationResource extends KubeObject {
  webhooks?: ValidatingWebhook[]
}

export const validatingWebhookConfigurations: ResourceType<ValidatingWebhookConfigurationResource> = {
  group: 'admissionregistration.k8s.io',
  version: 'v1',
  kind: 'ValidatingWebhookConfiguration',
  plural: 'validatingwebhookconfigurations',
  namespaced: false,
}
