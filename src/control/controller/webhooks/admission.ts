/** Handles validation requests. */
import { type BGPPeerResource, type ConfigSnapshot, isBeingDeleted, type ParseOptions } from '../../../api/index.ts'
import type { UsedRange } from '../../../core/allocator/index.ts'
import type { KubeObject, ResourceType } from '../../../core/kubernetes/object.ts'
import { type KubeApi, KubeError, type Logger } from '../../../ports/index.ts'
import { ENDPOINTS, type Endpoint, type Lists, TYPES } from './endpoints.ts'
import { mayLose, type PoolUsers } from './losses.ts'
import {
  admissionResponse,
  answerReview,
  type Handler,
  isJson,
  type Json,
  type ReviewResult,
  requestOf,
} from './review.ts'
import { ALLOWED, decode, denied, validate } from './validate.ts'
import { warningsAbout } from './warnings.ts'

export interface AdmissionOptions {
  /** Read for each request, not from a cache, because two overlapping pools may be created in quick succession. */
  readonly kube: Pick<KubeApi, 'list'>
  /** The MetalLB namespace. */
  readonly namespace: string
  readonly parse: Omit<ParseOptions, 'node'>
  readonly log: Logger
  /** Addresses that the cluster itself uses. A pool with such addresses is accepted with a warning. */
  readonly used?: (() => readonly UsedRange[]) | undefined
  /** Absent: pools are edited and deleted without a look at the Services. */
  readonly poolUsers?: PoolUsers
}

const VERSIONS = ['admission.k8s.io/v1', 'admission.k8s.io/v1beta1']

/** A handler for each path. None of them rejects. */
export function admissionHandlers(options: AdmissionOptions): Record<string, Handler> {
  const handlers = Object.entries(ENDPOINTS).map(([path, endpoint]): [string, Handler] => [
    path,
    async body => {
      const request = requestOf(body, 'AdmissionReview', VERSIONS)
      if (typeof request === 'string') return { status: 400, body: request }
      const verdict = await review(endpoint, request, options)
      return answerReview(body as Json, admissionResponse(verdict))
    },
  ])
  return Object.fromEntries(handlers)
}

async function review(endpoint: Endpoint, request: Json, options: AdmissionOptions): Promise<ReviewResult> {
  const { kind: webhook } = endpoint
  const { operation: action, name, namespace } = request
  const log = options.log.with({ webhook, action, name, namespace })
  log.debug({ op: 'webhook' })
  const verdict = await decide(endpoint, request, options).catch(
    (error: unknown): ReviewResult => ({ allowed: false, code: 500, message: `panic: ${textOf(error)} [recovered]` }),
  )
  // Monitoring searches for this text.
  if (!verdict.allowed) log.error({ op: 'webhook', error: verdict.message, msg: 'invalid configuration' })
  return verdict
}

async function decide(endpoint: Endpoint, request: Json, options: AdmissionOptions): Promise<ReviewResult> {
  const operation = endpoint.operations.find(known => known === request.operation)
  const subresource = request.subResource !== undefined && request.subResource !== ''
  if (operation === undefined || subresource) return ALLOWED
  const object = decode(endpoint, request)
  if (typeof object === 'string') return { allowed: false, code: 400, message: object }
  if (operation === 'CREATE' && !isInNamespace(object, request, options))
    return denied(`resource must be created in ${options.namespace} namespace`)
  // If this were refused, the finalizers and the object would stay forever.
  if (operation === 'UPDATE' && (isBeingDeleted(object) || losesFinalizers(request))) return ALLOWED
  try {
    if (operation === 'DELETE' && endpoint.own === 'pools')
      return isInNamespace(object, request, options)
        ? await mayLose({ before: object, after: undefined }, options)
        : ALLOWED
    if (operation === 'DELETE') return mayDelete(object, await readAll(endpoint.reads, options))
    return await mayWrite(endpoint, object, options)
  } catch (error) {
    if (error instanceof KubeError) return denied(error.message)
    throw error
  }
}

