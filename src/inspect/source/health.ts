import type { Health } from './cluster.ts'
import { installationsBeside } from './installation.ts'
import { leaseTroubleIn } from './lease.ts'
import type { LiveCluster } from './live.ts'
import { leftoverWebhooksIn, webhookTroubleIn } from './webhook.ts'

/** When the webhook is called by a dry run. `if late`: only to tell a late controller from a dead one. */
export type WebhookTest = 'always' | 'if late' | 'never'

/** @throws KubeError */
export async function readHealth(live: LiveCluster, test: WebhookTest): Promise<Health> {
  const trouble = test === 'always' ? webhookTroubleIn(live) : undefined
  const isAlive = async () => test === 'never' || (await (trouble ?? webhookTroubleIn(live))) === undefined
  const [lease, otherInstallations, webhookTrouble] = await Promise.all([
    leaseTroubleIn(live, isAlive, trouble),
    installationsBeside(live.namespace, live.kube),
    trouble,
  ])
  const health = { ...lease, otherInstallations, webhookTrouble }
  return webhookTrouble === undefined ? health : { ...health, leftoverWebhooks: await leftoverWebhooksIn(live) }
}
