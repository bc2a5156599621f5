/** Installs what the MetalLB resource of its namespace specifies, and reports the progress in its status. */
import {
  type DaemonSetResource,
  type DeploymentResource,
  daemonSets,
  deployments,
  METALLB_NAME,
  type MetalLBResource,
  metalLBs,
  namespaces,
} from '../../api/index.ts'
import { Subscriptions } from '../../core/collections/listeners.ts'
import {
  apiVersionOf,
  type KubeObject,
  type OwnerReference,
  objectKey,
  type ResourceType,
} from '../../core/kubernetes/object.ts'
import type { Clock, Informer, KubeApi, Logger, Task } from '../../ports/index.ts'
import { WorkQueue } from '../shared/queue.ts'
import {
  conditionsOf,
  daemonSetWaits,
  deploymentWaits,
  type Installation,
  type InstallProblem,
  sameConditions,
} from './conditions.ts'
import { desiredObjects, type Flavours, MANAGED_BY, type OperatorSettings } from './desired.ts'
import { downgradeOf } from './downgrade.ts'
import { APPLIED, appliedType } from './kinds.ts'
import { withModeChange } from './mode-change.ts'
import { hasNoPolicies, withPriority } from './priority.ts'
import { problemsOf } from './problems.ts'
import { orUndefined } from './requests.ts'
import { FIELD_MANAGER, takeOver, takeOverFields } from './upstream.ts'

export interface OperatorOptions {
  readonly kube: KubeApi
  readonly clock: Clock
  readonly log: Logger
  readonly flavours: Flavours
  readonly settings: OperatorSettings
  readonly sources: {
    readonly metalLBs: Informer<MetalLBResource>
    readonly deployments: Informer<DeploymentResource>
    readonly daemonSets: Informer<DaemonSetResource>
  }
}

/** Everything is applied again at this interval, because others may change objects of kinds that are not watched. */
const REPEAT_MS = 10 * 60_000

type Key = 'install' | 'report'

interface Owners {
  readonly namespaced: OwnerReference
  readonly cluster: OwnerReference
}

export class Operator implements Task {
  readonly name = 'operator'
  readonly #options: OperatorOptions
  readonly #queue: WorkQueue
  readonly #subscriptions = new Subscriptions()
  #active = false
  #refusal: InstallProblem | undefined
  /** Generations of the objects that were applied last, by kind and name. */
  #applied: Map<string, number> | undefined
  /**
   * Whether leftover objects, e.g. of another BGP mode, are deleted. They stay until the new Pods run, as the old Pods
   * need them.
   */
  #isPruned = false

  constructor(options: OperatorOptions) {
    this.#options = options
    const { clock, log } = options
    this.#queue = new WorkQueue({ name: this.name, clock, log, handle: key => this.#handle(key as Key) })
  }

