/** Creates the patches that make API servers trust our CA. */
import type { CustomResourceDefinition, ValidatingWebhookConfigurationResource } from '../../../api/index.ts'
import type { ObjectMeta } from '../../../core/kubernetes/object.ts'

export const CONVERTED_CRD = 'bgppeers.metallb.io'

/** A merge patch (RFC 7396) that fails if another client has written the object in the meantime. */
export interface BundlePatch {
  readonly metadata: Pick<ObjectMeta, 'resourceVersion'>
}

/** Undefined if every entry already has the bundle (in base64). A merge patch replaces the whole list. */
export function patchWebhooks(
  { metadata, webhooks = [] }: ValidatingWebhookConfigurationResource,
  caBundle: string,
): BundlePatch | undefined {
  if (webhooks.every(({ clientConfig }) => clientConfig?.caBundle === caBundle)) return undefined
  const injected = webhooks.map(webhook => ({ ...webhook, clientConfig: { ...webhook.clientConfig, caBundle } }))
  return { metadata: { resourceVersion: metadata.resourceVersion }, webhooks: injected } as BundlePatch
}

/** Undefined if the bundle is already there, or no webhook converts the kind. */
export function patchConversion(
  { metadata, spec }: CustomResourceDefinition,
  caBundle: string,
): BundlePatch | undefined {
  const clientConfig = spec?.conversion?.webhook?.clientConfig
  if (clientConfig === undefined || clientConfig.caBundle === caBundle) return undefined
  const conversion = { webhook: { clientConfig: { caBundle } } }
  return { metadata: { resourceVersion: metadata.resourceVersion }, spec: { conversion } } as BundlePatch
}

/**
 * The names by which API servers call Services of this namespace, without duplicates. The certificate must contain
 * them.
 */
export function calledNames(
  { webhooks = [] }: Partial<ValidatingWebhookConfigurationResource>,
  { spec }: Partial<CustomResourceDefinition>,
  namespace: string,
): Set<string> {
  const configs = [...webhooks.map(({ clientConfig }) => clientConfig), spec?.conversion?.webhook?.clientConfig]
  const called = configs.flatMap(config => config?.service ?? []).filter(service => service.namespace === namespace)
  return new Set(called.map(({ name }) => `${name}.${namespace}.svc`))
}
