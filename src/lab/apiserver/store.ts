/** Objects by resource, with one revision counter for all of them and a bounded history for watches that resume. */

import { formatJson } from '../../adapters/system/json.ts'
import { objectKey } from '../../core/kubernetes/object.ts'
import { compareText, type KubeJson } from './object.ts'

/** One object at one revision. Its JSON text is created on first use and cached. */
export class Entry {
  readonly object: KubeJson
  readonly revision: number
  #text?: string

  constructor(object: KubeJson, revision: number) {
    this.object = { ...object, metadata: { ...object.metadata, resourceVersion: String(revision) } }
    this.revision = revision
  }

  get key(): string {
    return objectKey(this.object.metadata)
  }

  get text(): string {
    this.#text ??= formatJson(this.object)
    return this.#text
  }
}

export interface StoreEvent {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED'
  /** The `id` of the resource, `group/plural`. */
  readonly resource: string
  /** The new state. For DELETED: the last state, at the revision of the deletion. */
  readonly entry: Entry
  readonly before?: Entry
}

export type StoreListener = (event: StoreEvent) => void

class Bucket {
  readonly entries = new Map<string, Entry>()
  readonly listeners = new Set<StoreListener>()
  history: StoreEvent[] = []
  /** Events up to this revision are no longer in `history`. */
  compacted = 0
  #keys?: string[]
  #list?: readonly Entry[]

  list(): readonly Entry[] {
    this.#keys ??= [...this.entries.keys()].sort(compareText)
    this.#list ??= this.#keys.map(key => this.entries.get(key)!)
    return this.#list
  }

  /** Clears the cached lists after a change. `keysChanged`: an object was added or removed. */
  changed(keysChanged: boolean): void {
    this.#list = undefined
    if (keysChanged) this.#keys = undefined
  }
}

export class Store {
  readonly #buckets = new Map<string, Bucket>()
  readonly #listeners = new Set<StoreListener>()
  readonly #historyLimit: number
  #revision = 1
  #compacted = 0

  /** `historyLimit`: the number of events kept for each resource. */
  constructor(historyLimit = 20_000) {
    this.#historyLimit = historyLimit
  }

  get revision(): number {
    return this.#revision
  }

  get(resource: string, key: string): Entry | undefined {
    return this.#buckets.get(resource)?.entries.get(key)
  }

  /** Sorted by namespace and name. */
  list(resource: string): readonly Entry[] {
    return this.#buckets.get(resource)?.list() ?? []
  }

  resources(): string[] {
    return [...this.#buckets.keys()]
  }

  put(resource: string, object: KubeJson): Entry {
    const bucket = this.#bucket(resource)
    const entry = new Entry(object, ++this.#revision)
    const before = bucket.entries.get(entry.key)
    bucket.entries.set(entry.key, entry)
    bucket.changed(before === undefined)
    this.#publish(bucket, { type: before === undefined ? 'ADDED' : 'MODIFIED', resource, entry, before })
    return entry
  }

  remove(resource: string, key: string): Entry | undefined {
    const bucket = this.#bucket(resource)
    const before = bucket.entries.get(key)
    if (before === undefined) return undefined
    bucket.entries.delete(key)
    bucket.changed(true)
    const entry = new Entry(before.object, ++this.#revision)
    this.#publish(bucket, { type: 'DELETED', resource, entry, before })
    return entry
  }

  /** Events after the revision, oldest first; undefined if some of them are no longer kept. */
  since(resource: string, revision: number): StoreEvent[] | undefined {
    const bucket = this.#bucket(resource)
    if (revision < bucket.compacted) return undefined
    const { history } = bucket
    let from = history.length
    while (from > 0 && history[from - 1]!.entry.revision > revision) from--
    return history.slice(from)
  }

  /** Calls the listener synchronously for each later event of the resource. Returns a function that unsubscribes it. */
  follow(resource: string, listener: StoreListener): () => void {
    const { listeners } = this.#bucket(resource)
    listeners.add(listener)
    return () => void listeners.delete(listener)
  }

  followAll(listener: StoreListener): () => void {
    this.#listeners.add(listener)
    return () => void this.#listeners.delete(listener)
  }

  /** Discards the history: watches that resume from an earlier revision get 410. */
  compact(): void {
    this.#compacted = this.#revision
    for (const bucket of this.#buckets.values()) {
      bucket.history = []
      bucket.compacted = this.#revision
    }
  }

  dump(): { revision: number; objects: Record<string, KubeJson[]> } {
    const lists = this.resources().map(resource => [resource, this.list(resource).map(({ object }) => object)] as const)
    return { revision: this.#revision, objects: Object.fromEntries(lists) }
  }

  /** Loads a dump and continues its revisions, without history. Must be called before the first `put`. */
  load({ revision, objects }: { revision: number; objects: Record<string, KubeJson[]> }): void {
    this.#revision = revision
    for (const [resource, list] of Object.entries(objects)) {
      const bucket = this.#bucket(resource)
      for (const object of list) {
        const entry = new Entry(object, Number(object.metadata.resourceVersion))
        bucket.entries.set(entry.key, entry)
        for (const listener of this.#listeners) listener({ type: 'ADDED', resource, entry })
      }
    }
    this.compact()
  }

  #bucket(resource: string): Bucket {
    let bucket = this.#buckets.get(resource)
    if (bucket === undefined) {
      bucket = new Bucket()
      bucket.compacted = this.#compacted
      this.#buckets.set(resource, bucket)
    }
    return bucket
  }

  #publish(bucket: Bucket, event: StoreEvent): void {
    bucket.history.push(event)
    if (bucket.history.length > this.#historyLimit * 1.25) {
      const dropped = bucket.history.splice(0, bucket.history.length - this.#historyLimit)
      bucket.compacted = dropped.at(-1)!.entry.revision
    }
    for (const listener of [...bucket.listeners]) listener(event)
    for (const listener of [...this.#listeners]) listener(event)
  }
}
