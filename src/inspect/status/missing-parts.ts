/** Parts of the installation that are missing. Each is a failure, also while all Services still work. */
import { type PodResource, WEBHOOK_CONFIGURATION } from '../../api/index.ts'
import { shortList } from '../../core/text/words.ts'
import { controllersNotDeleted, expectedOn, namespaceOf, whyExcluded } from '../diagnose/index.ts'
import { membersOf } from '../explain/index.ts'
import { accountOf, type Cluster, type LackingRole, podsOf, settingOf } from '../source/index.ts'
import type { Found } from './problem-row.ts'

const INSTALL_AGAIN = 'apply the chart or the manifests of the installed version again'
/** A speaker with one of these flags counts on a node agent beside it. */
const AGENT_FLAGS = ['keep-connections-port', 'avoid-dead-nodes-port']

export function missingParts(cluster: Cluster): Found[] {
  const found = [...ofWebhook(cluster), ...ofAccounts(cluster), ...ofRoles(cluster), ...ofNodeAgent(cluster)]
  return found.map(problem => ({ status: 'fail', fix: INSTALL_AGAIN, ...problem }))
}

/** The parts that could not be read, for lack of a permission or because the objects come from files. */
export function uncheckedParts(cluster: Cluster): string[] {
  const { parts = {}, pods } = cluster
  // Without the Pods, the summary says already that nothing is known about the installation.
  if (pods === undefined) return []
  return [
    ...(parts.hasWebhookConfiguration === undefined && servesWebhooks(cluster) ? ['the webhook configuration'] : []),
    ...(parts.missingAccounts === undefined ? ['the ServiceAccounts'] : []),
    ...(parts.lackingRoles === undefined ? ['the Roles'] : []),
    ...(parts.agentDaemonSets === undefined ? ["the node agent's DaemonSet"] : []),
  ]
}

type Missing = Omit<Found, 'status'>

function servesWebhooks(cluster: Cluster): boolean {
  const modes = controllersNotDeleted(cluster).map(pod => settingOf(pod, 'webhook-mode'))
  return modes.length > 0 && !modes.includes('disabled')
}

function ofWebhook(cluster: Cluster): Missing[] {
  if (cluster.parts?.hasWebhookConfiguration !== false || !servesWebhooks(cluster)) return []
  return [
    {
      part: 'controller',
      code: 'webhookMissing',
      summary:
        `the ValidatingWebhookConfiguration ${WEBHOOK_CONFIGURATION} is missing, ` +
        'so the API server accepts a configuration that is not valid',
      fix: `${INSTALL_AGAIN}; to do without it, give the controller --webhook-mode=disabled`,
    },
  ]
}

function ofAccounts(cluster: Cluster): Missing[] {
  return (cluster.parts?.missingAccounts ?? []).map(account => ({
    part: partOf(account, cluster),
    code: 'serviceAccountMissing',
    summary: `the ServiceAccount ${account} is missing, so the API server refuses the tokens of its Pods`,
    fix: `${INSTALL_AGAIN}, and then replace these Pods`,
  }))
}

function ofRoles(cluster: Cluster): Missing[] {
  return (cluster.parts?.lackingRoles ?? []).map(role => ({
    part: partOf(role.account, cluster),
    code: 'roleMissing',
    summary: `${faultOf(role)}, so the ServiceAccount ${role.account} may not ${role.denied}`,
  }))
}

function faultOf({ kind, name, fault }: LackingRole): string {
  switch (fault) {
    case 'no role':
      return `the ${kind} ${name} is missing`
    case 'no binding':
      return `the ${kind}Binding for ${name} is missing`
    case undefined:
      return `the ${kind} for ${name} or its binding is missing or incomplete`
  }
}

function partOf(account: string, { pods }: Cluster): Found['part'] {
  return podsOf('controller', pods).some(pod => accountOf(pod) === account) ? 'controller' : 'speakers'
}

function ofNodeAgent(cluster: Cluster): Missing[] {
  const { absent } = membersOf(cluster)
  const placed = new Set(podsOf('return-path', cluster.pods).flatMap(({ spec }) => spec?.nodeName ?? []))
  const [daemonSet] = cluster.parts?.agentDaemonSets ?? []
  const fitting = new Set(expectedOn(cluster, daemonSet?.spec.template.spec ?? {}))
  // Users may keep the agent from some nodes. Nobody installs it to run on none.
  const isWantedOn = (node: string) => daemonSet !== undefined && (placed.size === 0 || fitting.has(node))
  const lacking = podsOf('speaker', cluster.pods).flatMap(pod => {
    const node = pod.spec?.nodeName
    if (node === undefined || absent.has(node) || placed.has(node)) return []
    return countsOnAgent(pod) || isWantedOn(node) ? node : []
  })
  if (lacking[0] === undefined) return []
  const { cause, fix } = whyNoAgent(lacking[0], cluster)
  const where = placed.size === 0 ? 'runs on no node' : `does not run on ${shortList(lacking)}`
  const summary = `the node agent ${where}${cause ? `: ${cause}` : ''}`
  return [{ part: 'speakers', code: 'nodeAgentMissing', summary, fix, nodes: lacking }]
}

function countsOnAgent(speaker: PodResource): boolean {
  return AGENT_FLAGS.some(flag => Number(settingOf(speaker, flag)) > 0)
}

function whyNoAgent(name: string, cluster: Cluster): { cause?: string; fix: string } {
  const daemonSets = cluster.parts?.agentDaemonSets
  if (daemonSets?.length === 0) return { cause: 'its DaemonSet is missing', fix: INSTALL_AGAIN }
  const kubectl = `kubectl -n ${namespaceOf(cluster)}`
  if (daemonSets === undefined) return { fix: `${kubectl} get daemonsets` }
  const { metadata, spec } = daemonSets[0]!
  const node = cluster.snapshot.nodes?.find(one => one.metadata.name === name)
  const exclusion = node && whyExcluded(spec.template.spec, node, `DaemonSet ${metadata.name}`)
  return exclusion ?? { fix: `${kubectl} describe daemonset ${metadata.name}, and its Pods` }
}
