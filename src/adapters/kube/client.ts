/** Implements the port KubeApi over HTTP. */

import { type Fields, isFields } from '../../core/collections/fields.ts'
import { apiVersionOf, type KubeObject, type ObjectRef, type ResourceType } from '../../core/kubernetes/object.ts'
import { type KubeApi, KubeError, type ListOptions, type Patch, type Random } from '../../ports/index.ts'
import { formatJson, parseJson } from '../system/json.ts'
import { type ApiAnswer, type ApiRequest, type Connection, describe } from './connection.ts'
import { collectionPath, formatQuery, objectPath } from './paths.ts'
import { pause, repeatDelayMs } from './retry.ts'
import { errorOfAnswer } from './status.ts'

/** Objects per page. Pages keep memory use low and the event loop free. */
export const PAGE_SIZE = 100
const READ_ATTEMPTS = 4
const LIST_ATTEMPTS = 3
/** The time limits of one request, and of a call with all its retries. */
const REQUEST_MS = 30_000
const CALL_MS = 60_000
/** With less time left, a request is not repeated, because a write without an answer might have succeeded. */
const MIN_REQUEST_MS = 1_000

const PATCH_TYPES: Readonly<Record<Patch['type'], string>> = {
  merge: 'application/merge-patch+json',
  json: 'application/json-patch+json',
  apply: 'application/apply-patch+yaml',
}

export interface Page<T> {
  readonly items: T[]
  readonly resourceVersion: string
  readonly next?: string
}

export interface ReadOptions {
  readonly signal?: AbortSignal
  /** The number of attempts for temporary failures. Default 4. Callers with their own delays use 1. */
  readonly attempts?: number
}

export class KubeClient implements KubeApi {
  /** For raw requests and streams. */
  readonly connection: Connection
  readonly #random: Random
  readonly #callMs: number

  constructor(connection: Connection, random: Random, callMs = CALL_MS) {
    this.connection = connection
    this.#random = random
    this.#callMs = callMs
  }

