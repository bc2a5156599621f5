/** Finds the Roles and bindings that MetalLB's Pods lack. */
import type { PodResource } from '../../api/index.ts'
import { groupBy } from '../../core/collections/group-by.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import type { LackingRole } from './cluster.ts'
import { factOf, tried } from './fact.ts'
import { listKind, typeOfKind } from './kinds.ts'
import type { LiveCluster } from './live.ts'
import { accountOf, isPodAllowed } from './permission.ts'
import { frrK8sPods, isFlagOn, podsOf } from './pods.ts'

type Reading = Pick<LiveCluster, 'kube' | 'namespace'>
type Permission = readonly [verb: string, resource: string, group?: string]

interface Expected {
  readonly kind: LackingRole['kind']
  /** The chart, the manifests and the operator put different words around it, in the names of role and binding. */
  readonly name: string
  readonly podsAmong: (pods: readonly PodResource[]) => readonly PodResource[]
  /** The role counts as present if one of these is allowed. Upstream's releases give at least one too. */
  readonly gives: readonly [Permission, ...Permission[]]
}

const controllers = (pods: readonly PodResource[]) => podsOf('controller', pods)
const speakers = (pods: readonly PodResource[]) => podsOf('speaker', pods)
const agents = (pods: readonly PodResource[]) => podsOf('return-path', pods)
const controllersWith = (flag: string) => (pods: readonly PodResource[]) =>
  controllers(pods).filter(pod => isFlagOn(pod, flag))

const EXPECTED: readonly Expected[] = [
  { kind: 'ClusterRole', name: 'controller', podsAmong: controllers, gives: [['update', 'services/status']] },
  {
    kind: 'Role',
    name: 'controller',
    podsAmong: controllers,
    gives: [
      ['create', 'secrets'],
      ['create', 'leases', 'coordination.k8s.io'],
    ],
  },
  { kind: 'Role', name: 'pod-lister', podsAmong: controllers, gives: [['list', 'ipaddresspools', 'metallb.io']] },
  { kind: 'ClusterRole', name: 'speaker', podsAmong: speakers, gives: [['list', 'services']] },
  { kind: 'Role', name: 'pod-lister', podsAmong: speakers, gives: [['list', 'ipaddresspools', 'metallb.io']] },
  {
    kind: 'ClusterRole',
    name: 'fast-endpoint-removal',
    podsAmong: controllersWith('fast-endpoint-removal'),
    gives: [['patch', 'pods/status']],
  },
  {
    kind: 'ClusterRole',
    name: 'remove-backend-endpoints',
    podsAmong: controllersWith('remove-backend-endpoints'),
    gives: [['patch', 'endpointslices', 'discovery.k8s.io']],
  },
  { kind: 'ClusterRole', name: 'return-path', podsAmong: agents, gives: [['list', 'services']] },
  { kind: 'Role', name: 'return-path', podsAmong: agents, gives: [['list', 'ipaddresspools', 'metallb.io']] },
  {
    kind: 'ClusterRole',
    name: 'frr-k8s',
    podsAmong: frrK8sPods,
    gives: [['list', 'frrconfigurations', 'frrk8s.metallb.io']],
  },
  { kind: 'Role', name: 'frr-k8s', podsAmong: frrK8sPods, gives: [['list', 'secrets']] },
]

/**
 * The API server says what the Pods may do, because users may bring roles of their own. Roles and bindings are read
 * only to name the one at fault. Undefined if the user may not ask.
 */
export async function lackingRoles(live: Reading, pods: readonly PodResource[]): Promise<LackingRole[] | undefined> {
  const lacking = await Promise.all(
    EXPECTED.map(async expected => {
      // Other programs in the namespace may have the same label, so one account with the role is enough.
      const byAccount = groupBy(expected.podsAmong(pods), accountOf)
      const answers = await Promise.all([...byAccount.values()].map(([pod]) => hasRole(expected, pod, live)))
      const [account] = byAccount.keys()
      if (account === undefined || answers.includes(true)) return []
      return answers.includes(undefined) ? undefined : [await whyLacking(expected, account, live)]
    }),
  )
  return lacking.every(roles => roles !== undefined) ? lacking.flat() : undefined
}

async function hasRole({ kind, gives }: Expected, pod: PodResource, live: Reading): Promise<boolean | undefined> {
  const namespace = kind === 'Role' ? live.namespace : undefined
  for (const [verb, path, group = ''] of gives) {
    const [resource, subresource] = path.split('/')
    const isAllowed = await isPodAllowed(live, pod, { verb, group, resource, subresource, namespace })
    if (isAllowed !== false) return isAllowed
  }
  return false
}

async function whyLacking(expected: Expected, account: string, { kube, namespace }: Reading): Promise<LackingRole> {
  const { kind, name, gives } = expected
  const lacking = { kind, name, account, denied: gives[0].slice(0, 2).join(' ') }
  const bindings = await tried(
    kind === 'Role' ? listKind(kube, 'roleBindings', { namespace }) : listKind(kube, 'clusterRoleBindings'),
  )
  if (bindings === undefined) return lacking
  const roles = bindings
    .filter(({ roleRef }) => roleRef.kind === kind && roleRef.name.includes(name))
    .filter(({ subjects }) => subjects?.some(one => one.name === account && (one.namespace ?? namespace) === namespace))
    .map(({ roleRef }) => roleRef.name)
  if (roles[0] === undefined) return { ...lacking, fault: 'no binding' }
  const read = (role: string): Promise<KubeObject> =>
    kind === 'Role'
      ? kube.get(typeOfKind('roles'), { namespace, name: role })
      : kube.get(typeOfKind('clusterRoles'), { name: role })
  const states = (await Promise.all(roles.map(role => factOf(read(role))))).map(({ state }) => state)
  const missing = roles[states.indexOf('missing')]
  return missing === undefined ? lacking : { ...lacking, name: missing, fault: 'no role' }
}