  start(): void {
    const { sources } = this.#options
    this.#subscriptions.add(
      sources.metalLBs.subscribe(change => {
        // Its status is written here, and changes no generation.
        const isSame =
          change.kind === 'updated' && change.before.metadata.generation === change.object.metadata.generation
        this.#queue.add(isSame ? 'report' : 'install')
      }),
      ...[sources.deployments, sources.daemonSets].map(workloads =>
        (workloads as Informer<KubeObject>).subscribe(change => {
          if (change.kind === 'deleted' || this.#isForeign(change.object)) this.#queue.add('install')
          else this.#queue.add('report')
        }),
      ),
    )
    void Promise.all(Object.values(sources).map(source => source.whenSynced())).then(() => this.#queue.start())
  }

  async stop(): Promise<void> {
    this.#subscriptions.end()
    await this.#queue.stop()
  }

  ready(): true | string {
    const waiting = Object.entries(this.#options.sources).filter(([, source]) => !source.synced)
    return waiting.length === 0 || `waiting for the first list of ${waiting.map(([name]) => name).join(', ')}`
  }

  /** Only the leader writes. */
  setActive(active: boolean): void {
    this.#active = active
    if (active) this.#queue.add('install')
  }

  whenIdle(): Promise<void> {
    return this.#queue.whenIdle()
  }

  /** Whether somebody else has changed a workload since it was applied. */
  #isForeign(object: KubeObject): boolean {
    const generation = this.#applied?.get(keyOf(object))
    return generation !== undefined && (object.metadata.generation ?? 0) > generation
  }

  async #handle(key: Key): Promise<'done' | 'retry'> {
    if (!this.#active) return 'done'
    const outcome = key === 'install' ? await this.#install() : 'done'
    await this.#report()
    return outcome
  }

  async #install(): Promise<'done' | 'retry'> {
    const { log } = this.#options
    try {
      const resource = await this.#resource()
      if (resource === undefined) {
        this.#applied = undefined
        this.#refusal = undefined
        await this.#prune(new Map())
        return 'done'
      }
      const problems = problemsOf(resource.spec ?? {})
      this.#refusal =
        problems.length > 0 ? { reason: 'InvalidSpec', message: problems.join('; ') } : await this.#apply(resource)
      if (this.#refusal === undefined) log.recovered({ op: 'install' })
      else log.error({ op: 'install', error: this.#refusal.message, msg: 'the MetalLB resource cannot be installed' })
      this.#queue.addAfter('install', REPEAT_MS)
      return 'done'
    } catch (error) {
      const message = error instanceof Error ? error.message : String(error)
      this.#refusal = { reason: 'SyncFailed', message }
      log.error({ op: 'install', error, msg: 'failed to install MetalLB' })
      return 'retry'
    }
  }

  /**
   * Queries the API server if the cache has no resource, because without one the whole installation is deleted. A
   * resource that waits for the deletion of its dependents counts as deleted.
   */
  async #resource(): Promise<MetalLBResource | undefined> {
    const { kube, settings, sources } = this.#options
    const ref = { namespace: settings.namespace, name: METALLB_NAME }
    const resource = sources.metalLBs.get(ref) ?? (await orUndefined(kube.get(metalLBs, ref)))
    return resource?.metadata.deletionTimestamp === undefined ? resource : undefined
  }

  /** Returns the reason if it applies nothing. */
  async #apply(resource: MetalLBResource): Promise<InstallProblem | undefined> {
    const { kube, flavours, settings, log } = this.#options
    const owners = await this.#owners(resource)
    const { spec = {} } = resource
    const objects = desiredObjects(spec, flavours, settings)
    const running = await kube.list(daemonSets, { namespace: settings.namespace })
    const downgrade = spec.allowDowngrade ? undefined : await downgradeOf(kube, settings.namespace, objects, running)
    if (downgrade !== undefined) return downgrade
    const workloads = [...running, ...(await kube.list(deployments, { namespace: settings.namespace }))]
    const mayAdd = await hasNoPolicies(kube, settings.namespace)
    const desired = objects.map(object => withPriority(object, spec, { running: workloads, mayAdd }))
    const applied = new Map<string, number>()
    for (const object of await takeOver(kube, settings.namespace, desired))
      applied.set(keyOf(object), await this.#applyOne(withModeChange(object, running), owners))
    this.#applied = applied
    this.#isPruned = false
    log.info({ op: 'install', objects: applied.size, msg: 'MetalLB applied' })
    return undefined
  }

  /** Returns the object's generation. */
  async #applyOne(object: KubeObject, owners: Owners): Promise<number> {
    const { kube } = this.#options
    const type = appliedType(object)!
    if (type.namespaced) await takeOverFields(kube, type, object.metadata)
    const ownerReferences = [type.namespaced ? owners.namespaced : owners.cluster]
    const body = { ...object, metadata: { ...object.metadata, ownerReferences } }
    const patch = { type: 'apply', body, fieldManager: FIELD_MANAGER, force: true } as const
    return (await kube.patch(type, object.metadata, patch)).metadata.generation ?? 0
  }

  /**
   * With these owners Kubernetes deletes the objects even if the operator is removed before the MetalLB resource. A
   * cluster-scoped object cannot have an owner in a namespace, so the namespace itself owns it.
   */
  async #owners(resource: MetalLBResource): Promise<Owners> {
    const { kube, settings } = this.#options
    const namespace = await kube.get(namespaces, { name: settings.namespace })
    return { namespaced: ownerOf(metalLBs, resource), cluster: ownerOf(namespaces, namespace) }
  }

