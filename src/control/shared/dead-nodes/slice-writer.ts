/**
 * Sets the conditions of marked Pods' endpoints, as Kubernetes' EndpointSlice controller does. That controller may have
 * died with the node. It reconciles each slice that someone else has changed, and all slices when it starts, so nothing
 * that is written here has to be undone.
 */
import {
  type EndpointSliceResource,
  endpointSlices,
  isPodReady,
  type PodResource,
  type ServiceResource,
} from '../../../api/index.ts'
import { type ObjectRef, objectKey } from '../../../core/kubernetes/object.ts'
import { type Clock, type Informer, type KubeApi, KubeError, type Logger } from '../../../ports/index.ts'
import { WorkQueue } from '../queue.ts'
import { podOf, type SliceEndpoint, serviceRefOf } from './endpoints.ts'
import { readPod } from './not-ready.ts'

export interface SliceWriterOptions {
  readonly kube: KubeApi
  readonly services: Informer<ServiceResource>
  readonly slices: Informer<EndpointSliceResource>
  /** Nothing more is written about a node that is back. */
  readonly isReported: (node: string) => boolean
  readonly backoffMs: (failures: number) => number
  readonly clock: Clock
  readonly log: Logger
}

interface PendingSlice {
  readonly ref: ObjectRef
  /** The Pods whose endpoints have yet to be written. */
  readonly uids: Set<string>
  /** Pods by UID that were seen after this version of the slice. The next attempt need not read them again. */
  recent?: { readonly sliceVersion?: string; readonly pods: ReadonlyMap<string | undefined, PodResource> }
}

const MAX_CONCURRENT_SLICES = 32

export class SliceWriter {
  readonly #options: SliceWriterOptions
  readonly #queue: WorkQueue
  /** By the key of a slice. */
  readonly #pending = new Map<string, PendingSlice>()

  constructor(options: SliceWriterOptions) {
    const { clock, log, backoffMs } = options
    this.#options = options
    this.#queue = new WorkQueue({
      name: 'EndpointSlices of dead nodes',
      workers: MAX_CONCURRENT_SLICES,
      handle: key => this.#reconcile(key),
      backoffMs,
      clock,
      log,
    })
    this.#queue.start()
  }

  /**
   * Writes each endpoint of these Pods once. If Kubernetes changes it back, it stays so. The slices must have been read
   * before the Pods.
   */
  add(notReady: readonly PodResource[], slices: readonly EndpointSliceResource[]): void {
    const pods = new Map(notReady.map(pod => [pod.metadata.uid, pod]))
    for (const { metadata, endpoints } of slices) {
      const uids = (endpoints ?? []).flatMap(({ targetRef }) => targetRef?.uid ?? []).filter(uid => pods.has(uid))
      if (uids.length === 0) continue
      const key = objectKey(metadata)
      const pending: PendingSlice = this.#pending.get(key) ?? { ref: metadata, uids: new Set() }
      for (const uid of uids) pending.uids.add(uid)
      pending.recent = { sliceVersion: metadata.resourceVersion, pods }
      this.#pending.set(key, pending)
      this.#queue.add(key)
    }
  }

  stop(): Promise<void> {
    return this.#queue.stop()
  }

  async #reconcile(key: string): Promise<'done' | 'retry'> {
    const pending = this.#pending.get(key)
    if (pending === undefined) return 'done'
    const uids = new Set(pending.uids) // more can be added during the write
    const slice = this.#options.slices.get(pending.ref)
    const { recent } = pending
    pending.recent = undefined
    try {
      if (slice !== undefined) await this.#write(slice, uids, recent)
    } catch (error) {
      const isRace = error instanceof KubeError && (error.code === 'CONFLICT' || error.code === 'NOT_FOUND')
      if (isRace) return 'retry'
      throw error
    }
    for (const uid of uids) pending.uids.delete(uid)
    if (pending.uids.size === 0) this.#pending.delete(key)
    return 'done'
  }

  /**
   * The Pods are read after the slice, and the write fails if the slice has changed since. So it loses no concurrent
   * change, and never overrules what Kubernetes has concluded from a newer state of a Pod.
   */
  async #write(slice: EndpointSliceResource, uids: ReadonlySet<string>, recent: PendingSlice['recent']): Promise<void> {
    const { kube, services, isReported, log } = this.#options
    const service = services.get(serviceRefOf(slice))
    if (service === undefined) return
    const known = recent?.sliceVersion === slice.metadata.resourceVersion ? recent?.pods : undefined
    const update = async (endpoint: SliceEndpoint): Promise<SliceEndpoint> => {
      const target = podOf(slice, endpoint)
      const isDue = target !== undefined && uids.has(target.pod.uid) && isReported(target.node)
      if (!isDue || endpoint.conditions?.serving === false) return endpoint
      const pod = known?.get(target.pod.uid) ?? (await readPod(target, kube))
      if (pod === undefined || isPodReady(pod)) return endpoint
      return { ...endpoint, conditions: notReadyConditions(pod, service) }
    }
    const before = slice.endpoints ?? []
    const endpoints = await Promise.all(before.map(update))
    const changed = endpoints.filter((endpoint, i) => endpoint !== before[i]).length
    if (changed === 0) return
    const body = { metadata: { resourceVersion: slice.metadata.resourceVersion }, endpoints }
    await kube.patch(endpointSlices, slice.metadata, { type: 'merge', body })
    log.info({
      op: 'fastEndpointRemoval',
      slice: objectKey(slice.metadata),
      endpoints: changed,
      msg: 'marked endpoints as not serving',
    })
  }
}

/** What Kubernetes writes for a Pod that is not ready. */
function notReadyConditions(pod: PodResource, service: ServiceResource): SliceEndpoint['conditions'] {
  return {
    ready: service.spec?.publishNotReadyAddresses === true,
    serving: false,
    terminating: pod.metadata.deletionTimestamp !== undefined,
  }
}
