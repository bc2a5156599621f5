/** Reads what may keep a process of MetalLB from the API server: its permissions, NetworkPolicies, another's Lease. */
import type { NetworkPolicyResource, PodResource } from '../../../api/index.ts'
import { selectorMatches } from '../../../core/kubernetes/labels.ts'
import type { KubeObject } from '../../../core/kubernetes/object.ts'
import { controllerTrouble, whyIdle } from '../../explain/index.ts'
import {
  CONTROLLER_LEASE,
  type Component,
  isPodAllowed,
  type LiveCluster,
  listKind,
  podsOf,
  tried,
  typeOfKind,
} from '../../source/index.ts'
import { CONFIGURATION_KINDS } from '../causes/processes.ts'
import type { Access, Denial, Direction } from '../evidence.ts'
import { type ServiceFacts, slicesOf } from '../facts.ts'

type Permission = readonly [verb: string, resource: string, group: string, scope: 'cluster' | 'namespace']

const listing = (kinds: readonly string[]) => kinds.map((kind): Permission => ['list', kind, 'metallb.io', 'namespace'])
const COMMON: readonly Permission[] = [
  ['list', 'services', '', 'cluster'],
  ['list', 'namespaces', '', 'cluster'],
  ['get', 'pods', '', 'namespace'],
]

/** Only those without which the component does no work in any mode. */
const PERMISSIONS: Readonly<Record<Component, readonly Permission[]>> = {
  controller: [...COMMON, ['update', 'services/status', '', 'cluster'], ...listing(['ipaddresspools', 'communities'])],
  speaker: [
    ...COMMON,
    ['list', 'nodes', '', 'cluster'],
    ['list', 'endpointslices', 'discovery.k8s.io', 'cluster'],
    ...listing(CONFIGURATION_KINDS),
  ],
}

type Reading = Pick<LiveCluster, 'kube' | 'namespace'>

/** Reads nothing while both components do their work. `isWaiting`: the Service has no address. */
export async function evidenceAboutAccess(live: Reading, gathered: ServiceFacts, isWaiting: boolean): Promise<Access> {
  const { kube, namespace } = live
  const { cluster, answers, clues } = gathered
  const [controller] = podsOf('controller', cluster.pods)
  const speakers = podsOf('speaker', cluster.pods)
  const isFailing = controllerTrouble(cluster) !== undefined
  const isDoubtful = (pod: PodResource) => whyIdle(pod) !== undefined || clues?.loggedErrors?.[pod.metadata.name]
  const speaker = speakers.find(isDoubtful) ?? (answers.views.length === 0 ? speakers[0] : undefined)
  const [ofController, ofSpeaker, lease, policies] = await Promise.all([
    controller && (isFailing || isWaiting) ? denialOf('controller', controller, live) : undefined,
    speaker && denialOf('speaker', speaker, live),
    isWaiting && !cluster.leftoverLease
      ? tried(kube.get(typeOfKind('leases'), { namespace, name: CONTROLLER_LEASE }))
      : undefined,
    isFailing || cluster.webhookTrouble ? tried(listKind(kube, 'networkPolicies', { namespace })) : undefined,
  ])
  // Policies apply after the cluster IP is translated.
  const apiServerPorts = slicesOf({ key: 'default/kubernetes', cluster })[0]?.ports?.flatMap(({ port }) => port ?? [])
  return {
    ...((ofController || ofSpeaker) && { denied: { controller: ofController, speaker: ofSpeaker } }),
    ...(lease?.spec?.holderIdentity && { leaseHolder: lease.spec.holderIdentity }),
    ...(controller &&
      policies?.length && { isolatedBy: isolationOf(controller, policies, apiServerPorts), apiServerPorts }),
  }
}

async function denialOf(component: Component, pod: PodResource, live: Reading): Promise<Denial | undefined> {
  const { namespace } = live
  const { serviceAccountName: name = 'default' } = pod.spec ?? {}
  const isDenied = async ([verb, path, group, scope]: Permission) => {
    const [resource, subresource] = path.split('/')
    const resourceAttributes = { verb, group, resource, subresource, ...(scope === 'namespace' && { namespace }) }
    return (await isPodAllowed(live, pod, resourceAttributes)) === false
  }
  const account = `${namespace}/${name}`
  const loss = await lossOf(name, pod, live)
  if (loss !== undefined) return { account, loss, rights: [] }
  const answers = await Promise.all(PERMISSIONS[component].map(isDenied))
  const denied = PERMISSIONS[component].filter((_, index) => answers[index])
  if (denied[0] === undefined) return undefined
  const binding = await bindingFor(component, account, denied[0][3], live)
  return { account, rights: denied.map(([verb, resource]) => `${verb} ${resource}`), binding }
}

/** A token is for the uid of its ServiceAccount. Every namespace has the account `default`. */
async function lossOf(name: string, pod: PodResource, { kube, namespace }: Reading): Promise<Denial['loss']> {
  const all = await tried(listKind(kube, 'serviceAccounts', { namespace }))
  if (!all?.length) return undefined
  const own = all.find(({ metadata }) => metadata.name === name)
  if (own === undefined) return 'deleted'
  const [created, started] = [own, pod].map(({ metadata }) => metadata.creationTimestamp)
  return created && started && created > started ? 'recreated' : undefined
}

/** MetalLB's binding that names the account, or else the one that was meant to. */
async function bindingFor(component: Component, account: string, scope: Permission[3], { kube, namespace }: Reading) {
  const kind = scope === 'cluster' ? 'clusterRoleBindings' : 'roleBindings'
  const type = typeOfKind(kind)
  const all = await tried(listKind(kube, kind, type.namespaced ? { namespace } : {}))
  const isMeant = ({ metadata: { name } }: KubeObject) =>
    type.namespaced ? name.endsWith('pod-lister') : name.includes('metallb') && name.endsWith(component)
  const own = all?.filter(isMeant).map(({ metadata, roleRef, subjects }) => ({
    name: `${type.kind} ${metadata.name}`,
    role: `${roleRef.kind} ${roleRef.name}`,
    accounts: (subjects ?? []).map(subject => `${subject.namespace ?? namespace}/${subject.name}`),
  }))
  return own && (own.find(({ accounts }) => accounts.includes(account)) ?? own[0] ?? type.kind)
}

const WEBHOOK_PORTS = [9443, 'webhook-server']
const USUAL_API_SERVER_PORTS = [443, 6443]

/** Peers are not compared, so a rule with the port counts as enough. */
function isolationOf(
  { metadata: { labels = {} } }: PodResource,
  policies: readonly NetworkPolicyResource[],
  apiServerPorts = USUAL_API_SERVER_PORTS,
) {
  const needed = { ingress: WEBHOOK_PORTS, egress: apiServerPorts }
  const by = (direction: Direction) => {
    const limiting = policies.filter(
      ({ spec: { podSelector = {}, policyTypes = ['Ingress'] } = {} }) =>
        selectorMatches(podSelector, labels) && policyTypes.some(type => type.toLowerCase() === direction),
    )
    const isAllowed = limiting
      .flatMap(({ spec }) => spec?.[direction] ?? [])
      .some(({ ports = [{}] }) =>
        ports.some(({ port }) => port === undefined || needed[direction].some(one => one === port)),
      )
    return isAllowed ? [] : limiting.map(({ metadata }) => metadata.name)
  }
  return { ingress: by('ingress'), egress: by('egress') }
}
