/**
 * Watches: streams with one JSON event per line, which start at a revision, carry bookmarks and end after a timeout.
 */
import type { ServerResponse } from 'node:http'
import { formatJson } from '../../adapters/system/json.ts'
import { apiVersionOf } from '../../core/kubernetes/object.ts'
import type { Conversions } from './conversion.ts'
import { ApiError, expired } from './errors.ts'
import { requestedRevision, wholeNumber } from './reads.ts'
import type { Renderer } from './render.ts'
import type { Resource } from './resources.ts'
import type { Filter } from './selectors.ts'
import { Entry, type Store, type StoreEvent } from './store.ts'

/** For watches without timeoutSeconds. A real server uses a random time between 30 and 60 minutes. */
const DEFAULT_TIMEOUT_SECONDS = 1800

export interface WatchRequest {
  readonly resource: Resource
  readonly filter: Filter
  readonly renderer: Renderer
  readonly query: URLSearchParams
}

export class Watches {
  readonly #store: Store
  readonly #conversions: Conversions
  readonly #bookmarkMs: number
  readonly #open = new Set<Watch>()
  #paused = false

  constructor(store: Store, conversions: Conversions, bookmarkMs: number) {
    this.#store = store
    this.#conversions = conversions
    this.#bookmarkMs = bookmarkMs
  }