async function mayWrite(endpoint: Endpoint, object: KubeObject, options: AdmissionOptions): Promise<ReviewResult> {
  const stored = endpoint.onlyWarns ? {} : await readAll(endpoint.reads, options)
  const verdict = validate(endpoint, object, stored, options)
  if (!verdict.allowed) return verdict
  const before = endpoint.own === 'pools' ? stored.pools?.find(pool => isSame(pool, object)) : undefined
  const losses = before === undefined ? ALLOWED : await mayLose({ before, after: object }, options)
  if (!losses.allowed) return losses
  const { warnings = [] } = verdict
  // The other lists can only add a warning, so the request does not fail without them.
  const all = await withOtherLists(stored, object, options).catch(() => undefined)
  const problems = all === undefined ? [] : warningsAbout(endpoint, object, all, options.parse, warnings)
  return { ...verdict, warnings: [...(losses.warnings ?? []), ...warnings, ...problems] }
}

function isSame({ metadata: one }: KubeObject, { metadata: other }: KubeObject): boolean {
  return one.name === other.name && one.namespace === other.namespace
}

/** The list of Nodes can be large. It matters for the object's selectors, and for conflicts between advertisements. */
async function withOtherLists(
  stored: ConfigSnapshot,
  { spec }: KubeObject & { spec?: unknown },
  options: AdmissionOptions,
): Promise<ConfigSnapshot> {
  const missing = (Object.keys(TYPES) as Lists[]).filter(list => list !== 'nodes' && stored[list] === undefined)
  const all = { ...stored, ...(await readAll(missing, options)) }
  const selectsNodes = isJson(spec) && (spec.nodeSelectors ?? spec.preferredNodeSelectors) !== undefined
  const needsNodes = selectsNodes || all.bgpAdvertisements!.length > 1
  return needsNodes && all.nodes === undefined ? { ...all, ...(await readAll(['nodes'], options)) } : all
}

function isInNamespace({ metadata }: KubeObject, request: Json, { namespace }: AdmissionOptions): boolean {
  return (metadata.namespace || request.namespace) === namespace
}

async function readAll(lists: readonly Lists[], options: AdmissionOptions): Promise<ConfigSnapshot> {
  const read = await Promise.all(lists.map(async list => [list, await readList(TYPES[list], options)] as const))
  return Object.fromEntries(read)
}

async function readList(type: ResourceType<KubeObject>, { kube, namespace }: AdmissionOptions): Promise<KubeObject[]> {
  try {
    return await kube.list(type, type.namespaced ? { namespace } : {})
  } catch (error) {
    if (!(error instanceof KubeError)) throw error
    throw new KubeError(error.code, `failed to get existing ${type.kind} objects: ${error.message}`)
  }
}

/** Whether the update does not change the configuration. */
function losesFinalizers({ object, oldObject }: Json): boolean {
  if (!isJson(object) || !isJson(oldObject)) return false
  const [before, after] = [oldObject, object] as unknown as [KubeObject, KubeObject]
  const { finalizers = [] } = after.metadata
  const lost = before.metadata?.finalizers?.some(name => !finalizers.includes(name)) ?? false
  return lost && contentOf(before) === contentOf(after)
}

function contentOf({ metadata: { labels, annotations }, spec }: KubeObject & { spec?: unknown }): string {
  return JSON.stringify([labels, annotations, spec])
}

/** Refuses to delete a BFDProfile that a peer uses. */
function mayDelete({ metadata: { name } }: KubeObject, { peers = [] }: ConfigSnapshot): ReviewResult {
  const users = peers.filter(
    (peer: BGPPeerResource) => !isBeingDeleted(peer) && isJson(peer.spec) && peer.spec.bfdProfile === name,
  )
  if (users.length === 0) return ALLOWED
  const names = users.map(({ metadata }) => `BGPPeer ${metadata.name}`)
  return denied(`failed to delete BFDProfile ${name}, used by ${names.join(', ')}`)
}

function textOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error)
}
