/** The Kubernetes API: single requests, caches, and events. */
import { apiVersionOf, type KubeObject, type ObjectRef, type ResourceType } from '../core/kubernetes/object.ts'

export type KubeErrorCode =
  | 'NOT_FOUND'
  | 'ALREADY_EXISTS'
  | 'CONFLICT'
  | 'GONE'
  | 'INVALID'
  | 'FORBIDDEN'
  | 'UNAUTHORIZED'
  | 'TOO_MANY_REQUESTS'
  | 'SERVER'
  | 'NETWORK'
  | 'MALFORMED'

/** A request that the API refused, or whose answer was missing or unreadable. */
export class KubeError extends Error {
  override readonly name = 'KubeError'
  readonly code: KubeErrorCode
  /** The HTTP status, if there was an answer. */
  readonly status?: number
  /** From the Retry-After header. */
  readonly retryAfterMs?: number
  /** The reasons in `details.causes` of the API server's Status, such as `NamespaceTerminating`. */
  readonly causes?: readonly unknown[]
  /** If a request got no answer: the message without the request. */
  readonly failure?: string
  /** If no connection was made: the system's code, such as `ECONNREFUSED`, and the host, or the address and port. */
  readonly failedConnection?: { readonly code: string; readonly place: string }

  constructor(code: KubeErrorCode, message: string, details: KubeErrorDetails = {}) {
    super(message)
    this.code = code
    Object.assign(this, details)
  }
}

type KubeErrorDetails = Pick<KubeError, 'status' | 'retryAfterMs' | 'causes' | 'failure' | 'failedConnection'>

export type CertificateFault = 'expired' | 'notYetValid' | 'otherName' | 'unknownIssuer'

/** Why a process does not accept the certificate of the API server. */
export interface CertificateRefusal {
  readonly problem: CertificateFault
  /** The code of the TLS library. */
  readonly code: string
  /** The URL that the process uses. */
  readonly server: string
  /** When it last tried, by the node's clock, in RFC 3339. */
  readonly at: string
}

const TRANSIENT: ReadonlySet<KubeErrorCode> = new Set(['NETWORK', 'SERVER', 'TOO_MANY_REQUESTS'])

/** Whether the failure may be temporary. */
export function isTransient(error: unknown): error is KubeError {
  return error instanceof KubeError && TRANSIENT.has(error.code)
}

/** For `catch`, where it does not matter that the object is gone. */
export function ignoreNotFound(error: unknown): undefined {
  if (!(error instanceof KubeError && error.code === 'NOT_FOUND')) throw error
}

/** What the API server's message says is not permitted, such as `cannot update resource "services/status"`. */
export function deniedActionIn(message: string): string | undefined {
  return /cannot \w+ resource "[^"]+"/.exec(message)?.[0]
}

export interface ListOptions {
  namespace?: string
  labelSelector?: string
  fieldSelector?: string
  /** The server may answer from its cache, which is as old as a watch. That spares etcd a read of all objects. */
  cached?: boolean
}

export type Patch =
  | { type: 'merge'; body: unknown; fieldManager?: string }
  | { type: 'json'; body: unknown }
  /** Server-side apply. A dry run passes validation and webhooks, and stores nothing. */
  | { type: 'apply'; body: unknown; fieldManager: string; force?: boolean; dryRun?: 'All' }

/** Every call rejects only with a KubeError. */
export interface KubeApi {
  get<T extends KubeObject>(type: ResourceType<T>, ref: ObjectRef): Promise<T>
  /**
   * `keep` gets each object as it arrives, and returns what to keep of it: a long list need not be in memory as a
   * whole.
   */
  list<T extends KubeObject>(type: ResourceType<T>, options?: ListOptions, keep?: (object: T) => T): Promise<T[]>
  create<T extends KubeObject>(type: ResourceType<T>, object: T): Promise<T>
  /** Replaces the whole object (PUT). With a resourceVersion, a concurrent change gives CONFLICT. */
  replace<T extends KubeObject>(type: ResourceType<T>, object: T, subresource?: 'status'): Promise<T>
  patch<T extends KubeObject>(type: ResourceType<T>, ref: ObjectRef, patch: Patch, subresource?: 'status'): Promise<T>
  delete(type: ResourceType, ref: ObjectRef, preconditions?: { uid?: string; resourceVersion?: string }): Promise<void>
}

export type Change<T> =
  { kind: 'added'; object: T } | { kind: 'updated'; before: T; object: T } | { kind: 'deleted'; object: T }

/** A cache of all objects of a kind, which recovers from every failure. The objects are shared: do not change them. */
export interface Informer<T extends KubeObject> {
  /** True when the first complete list has arrived, and from then on. */
  readonly synced: boolean
  whenSynced(): Promise<void>
  /** True from a failed or reopened watch until the missed changes have arrived. Absent: never. */
  readonly isBehind?: boolean
  get(ref: ObjectRef): T | undefined
  list(): T[]
  /**
   * Calls the listener synchronously with `added` for each existing object. Returns a function that ends the
   * subscription.
   */
  subscribe(listener: (change: Change<T>) => void): () => void
}

/** The watches of all informers of a process. */
export interface Watches {
  /** Whether any cache may lack changes. */
  isBehind(): boolean
  /** Reports that `isBehind` may have become true. */
  onBehind(listener: () => void): () => void
  /**
   * Opens every watch again at once, on a new connection. After a network fault the old one looks healthy, but TCP may
   * wait many seconds before it retransmits the missed changes (RFC 6298 section 5). Watches that are still
   * catching up after the last call keep their new connection, if it answers.
   */
  reconnect(): void
  /**
   * Whether the server answers a small request. With HTTP/2 it shares the TCP connection of the watches, so the changes
   * that were sent earlier arrive before its answer. Unlike `reconnect`, it does not interrupt the watches.
   */
  roundTrip(): Promise<boolean>
  /** Call it when a node has failed, which may have had the API server. It costs a ping if not. */
  testConnection?(): void
}

/** Records Kubernetes events. Limits their rate, combines similar ones, and never blocks the caller. */
export interface EventRecorder {
  event(on: EventTarget, type: 'Normal' | 'Warning', reason: string, message: string): void
}

export interface EventTarget extends ObjectRef {
  apiVersion: string
  kind: string
  uid?: string
  resourceVersion?: string
}

/** `object` is the metadata of an object, or a parsed Service. */
export function eventTarget(
  type: ResourceType,
  { namespace, name, uid, resourceVersion }: ObjectRef & Pick<EventTarget, 'uid' | 'resourceVersion'>,
): EventTarget {
  return { apiVersion: apiVersionOf(type), kind: type.kind, namespace, name, uid, resourceVersion }
}
