import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { ResourceType } from '../../../core/kubernetes/object.ts'
import { type KubeApi, KubeError } from '../../../ports/index.ts'
import { aCluster, type Fault, VIEWS } from '../../../testing/inspect/diagnosis.ts'
import { pod, slice, withMetadata } from '../../../testing/kubernetes/cluster-objects.ts'
import { evidenceAboutAccess } from './access.ts'

interface Review {
  readonly spec: { readonly user: string; readonly resourceAttributes: { readonly resource: string } }
}

/** The API server denies the resource `denied`. Kinds that are not in `lists` may not be read. */
async function accessWith(fault: Fault, denied: string, lists: Record<string, object[]> = {}) {
  const users = new Set<string>()
  const kube = {
    async create(_: ResourceType, { spec }: Review) {
      users.add(spec.user)
      return { status: { allowed: spec.resourceAttributes.resource !== denied } }
    },
    list: async ({ plural }: ResourceType) => lists[plural] ?? Promise.reject(new KubeError('FORBIDDEN', 'no')),
  } as unknown as KubeApi
  const gathered = { cluster: aCluster(fault), answers: { views: VIEWS, silent: [] }, isLive: true }
  return { ...(await evidenceAboutAccess({ kube, namespace: 'metallb-system' }, gathered, false)), users: [...users] }
}

const PENDING = { phase: 'Pending' }
const SPEAKER = { objects: { 'speaker-n1': pod('speaker', 's', PENDING, { serviceAccountName: 'speaker' }) } }
const CONTROLLER = { objects: { controller: pod('controller', 'c', PENDING) } }

test('no right is reviewed while controller and speakers work', async () =>
  assert.deepEqual(await accessWith({}, 'nodes'), { users: [] }))

test('a right that is denied comes with the binding that should give it', async () => {
  const binding = (name: string) => ({
    metadata: { name },
    roleRef: { kind: 'ClusterRole', name: 'role' },
    subjects: [{ kind: 'ServiceAccount', namespace: 'metallb', name: 'speaker' }],
  })
  const denialWith = async (lists?: Record<string, object[]>) =>
    (await accessWith(SPEAKER, 'nodes', lists)).denied?.speaker
  assert.deepEqual(await denialWith({ clusterrolebindings: [binding('audio:speaker'), binding('metallb:speaker')] }), {
    account: 'metallb-system/speaker',
    rights: ['list nodes'],
    binding: { name: 'ClusterRoleBinding metallb:speaker', role: 'ClusterRole role', accounts: ['metallb/speaker'] },
  })
  assert.equal((await denialWith({ clusterrolebindings: [] }))?.binding, 'ClusterRoleBinding')
  assert.equal((await denialWith())?.binding, undefined)
})

test('a ServiceAccount that is missing, or younger than the Pod, has lost its tokens', async () => {
  const started = withMetadata(SPEAKER.objects['speaker-n1'], { creationTimestamp: '08:00' })
  const lossWith = async (name: string, creationTimestamp: string) => {
    const lists = { serviceaccounts: [{ metadata: { name, creationTimestamp } }] }
    return (await accessWith({ objects: { 'speaker-n1': started } }, 'none', lists)).denied?.speaker?.loss
  }
  assert.deepEqual(
    [await lossWith('default', '07:00'), await lossWith('speaker', '09:00'), await lossWith('speaker', '08:00')],
    ['deleted', 'recreated', undefined],
  )
})

test('a speaker that has its permissions fails for another cause', async () =>
  assert.deepEqual(await accessWith(SPEAKER, 'none'), { users: ['system:serviceaccount:metallb-system:speaker'] }))

test('NetworkPolicies isolate the controller only if none of them has the port that it needs', async () => {
  const policy = (name: string, spec: object) => ({ metadata: { name }, spec })
  const networkpolicies = [
    policy('deny', { policyTypes: ['Ingress', 'Egress'] }),
    policy('webhook', { ingress: [{ ports: [{ port: 9443 }] }] }),
    policy('dns', { policyTypes: ['Egress'], egress: [{ ports: [{ port: 53 }] }] }),
    policy('other', { podSelector: { matchLabels: { app: 'db' } }, policyTypes: ['Egress'], egress: [{}] }),
  ]
  const { isolatedBy } = await accessWith(CONTROLLER, 'none', { networkpolicies })
  assert.deepEqual(isolatedBy, { ingress: [], egress: ['deny', 'dns'] })
})

test('egress must be open to the port on which the API server really listens', async () => {
  const objects = { ...CONTROLLER.objects, api: { ...slice('kubernetes', 'n1'), ports: [{ port: 16443 }] } }
  const spec = { policyTypes: ['Egress'], egress: [{ ports: [{ port: 443 }] }] }
  const { isolatedBy, apiServerPorts } = await accessWith({ objects }, 'none', {
    networkpolicies: [{ metadata: { name: 'https' }, spec }],
  })
  assert.deepEqual([isolatedBy?.egress, apiServerPorts], [['https'], [16443]])
})