  /** The same API with a time limit: each call ends within `callMs`. */
  within(callMs: number): KubeClient {
    return new KubeClient(this.connection, this.#random, callMs)
  }

  async get<T extends KubeObject>(type: ResourceType<T>, ref: ObjectRef): Promise<T> {
    const request: ApiRequest = { method: 'GET', path: objectPath(type, ref) }
    return toObject(request, await this.#send(request, READ_ATTEMPTS)) as T
  }

  /** Reads the whole list in pages. Starts again if the continue token has expired (410). */
  async list<T extends KubeObject>(
    type: ResourceType<T>,
    options: ListOptions = {},
    keep: (object: T) => T = object => object,
  ): Promise<T[]> {
    for (let attempt = 1; ; attempt++) {
      try {
        const items: T[] = []
        for await (const page of this.pages(type, options, attempt < LIST_ATTEMPTS ? PAGE_SIZE : 0))
          for (const object of page.items.splice(0)) items.push(keep(object))
        return items
      } catch (error) {
        if (!(error instanceof KubeError && error.code === 'GONE') || attempt === LIST_ATTEMPTS) throw error
      }
    }
  }

  /**
   * The pages of one list, each with at most `limit` objects. 0 requests all at once. Callers should take the items out
   * of a page: it stays referenced until the next one is parsed, and V8 would move its items to the old generation
   * meanwhile.
   */
  async *pages<T extends KubeObject>(
    type: ResourceType<T>,
    options: ListOptions,
    limit: number,
    how: ReadOptions = {},
  ) {
    let next: string | undefined
    do {
      const page: Page<T> = await this.page(type, options, { limit: limit || undefined, next }, how)
      yield page
      next = page.next
    } while (next !== undefined)
  }

  async page<T extends KubeObject>(
    type: ResourceType<T>,
    { namespace, labelSelector, fieldSelector, cached }: ListOptions,
    { limit, next }: { limit?: number; next?: string },
    { signal, attempts = READ_ATTEMPTS }: ReadOptions = {},
  ): Promise<Page<T>> {
    const resourceVersion = cached && next === undefined ? '0' : undefined
    const query = formatQuery({ labelSelector, fieldSelector, resourceVersion, limit, continue: next })
    const request: ApiRequest = { method: 'GET', path: collectionPath(type, namespace) + query, signal }
    return toPage(type, request, await this.#send(request, attempts))
  }

  async create<T extends KubeObject>(type: ResourceType<T>, object: T): Promise<T> {
    const namespace = object.metadata.namespace
    if (type.namespaced && !namespace) throw new KubeError('INVALID', `${type.plural}: namespace is missing`)
    return await this.#write<T>('POST', collectionPath(type, namespace), formatJson(withKind(type, object)))
  }

  async replace<T extends KubeObject>(type: ResourceType<T>, object: T, subresource?: 'status'): Promise<T> {
    return await this.#write<T>(
      'PUT',
      objectPath(type, object.metadata, subresource),
      formatJson(withKind(type, object)),
    )
  }

  async patch<T extends KubeObject>(type: ResourceType<T>, ref: ObjectRef, patch: Patch, subresource?: 'status') {
    const { fieldManager, force, dryRun } = { fieldManager: undefined, force: undefined, dryRun: undefined, ...patch }
    const path = objectPath(type, ref, subresource) + formatQuery({ fieldManager, force, dryRun })
    return await this.#write<T>('PATCH', path, formatJson(patch.body), PATCH_TYPES[patch.type])
  }

  async delete(type: ResourceType, ref: ObjectRef, preconditions?: { uid?: string; resourceVersion?: string }) {
    const body = preconditions && formatJson({ apiVersion: 'v1', kind: 'DeleteOptions', preconditions })
    const request: ApiRequest = { method: 'DELETE', path: objectPath(type, ref), body }
    await this.#send(request)
  }

  async #write<T>(method: 'POST' | 'PUT' | 'PATCH', path: string, body: string, contentType?: string): Promise<T> {
    const request: ApiRequest = { method, path, body, contentType }
    return toFields(request, await this.#send(request)) as unknown as T // the answer to a review has no name
  }

  /**
   * Reads are repeated if that may help. Writes are repeated only if a busy server has not started them. If a write had
   * no answer, the caller has to find out whether it succeeded.
   */
  async #send(request: ApiRequest, attempts = 1): Promise<ApiAnswer> {
    const { clock } = this.connection
    const endMs = clock.monotonic() + this.#callMs
    for (let attempt = 1; ; attempt++) {
      try {
        const timeoutMs = Math.min(REQUEST_MS, endMs - clock.monotonic())
        const answer = await this.connection.request({ ...request, timeoutMs })
        ensureSuccess(request, answer)
        return answer
      } catch (error) {
        const delayMs = repeatDelayMs(error, attempt, attempts, this.#random)
        const leftMs = endMs - clock.monotonic() - (delayMs ?? 0)
        if (delayMs === undefined || request.signal?.aborted || leftMs < MIN_REQUEST_MS) throw error
        await pause(clock, delayMs, request.signal)
      }
    }
  }
}

function withKind<T extends KubeObject>(type: ResourceType<T>, object: T): T {
  return { ...object, apiVersion: apiVersionOf(type), kind: type.kind }
}

function ensureSuccess(request: ApiRequest, { status, headers, text }: ApiAnswer): void {
  if (status < 200 || status >= 300) throw errorOfAnswer(describe(request), status, headers['retry-after'], text)
}

function toFields(request: ApiRequest, { text }: ApiAnswer): Fields {
  let value: unknown
  try {
    value = parseJson(text)
  } catch (error) {
    throw new KubeError('MALFORMED', `${describe(request)}: the answer is not JSON: ${(error as Error).message}`)
  }
  if (isFields(value)) return value
  throw new KubeError('MALFORMED', `${describe(request)}: the answer is not a JSON object`)
}

function toObject(request: ApiRequest, answer: ApiAnswer): Fields {
  const object = toFields(request, answer)
  if (isObject(object)) return object
  throw new KubeError('MALFORMED', `${describe(request)}: the answer has no metadata.name`)
}

/** Whether the object has a name, which the cache needs. */
export function isObject(value: unknown): value is Fields & KubeObject {
  return isFields(value) && isFields(value.metadata) && typeof value.metadata.name === 'string'
}

function toPage<T extends KubeObject>(type: ResourceType<T>, request: ApiRequest, answer: ApiAnswer): Page<T> {
  const { items, metadata } = toFields(request, answer)
  const { resourceVersion, continue: next } = isFields(metadata) ? metadata : {}
  const list = items ?? [] // Go writes an empty list as null
  if (!Array.isArray(list) || typeof resourceVersion !== 'string' || !list.every(isObject))
    throw new KubeError('MALFORMED', `${describe(request)}: the answer is not a list of ${type.plural}`)
  const named = list.map(item => Object.assign(item, { apiVersion: apiVersionOf(type), kind: type.kind }))
  return { items: named as unknown as T[], resourceVersion, ...(typeof next === 'string' && next !== '' && { next }) }
}
