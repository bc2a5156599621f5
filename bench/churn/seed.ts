/** Writes the load balancers straight into etcd: through the API server 10,000 take minutes. */
import { randomUUID } from 'node:crypto'
import type { KubeClient } from '../../src/adapters/kube/index.ts'
import { collectionPath } from '../../src/adapters/kube/paths.ts'
import { endpointSlices, services } from '../../src/api/index.ts'
import type { KubeObject, ResourceType } from '../../src/core/kubernetes/object.ts'
import { RECORDS } from '../../src/core/kubernetes/service-records.ts'
import { ETCD } from './api-server.ts'
import { balancerAddress, balancerName, balancerOf, sliceOf } from './objects.ts'

/** Each has three objects, and etcd allows 128 operations in a transaction. */
const BATCH = 40
const clusterIp = (n: number) => `10.96.${1 + (n >> 8)}.${n & 0xff}`

export async function seedServices(kube: KubeClient, count: number): Promise<void> {
  const { metadata, spec } = balancerOf(0)
  const service = await completed(kube, services, { metadata, spec: { ...spec, clusterIP: clusterIp(0) } })
  // Without its records, the controller would write each Service during the measurement.
  const conditions = [RECORDS.pool, RECORDS.lastIps].map(({ condition, annotation }) => ({
    type: condition,
    status: 'True',
    reason: 'Annotated',
    message: metadata.annotations![annotation],
    lastTransitionTime: service.metadata.creationTimestamp,
  }))
  await seedCopies(count, {
    [`ipaddresses/${clusterIp(0)}`]: {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'IPAddress',
      metadata: {
        name: clusterIp(0),
        creationTimestamp: service.metadata.creationTimestamp,
        labels: {
          'ipaddress.kubernetes.io/ip-family': 'IPv4',
          'ipaddress.kubernetes.io/managed-by': 'ipallocator.k8s.io',
        },
      },
      spec: { parentRef: { resource: 'services', namespace: 'default', name: metadata.name } },
    },
    [`services/specs/default/${metadata.name}`]: {
      ...service,
      status: { loadBalancer: { ingress: [{ ip: balancerAddress(0), ipMode: 'VIP' }] }, conditions },
    },
    [`endpointslices/default/${metadata.name}`]: await completed(kube, endpointSlices, sliceOf(metadata.name)),
  })
}

/** Stores the objects of the first load balancer, by their keys in etcd, and the like for each further one. */
export async function seedCopies(count: number, objects: Readonly<Record<string, object>>): Promise<void> {
  const first = JSON.stringify(objects)
  for (let from = 0; from < count; from += BATCH) {
    const success = Array.from({ length: Math.min(BATCH, count - from) }, (_, n) => putsOf(first, from + n)).flat()
    const answer = await fetch(`${ETCD}/v3/kv/txn`, { method: 'POST', body: JSON.stringify({ success }) })
    const text = await answer.text()
    if (!answer.ok) throw new Error(`etcd: ${text}`)
  }
}

/** With defaults and managed fields, as the API server would store it. */
export async function completed<T extends KubeObject>(kube: KubeClient, type: ResourceType<T>, object: T): Promise<T> {
  const path = `${collectionPath(type, 'default')}?dryRun=All`
  const { status, text } = await kube.connection.request({ method: 'POST', path, body: JSON.stringify(object) })
  if (status !== 201) throw new Error(text)
  return JSON.parse(text)
}

function putsOf(first: string, n: number): object[] {
  const text = [balancerName, balancerAddress, clusterIp].reduce((text, of) => text.replaceAll(of(0), of(n)), first)
  return Object.entries<KubeObject>(JSON.parse(text)).map(([key, object]) => {
    object.metadata.uid = randomUUID()
    return { requestPut: { key: btoa(`/registry/${key}`), value: btoa(JSON.stringify(object)) } }
  })
}
