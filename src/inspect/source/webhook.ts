/** Tests by a dry run whether the API server can reach MetalLB's webhook, and finds those of a former release. */
import {
  type ValidatingWebhookConfigurationResource,
  validatingWebhookConfigurations,
  WEBHOOK_CONFIGURATION,
} from '../../api/index.ts'
import { tried } from './fact.ts'
import type { LiveCluster } from './live.ts'

const POOL_PATH = '/validate-metallb-io-v1beta1-ipaddresspool'

/** The address is one for documentation (RFC 5737). */
const POOL = {
  apiVersion: 'metallb.io/v1beta1',
  kind: 'IPAddressPool',
  metadata: { generateName: 'webhook-test-' },
  spec: { addresses: ['198.51.100.1/32'], autoAssign: false },
}

/** The API server's error. Undefined if it reaches the webhook, or the user may not create pools. @throws KubeError */
export async function webhookTroubleIn({
  http,
  namespace,
}: Pick<LiveCluster, 'http' | 'namespace'>): Promise<string | undefined> {
  const path = `/apis/metallb.io/v1beta1/namespaces/${encodeURIComponent(namespace)}/ipaddresspools?dryRun=All`
  const { status, text } = await http.request({ method: 'POST', path, body: JSON.stringify(POOL) })
  // The Status has only the reason InternalError, as for a failure of etcd. Only its text tells the two apart.
  return status < 500 ? undefined : /failed calling webhook[^:]*: (.*)/.exec(messageIn(text))?.[1]
}

/**
 * The configurations that send pools to a webhook in MetalLB's namespace under another name than ours, as MicroK8s's
 * add-on of 0.13 did. Our controller renews only its own caBundle, so these refuse every change.
 */
export function formerWebhooks(all: readonly ValidatingWebhookConfigurationResource[], namespace: string): string[] {
  return all
    .filter(({ metadata }) => metadata.name !== WEBHOOK_CONFIGURATION)
    .filter(({ webhooks = [] }) =>
      webhooks.some(({ clientConfig: { service } }) => service?.namespace === namespace && service.path === POOL_PATH),
    )
    .map(({ metadata }) => metadata.name)
}

/** Empty while our own configuration is missing, because the former release is then the one that runs. */
export async function leftoverWebhooksIn({ kube, namespace }: LiveCluster): Promise<string[]> {
  const all = (await tried(kube.list(validatingWebhookConfigurations))) ?? []
  return all.some(({ metadata }) => metadata.name === WEBHOOK_CONFIGURATION) ? formerWebhooks(all, namespace) : []
}

/** Of the Status with which the API server refuses a request. */
export function messageIn(text: string): string {
  try {
    return String((JSON.parse(text) as { message?: unknown }).message)
  } catch {
    return text
  }
}