  /** Throws before the response starts if the request is invalid. */
  start(request: WatchRequest, response: ServerResponse): void {
    const streamsList = request.query.get('sendInitialEvents') === 'true'
    if (streamsList && request.query.get('resourceVersionMatch') !== 'NotOlderThan') throw matchRequired()
    const from = streamsList ? 0 : requestedRevision(request.query)
    const backlog = from === 0 ? [] : this.#store.since(request.resource.id, from)
    const watch = new Watch(request, response, this.#store, this.#conversions, this.#bookmarkMs)
    this.#open.add(watch)
    response.on('close', () => {
      watch.end()
      this.#open.delete(watch)
    })
    // The response has started, so errors are sent as events (apiserver cacher, newErrorWatcher).
    if (backlog === undefined) {
      watch.fail(expired(`too old resource version: ${from} (${this.#store.revision})`))
      return
    }
    watch.setPaused(this.#paused)
    if (from === 0) for (const entry of this.#store.list(request.resource.id)) watch.initial(entry)
    if (streamsList) watch.bookmark({ 'k8s.io/initial-events-end': 'true' })
    for (const event of backlog) watch.deliver(event)
  }

  /** Streams stay open and deliver nothing until `resume`, which sends the events since. */
  pause(): void {
    this.#paused = true
    for (const watch of this.#open) watch.setPaused(true)
  }

  resume(): void {
    this.#paused = false
    for (const watch of this.#open) watch.setPaused(false)
  }

  /** Ends every stream, with a 410 ERROR event before the end if `how` is `gone`. */
  endAll(how: 'clean' | 'gone' = 'clean'): void {
    for (const watch of [...this.#open]) {
      if (how === 'gone') watch.fail(expired('too old resource version'))
      else watch.end()
    }
  }
}

function matchRequired(): ApiError {
  const why = 'sendInitialEvents requires setting resourceVersionMatch to NotOlderThan'
  const causes = [{ reason: 'FieldValueForbidden', field: 'resourceVersionMatch', message: `Forbidden: ${why}` }]
  const message = `ListOptions.meta.k8s.io "" is invalid: resourceVersionMatch: Forbidden: ${why}`
  return new ApiError(422, 'Invalid', message, { group: 'meta.k8s.io', kind: 'ListOptions', causes })
}

class Watch {
  readonly #request: WatchRequest
  readonly #response: ServerResponse
  readonly #store: Store
  readonly #conversions: Conversions
  readonly #timers: NodeJS.Timeout[] = []
  readonly #unfollow: () => void
  /**
   * No events or bookmarks are sent up to this revision, even if it is in the future (apiserver cacheWatcher.process).
   */
  readonly #fromRevision: number
  #pausedLines: string[] | undefined
  #ended = false
  /** Set while a webhook converts an object; later events wait for it. */
  #queue: Promise<void> | undefined

  constructor(
    request: WatchRequest,
    response: ServerResponse,
    store: Store,
    conversions: Conversions,
    bookmarkMs: number,
  ) {
    this.#request = request
    this.#fromRevision = requestedRevision(request.query)
    this.#response = response
    this.#store = store
    this.#conversions = conversions
    response.writeHead(200, { 'content-type': 'application/json' })
    response.flushHeaders()
    this.#unfollow = store.follow(request.resource.id, event => this.deliver(event))
    const seconds = wholeNumber(request.query, 'timeoutSeconds') || DEFAULT_TIMEOUT_SECONDS
    this.#timers.push(setTimeout(() => this.#expire(), seconds * 1000))
    if (this.#bookmarks) this.#timers.push(setInterval(() => this.bookmark(), bookmarkMs))
  }

  get #bookmarks(): boolean {
    return ['true', '1'].includes(this.#request.query.get('allowWatchBookmarks') ?? '')
  }

  initial(entry: Entry): void {
    if (this.#request.filter(entry.object)) this.#sendEntry('ADDED', entry)
  }

  /**
   * An object that starts to match the selector is ADDED. One that stops matching is DELETED, in its last matching
   * state.
   */
  deliver({ type, entry, before }: StoreEvent): void {
    const { filter } = this.#request
    if (entry.revision <= this.#fromRevision) return
    const was = before !== undefined && filter(before.object)
    const is = type !== 'DELETED' && filter(entry.object)
    if (is) this.#sendEntry(was ? 'MODIFIED' : 'ADDED', entry)
    else if (was) this.#sendEntry('DELETED', new Entry(before.object, entry.revision))
  }

  setPaused(paused: boolean): void {
    if (paused) this.#pausedLines ??= []
    else {
      const lines = this.#pausedLines ?? []
      this.#pausedLines = undefined
      for (const line of lines) this.#write(line)
    }
  }

  fail(error: ApiError): void {
    this.#send('ERROR', formatJson(error.status))
    this.end()
  }

  end(): void {
    if (this.#ended) return
    this.#ended = true
    this.#unfollow()
    for (const timer of this.#timers) clearTimeout(timer)
    this.#response.end()
  }

  #expire(): void {
    if (this.#bookmarks) this.bookmark()
    this.#inOrder(() => this.end())
  }

  bookmark(annotations?: Record<string, string>): void {
    if (this.#store.revision < this.#fromRevision) return
    const { resource } = this.#request
    const metadata = { resourceVersion: String(this.#store.revision), creationTimestamp: null, annotations }
    const text = formatJson({ kind: resource.kind, apiVersion: apiVersionOf(resource), metadata })
    this.#inOrder(() => this.#send('BOOKMARK', text))
  }

  #sendEntry(type: string, entry: Entry): void {
    const { resource, renderer } = this.#request
    const converting = this.#conversions.fromStorage(resource, [entry])
    const send = ([converted]: readonly Entry[]) => this.#send(type, renderer.one(converted!))
    if (converting instanceof Promise) this.#enqueue(converting.then(converted => () => send(converted)))
    else this.#inOrder(() => send(converting))
  }

  #inOrder(act: () => void): void {
    if (this.#queue === undefined) act()
    else this.#enqueue(Promise.resolve(act))
  }

  /** Runs an action after all earlier ones. A failed conversion ends the watch with an ERROR event. */
  #enqueue(act: Promise<() => void>): void {
    const turn = (this.#queue ?? Promise.resolve())
      .then(async () => (await act)())
      .catch(error => this.fail(error as ApiError))
    this.#queue = turn
    void turn.then(() => {
      if (this.#queue === turn) this.#queue = undefined
    })
    act.catch(() => {}) // `turn` handles the error; this avoids an unhandled rejection before then
  }

  #send(type: string, object: string): void {
    this.#write(`{"type":"${type}","object":${object}}\n`)
  }

  #write(line: string): void {
    if (this.#pausedLines !== undefined) this.#pausedLines.push(line)
    else if (!this.#ended) this.#response.write(line)
  }
}