  /** Deletes every object that an operator applied, except those with these keys. */
  async #prune(kept: ReadonlyMap<string, unknown>): Promise<void> {
    const { kube, settings, log } = this.#options
    const labelSelector = Object.entries(MANAGED_BY).map(pair => pair.join('='))[0]!
    // Webhooks go first: without the controller they would refuse every change.
    for (const type of APPLIED.toReversed()) {
      const namespace = type.namespaced ? settings.namespace : undefined
      for (const object of await kube.list(type, { namespace, labelSelector })) {
        if (kept.has(keyOf(object))) continue
        await orUndefined(kube.delete(type, object.metadata))
        log.info({ op: 'prune', kind: type.kind, name: object.metadata.name, msg: 'deleted' })
      }
    }
    this.#isPruned = true
  }

  async #report(): Promise<void> {
    const { settings, sources } = this.#options
    for (const resource of sources.metalLBs.list()) {
      if (resource.metadata.name === METALLB_NAME) continue
      const message = `the MetalLB resource must be named ${METALLB_NAME}`
      await this.#write(resource, { refusal: { reason: 'IncorrectMetalLBResourceName', message } })
    }
    const resource = sources.metalLBs.get({ namespace: settings.namespace, name: METALLB_NAME })
    if (resource === undefined) return
    const waiting = this.#waiting()
    await this.#write(resource, { refusal: this.#refusal, waiting })
    if (waiting?.length === 0 && !this.#isPruned && this.#refusal === undefined && this.#applied !== undefined)
      await this.#prune(this.#applied)
  }

  /** Undefined if nothing is installed. */
  #waiting(): string[] | undefined {
    const { settings, sources } = this.#options
    const workloads = this.#applied ?? this.#present()
    if (workloads.size === 0) return undefined
    return [...workloads].flatMap(([key, generation]) => {
      const [kind, name = ''] = key.split(' ')
      const ref = { namespace: settings.namespace, name }
      if (kind === deployments.kind) return deploymentWaits(name, generation, sources.deployments.get(ref)) ?? []
      if (kind === daemonSets.kind) return daemonSetWaits(name, generation, sources.daemonSets.get(ref)) ?? []
      return []
    })
  }

  /** The workloads that an earlier operator process applied. */
  #present(): Map<string, number> {
    const { sources } = this.#options
    const [label, manager] = Object.entries(MANAGED_BY)[0]!
    const workloads: KubeObject[] = [...sources.deployments.list(), ...sources.daemonSets.list()]
    const ours = workloads.filter(({ metadata }) => metadata.labels?.[label] === manager)
    return new Map(ours.map(object => [keyOf(object), object.metadata.generation ?? 0]))
  }

  async #write({ metadata, status }: MetalLBResource, installation: Installation): Promise<void> {
    const { kube, clock, log } = this.#options
    const before = status?.conditions ?? []
    const conditions = conditionsOf(installation, before, clock.now())
    if (sameConditions(before, conditions)) return
    const { namespace, name } = metadata
    const patch = { type: 'merge', body: { status: { conditions } }, fieldManager: FIELD_MANAGER } as const
    await orUndefined(kube.patch(metalLBs, { namespace, name }, patch, 'status'))
    const held = conditions.filter(condition => condition.status === 'True').map(condition => condition.type)
    log.info({ op: 'report', resource: objectKey(metadata), conditions: held.join(', '), msg: 'status changed' })
  }
}

const keyOf = ({ kind, metadata }: KubeObject) => `${kind} ${metadata.name}`

function ownerOf(type: ResourceType, { metadata }: KubeObject): OwnerReference {
  return { apiVersion: apiVersionOf(type), kind: type.kind, name: metadata.name, uid: metadata.uid ?? '' }
}
