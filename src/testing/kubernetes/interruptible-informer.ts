import { Listeners } from '../../core/collections/listeners.ts'
import { isSameVersion, type KubeObject, type ObjectRef, objectKey } from '../../core/kubernetes/object.ts'
import type { Change, Informer } from '../../ports/index.ts'

/** An informer of `FakeKube` whose watch can be interrupted. It then keeps its objects until it lists again. */
export class InterruptibleInformer<T extends KubeObject> implements Informer<T> {
  readonly synced = true
  isBehind = false
  readonly #source: Informer<T>
  readonly #objects = new Map<string, T>()
  readonly #listeners = new Listeners<Change<T>>()

  constructor(source: Informer<T>) {
    this.#source = source
    source.subscribe(({ kind, object }) => {
      if (this.isBehind) return
      if (kind === 'deleted') this.#remove(object)
      else this.#put(object)
    })
  }

  async whenSynced(): Promise<void> {}

  get(ref: ObjectRef): T | undefined {
    return this.#objects.get(objectKey(ref))
  }

  list(): T[] {
    return [...this.#objects.values()]
  }

  subscribe(listener: (change: Change<T>) => void): () => void {
    for (const object of this.list()) listener({ kind: 'added', object })
    return this.#listeners.add(listener)
  }

  interrupt(): void {
    this.isBehind = true
  }

  /** Reports the differences as a new list does: the deletions first. */
  resume(): void {
    for (const object of this.list())
      if (this.#source.get(object.metadata)?.metadata.uid !== object.metadata.uid) this.#remove(object)
    for (const object of this.#source.list()) this.#put(object)
    this.isBehind = false
  }

  #put(object: T): void {
    const before = this.get(object.metadata)
    if (before !== undefined && isSameVersion(before, object)) return
    this.#objects.set(objectKey(object.metadata), object)
    this.#listeners.notify(before === undefined ? { kind: 'added', object } : { kind: 'updated', before, object })
  }

  #remove(object: T): void {
    this.#objects.delete(objectKey(object.metadata))
    this.#listeners.notify({ kind: 'deleted', object })
  }
}
