/** Reads which parts of the installation exist, beside its Pods. */
import { type PodResource, validatingWebhookConfigurations, WEBHOOK_CONFIGURATION } from '../../api/index.ts'
import type { InstalledParts } from './cluster.ts'
import { factOf, tried } from './fact.ts'
import { listKind } from './kinds.ts'
import type { LiveCluster } from './live.ts'
import { accountOf } from './permission.ts'
import { frrK8sPods, podsOf } from './pods.ts'
import { lackingRoles } from './roles.ts'
import { formerWebhooks } from './webhook.ts'

type Reading = Pick<LiveCluster, 'kube' | 'namespace'>

/** `all` are the Pods of MetalLB's namespace. They say which parts belong to this installation. */
export async function readParts(live: Reading, all: readonly PodResource[] = []): Promise<InstalledParts> {
  const { kube, namespace } = live
  const pods = all.filter(({ metadata }) => metadata.deletionTimestamp === undefined)
  const [hasWebhookConfiguration, daemonSets, missingAccounts, roles] = await Promise.all([
    hasWebhooks(live),
    tried(listKind(kube, 'daemonSets', { namespace })),
    missingAccountsOf(pods, live),
    lackingRoles(live, pods),
  ])
  const agentDaemonSets = daemonSets?.filter(({ spec }) =>
    spec.template.spec.containers.some(({ name }) => name === 'return-path'),
  )
  return { hasWebhookConfiguration, agentDaemonSets, missingAccounts, lackingRoles: roles }
}

/** Older releases and the Operator Lifecycle Manager give the configuration other names. */
async function hasWebhooks({ kube, namespace }: Reading): Promise<boolean | undefined> {
  const { state } = await factOf(kube.get(validatingWebhookConfigurations, { name: WEBHOOK_CONFIGURATION }))
  if (state === 'read') return true
  const all = await tried(kube.list(validatingWebhookConfigurations))
  const isOurs = ({ metadata }: { metadata: { name: string } }) => metadata.name === WEBHOOK_CONFIGURATION
  return all && (all.some(isOurs) || formerWebhooks(all, namespace).length > 0)
}

async function missingAccountsOf(pods: readonly PodResource[], { kube, namespace }: Reading) {
  const existing = await tried(listKind(kube, 'serviceAccounts', { namespace }))
  const ours = [...podsOf('controller', pods), ...podsOf('speaker', pods), ...podsOf('return-path', pods)]
  // Kubernetes itself creates the account `default` again.
  const needed = [...new Set([...ours, ...frrK8sPods(pods)].map(accountOf))].filter(name => name !== 'default')
  return existing && needed.filter(name => !existing.some(({ metadata }) => metadata.name === name))
}
