/** The temporary Service and its Pods in the cluster. */
import {
  endpointSlices,
  jobs,
  type PodResource,
  parseEndpoints,
  parseService,
  pods,
  SERVICE_NAME_LABEL,
  services,
} from '../../api/index.ts'
import type { Address } from '../../core/ip/index.ts'
import type { KubeObject, OwnerReference, ResourceType } from '../../core/kubernetes/object.ts'
import type { Endpoint } from '../../core/kubernetes/service.ts'
import { isAllowed, KubeError } from '../../ports/index.ts'
import { complaintOf, whyIdle } from '../explain/index.ts'
import { NotTested } from '../failed.ts'
import type { LiveCluster } from '../source/index.ts'
import { ENDPOINT_LABEL, jobOf, LIFETIME_S, NAME, POD_SELECTOR, podOf, serviceOf } from './objects.ts'
import type { TestPlan } from './plan.ts'
import type { Waiter } from './waiter.ts'

/** The time for a DHCP lease, for the start of the Pods, and for a change of the endpoints. */
const KUBERNETES_MS = 30_000
const POLL_MS = 250

const VERBS: readonly (readonly [ResourceType, readonly string[]])[] = [
  [jobs, ['create', 'patch', 'delete']],
  [services, ['create', 'get', 'delete']],
  [pods, ['create', 'list', 'patch', 'delete']],
]

/** The check comes first, so that the test creates nothing that it may not delete. @throws KubeError */
export async function requirePermissions(live: LiveCluster, namespace: string): Promise<void> {
  const needed = VERBS.flatMap(([type, verbs]) => verbs.map(verb => ({ type, verb, namespace })))
  needed.push({ type: pods, verb: 'list', namespace: live.namespace })
  const allowed = await Promise.all(needed.map(one => isAllowed(live.kube, one, one.verb)))
  const missing = needed.find((_, index) => allowed[index] === false)
  if (missing === undefined) return
  const action = `${missing.verb} ${missing.type.plural} in namespace ${missing.namespace}`
  throw new KubeError('FORBIDDEN', `the user needs permission to ${action}`)
}

/** The methods throw KubeError and NotTested. */
export class TemporaryService {
  readonly #live: Pick<LiveCluster, 'kube' | 'clock'>
  readonly #plan: TestPlan
  readonly #waiter: Waiter
  readonly #namespace: string
  /** The newest first. */
  readonly #created: { type: ResourceType; object: KubeObject }[] = []
  #owner: OwnerReference | undefined
  #createdMs = 0

  constructor(live: Pick<LiveCluster, 'kube' | 'clock'>, plan: TestPlan, waiter: Waiter) {
    this.#live = live
    this.#plan = plan
    this.#waiter = waiter
    this.#namespace = plan.settings.namespace
  }

  get key(): string {
    return `${this.#namespace}/${NAME}`
  }

