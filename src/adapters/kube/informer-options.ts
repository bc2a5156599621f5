/** What an informer needs, reads and keeps, and its times. */
import { type KubeObject, LAST_APPLIED } from '../../core/kubernetes/object.ts'
import type { Clock, Logger, Random } from '../../ports/index.ts'
import type { KubeClient } from './client.ts'
import { backoffMs } from './retry.ts'

export interface ReflectorContext {
  readonly client: KubeClient
  readonly clock: Clock
  readonly random: Random
  readonly log: Logger
  /** Requests each list as the beginning of its watch (KEP-3157): one request instead of one for each page. */
  readonly streamsLists?: boolean
  /** Called when a list or watch has failed, or is opened again. */
  readonly fellBehind?: () => void
}

export interface InformerOptions<T extends KubeObject = KubeObject> {
  readonly namespace?: string
  readonly labelSelector?: string
  readonly fieldSelector?: string
  /** Left out if the server does not know its field. The cache then has the other objects too. */
  readonly optionalFieldSelector?: string
  /** The kind's CRD may be missing. The cache is then empty, and the list is tried again every `pollMs`. */
  readonly optionalCrd?: boolean
  /**
   * The daemon can work without this kind, whose CRD and permissions older releases of upstream lack. While they are
   * missing, the cache is not synced, readiness does not wait for it, and the list is tried again every `pollMs`.
   */
  readonly dispensable?: boolean
  /** Removes fields that are not needed. May change and return the given object. */
  readonly project?: (object: T) => T
  /**
   * Also keeps `last-applied-configuration`. Needed for objects that are written as a whole, where a missing annotation
   * would be deleted. Managed fields are always removed, because the API keeps those that are not mentioned.
   */
  readonly whole?: boolean
  /**
   * Lists again after each interrupted watch, and is behind until then. A server that was restored from a backup
   * accepts the old version once it has counted past it, and the watch would never report what the restore has undone.
   */
  readonly relistsAfterInterruption?: boolean
  /** The first list waits for this, so that more urgent lists are complete sooner. */
  readonly after?: Promise<unknown>
  readonly timing?: Partial<ReflectorTiming>
}

export interface ReflectorTiming {
  /** The server is asked to end a watch after this time, plus up to a quarter at random. */
  readonly watchMs: number
  /**
   * A watch without data for this time is opened again. Either nothing has changed, or the connection is dead: the
   * request for the server's version, which comes first, shows which.
   */
  readonly idleMs: number
  /** A streamed list without data for this time is read in pages instead. */
  readonly listIdleMs: number
  /**
   * All objects are listed again after this time, plus up to the same at random, in case changes were lost unnoticed.
   */
  readonly relistMs: number
  /** The time between two lists if watching is not allowed, or an optional CRD is missing. */
  readonly pollMs: number
  readonly backoffMs: typeof backoffMs
}

/** client-go renews a watch every 5 to 10 minutes. Pings find a dead connection much sooner. */
export const TIMING: ReflectorTiming = {
  watchMs: 600_000,
  idleMs: 780_000,
  listIdleMs: 10_000,
  relistMs: 12 * 3_600_000,
  pollMs: 30_000,
  backoffMs,
}

/** Removes unused fields, which are half of a typical object. */
export function reduce<T extends KubeObject>(object: T, { whole, project }: InformerOptions<T>): T {
  // A copy, because `delete` turns an object into a hash table of several times the size.
  const { managedFields: _, ...metadata } = object.metadata as T['metadata'] & { managedFields?: unknown }
  if (whole !== true) delete metadata.annotations?.[LAST_APPLIED]
  object.metadata = metadata
  return project === undefined ? object : project(object)
}
