/** One watch: https://kubernetes.io/docs/reference/using-api/api-concepts/#efficient-detection-of-changes */
import type { Readable } from 'node:stream'
import { finished } from 'node:stream/promises'
import { isFields } from '../../core/collections/fields.ts'
import type { KubeObject, ResourceType } from '../../core/kubernetes/object.ts'
import { afterReading, type Clock, KubeError, type ListOptions, type Timer } from '../../ports/index.ts'
import { parseJson } from '../system/json.ts'
import type { Retirement } from './carrier.ts'
import { isObject } from './client.ts'
import type { Connection } from './connection.ts'
import { LineSplitter } from './lines.ts'
import { collectionPath, formatQuery } from './paths.ts'
import { errorOfStatus } from './status.ts'

export type WatchEvent =
  | { type: 'ADDED' | 'MODIFIED' | 'DELETED'; object: KubeObject }
  /** A bookmark: there were no other changes up to this version. */
  | { type: 'BOOKMARK'; resourceVersion: string; endsList: boolean }

/** `ended`: by the server. Otherwise the client has ended the watch, for this reason. */
export type WatchEnd = 'ended' | 'idle' | Retirement

export interface WatchOptions {
  /** The path with its query. */
  readonly path: string
  /** Without data for this time, the watch is ended. That is no error: servers need not send bookmarks. */
  readonly idleMs: () => number
  /** A watch on a retired connection is ended after this time. */
  readonly moveMs: number
  /** While this is true the watch does not move, because its list would have to start again. */
  readonly isListing: () => boolean
  readonly signal: AbortSignal
  /** Called when the server has accepted the watch. */
  readonly opened: () => void
}

/** Large enough for an object of 1.5 MiB, etcd's limit, with JSON escapes. */
const MAX_LINE_BYTES = 16 << 20
const LIST_END_ANNOTATION = 'k8s.io/initial-events-end'

/** Without a version the watch begins with all objects, as current as a list has them, and a bookmark. */
export function watchPath(type: ResourceType, selection: ListOptions, version: string | undefined, timeoutMs: number) {
  const query = formatQuery({
    watch: true,
    allowWatchBookmarks: true,
    resourceVersion: version,
    ...(version === undefined && { sendInitialEvents: true, resourceVersionMatch: 'NotOlderThan' }),
    timeoutSeconds: Math.ceil(timeoutMs / 1000),
    labelSelector: selection.labelSelector,
    fieldSelector: selection.fieldSelector,
  })
  return collectionPath(type, selection.namespace) + query
}

/** Passes on the events in order, until the watch ends. Rejects with a KubeError. */
export async function watch(
  connection: Connection,
  options: WatchOptions,
  handle: (event: WatchEvent) => void,
): Promise<WatchEnd> {
  const { path, signal } = options
  const what = `WATCH ${path.split('?')[0]}`
  let onRetired: ((why: Retirement) => void) | undefined
  const retired = new Promise<Retirement>(resolve => {
    onRetired = resolve
  })
  const answer = await connection.open({ method: 'GET', path, signal, onRetired })
  options.opened()
  const limits = new WatchLimits(connection.clock, answer, options)
  void retired.then(why => limits.moveSoon(why))
  const lines = new LineSplitter(MAX_LINE_BYTES)
  let failure: unknown
  // A listener, because `for await` costs several promises and ticks for each event.
  answer.on('data', chunk => {
    if (answer.destroyed) return
    limits.dataArrived()
    try {
      for (const line of lines.push(chunk)) if (line !== '') handle(readEvent(what, line))
    } catch (error) {
      failure = error
      answer.destroy()
    }
  })
  try {
    await finished(answer)
    if (failure !== undefined) throw failure
    return 'ended'
  } catch (closing) {
    if (failure === undefined && limits.reached !== undefined) return limits.reached
    const error = failure ?? closing
    if (error instanceof KubeError && error.status !== undefined) throw error
    const code = error instanceof KubeError ? error.code : 'NETWORK'
    const { message } = error as Error
    throw new KubeError(code, `${what}: ${message}`, { failure: message })
  } finally {
    limits.stop()
    answer.destroy()
  }
}

/** Closes the answer if it is idle, or if its connection is retired. */
class WatchLimits {
  /** Why the answer was closed. */
  reached: WatchEnd | undefined
  readonly #clock: Clock
  readonly #answer: Readable
  readonly #options: WatchOptions
  #lastDataAt: number
  #idleTimer: Timer | undefined
  #moveTimer: Timer | undefined

  constructor(clock: Clock, answer: Readable, options: WatchOptions) {
    this.#clock = clock
    this.#answer = answer
    this.#options = options
    this.#lastDataAt = clock.monotonic()
    this.#idleTimer = afterReading(clock, options.idleMs(), () => this.#checkIdle())
  }

  /** Starts no timer, however much data arrives. */
  dataArrived(): void {
    this.#lastDataAt = this.#clock.monotonic()
  }

  moveSoon(why: Retirement): void {
    if (this.#answer.destroyed) return
    const { moveMs, isListing } = this.#options
    this.#moveTimer = this.#clock.after(moveMs, () => (isListing() ? this.moveSoon(why) : this.#close(why)))
  }

  stop(): void {
    this.#idleTimer?.cancel()
    this.#moveTimer?.cancel()
  }

  #checkIdle(): void {
    const leftMs = this.#lastDataAt + this.#options.idleMs() - this.#clock.monotonic()
    if (leftMs <= 0) this.#close('idle')
    else this.#idleTimer = afterReading(this.#clock, leftMs, () => this.#checkIdle())
  }

  #close(why: WatchEnd): void {
    this.reached = why
    this.#answer.destroy()
  }
}

function readEvent(what: string, line: string): WatchEvent {
  const event = parseLine(line)
  if (!isFields(event) || !isFields(event.object)) throw garbage(line)
  const { type, object } = event
  if (type === 'ERROR') throw errorOfStatus(what, object)
  if (type === 'BOOKMARK') {
    const { resourceVersion, annotations } = isFields(object.metadata) ? object.metadata : {}
    if (typeof resourceVersion !== 'string') throw garbage(line)
    return { type, resourceVersion, endsList: isFields(annotations) && annotations[LIST_END_ANNOTATION] === 'true' }
  }
  if ((type !== 'ADDED' && type !== 'MODIFIED' && type !== 'DELETED') || !isObject(object)) throw garbage(line)
  return { type, object }
}

function parseLine(line: string): unknown {
  try {
    return parseJson(line)
  } catch {
    return undefined
  }
}

/** Does not quote the content, because the object may be a Secret. */
function garbage(line: string): KubeError {
  return new KubeError('MALFORMED', `a line of ${line.length} characters is not a watch event`)
}