  /** Returns the address, which no node announces yet. */
  async create(): Promise<Address> {
    const { settings, requireSafe } = this.#plan
    this.#createdMs = this.#live.clock.monotonic()
    const job = await this.#create(jobs, jobOf(this.#namespace, this.#plan.pods[0]!))
    this.#owner = { apiVersion: 'batch/v1', kind: 'Job', name: NAME, uid: job.metadata.uid! }
    let service = await this.#create(services, serviceOf(settings))
    const address = await this.#poll(async () => {
      service = await this.#live.kube.get(services, service.metadata)
      return parseService(service).ingress[0]?.address
    })
    if (address === undefined)
      throw new NotTested(`the test gets no address: ${complaintOf(service) ?? 'the controller does not answer'}`)
    requireSafe(address)
    for (const pod of this.#plan.pods) await this.#create(pods, podOf(this.#namespace, this.#podOn(pod.node), pod))
    return address
  }

  /** Waits for the Pods. Returns, by node, why a Pod does not run. */
  async whyNotStarted(): Promise<Map<string, string>> {
    let idle: PodResource[] = []
    await this.#poll(async () => {
      const all = await this.#live.kube.list(pods, { namespace: this.#namespace, labelSelector: POD_SELECTOR })
      idle = all.filter(pod => whyIdle(pod) !== undefined)
      return idle.every(({ status }) => status?.phase === 'Failed')
    })
    // A kubelet that refuses a Pod says why in the Pod's own message.
    return new Map(idle.map(pod => [pod.spec!.nodeName!, pod.status?.message ?? whyIdle(pod)!.message]))
  }

  /** Resolves when the EndpointSlices show the change. */
  async setEndpoint(node: string, isEndpoint: boolean): Promise<void> {
    const body = { metadata: { labels: { [ENDPOINT_LABEL]: isEndpoint ? 'true' : null } } }
    await this.#live.kube.patch(pods, { namespace: this.#namespace, name: this.#podOn(node) }, { type: 'merge', body })
    const hasChanged = await this.#poll(
      async () => (await this.endpoints()).some(({ nodeName }) => nodeName === node) === isEndpoint,
    )
    if (!hasChanged) throw new NotTested(`Kubernetes has not changed the test's endpoint on ${node}`)
  }

  /** Those that can serve. */
  async endpoints(): Promise<Endpoint[]> {
    const query = { namespace: this.#namespace, labelSelector: `${SERVICE_NAME_LABEL}=${NAME}` }
    const slices = await this.#live.kube.list(endpointSlices, query)
    return slices.flatMap(parseEndpoints).filter(({ canServe }) => canServe)
  }

  /** Puts off the time at which Kubernetes deletes the objects. */
  async prolong(): Promise<void> {
    const ageS = Math.ceil((this.#live.clock.monotonic() - this.#createdMs) / 1000)
    const body = { spec: { activeDeadlineSeconds: ageS + LIFETIME_S } }
    await this.#live.kube.patch(jobs, { namespace: this.#namespace, name: NAME }, { type: 'merge', body })
  }

  /** The Job goes last, so that it still removes the rest if a request fails here. */
  async remove(): Promise<void> {
    for (const { type, object } of this.#created)
      await this.#live.kube.delete(type, object.metadata, { uid: object.metadata.uid! }).catch(error => {
        if (error.code !== 'NOT_FOUND') throw error
      })
  }

  #podOn(node: string): string {
    return `${NAME}-${this.#plan.pods.findIndex(pod => pod.node === node) + 1}`
  }

  #poll<T>(look: () => Promise<T>): Promise<T> {
    return this.#waiter.until(look, KUBERNETES_MS, POLL_MS)
  }

  async #create<T extends KubeObject>(type: ResourceType<T>, wanted: T): Promise<T> {
    const metadata = { ...wanted.metadata, ...(this.#owner && { ownerReferences: [this.#owner] }) }
    const object = await this.#live.kube.create(type, { ...wanted, metadata }).catch(error => {
      const why = whyNotCreated(error, type.kind, this.#namespace, metadata.name)
      throw why === undefined ? error : new NotTested(why)
    })
    this.#created.unshift({ type, object })
    return object
  }
}

/** Undefined if the API server's own message has to do. */
function whyNotCreated(
  { code, message }: KubeError,
  kind: string,
  namespace: string,
  name: string,
): string | undefined {
  if (code === 'ALREADY_EXISTS') {
    const existing = `${kind} ${namespace}/${name} exists`
    return `${existing}: another test runs, or was killed in the last ${LIFETIME_S / 60} minutes`
  }
  if (code === 'NOT_FOUND') return `there is no namespace ${namespace}: name another with -n`
  // The API server gives a quota no reason of its own, so only the text tells it from a missing permission.
  const quota = /(?:exceeded|failed) quota: ([\w.-]+)/.exec(message)?.[1]
  if (quota === undefined) return undefined
  return `ResourceQuota ${namespace}/${quota} does not admit the test's ${kind}: name another namespace with -n`
}
