import { Listeners } from '../../core/listeners.ts'
import { type KubeObject, objectKey, type ResourceType } from '../../core/object.ts'
import type { Change, Informer } from '../../ports/index.ts'
import type { FakeKube } from '../fake-kube.ts'

/** One node's connection to the API server. While it is cut off, the node receives no changes. */
export class KubeView {
  readonly api: FakeKube
  readonly cutOffListeners = new Listeners()
  #isCutOff = false
  #missed: (() => void)[] = []

  constructor(api: FakeKube) {
    this.api = api
  }

  get isCutOff(): boolean {
    return this.#isCutOff
  }

  set isCutOff(isCutOff: boolean) {
    this.#isCutOff = isCutOff
    if (isCutOff) this.cutOffListeners.notify()
    else for (const deliver of this.#missed.splice(0)) deliver()
  }

  informer<T extends KubeObject>(type: ResourceType<T>): Informer<T> {
    const objects = new Map<string, T>()
    const listeners = new Listeners<Change<T>>()
    const deliver = (change: Change<T>) => {
      const key = objectKey(change.object.metadata)
      if (change.kind === 'deleted') objects.delete(key)
      else objects.set(key, change.object)
      listeners.notify(change)
    }
    this.api.informer(type).subscribe(change => {
      if (this.#isCutOff) this.#missed.push(() => deliver(change))
      else deliver(change)
    })
    return {
      synced: true,
      whenSynced: async () => {},
      get: ref => objects.get(objectKey(ref)),
      list: () => [...objects.values()],
      subscribe: listener => {
        for (const object of objects.values()) listener({ kind: 'added', object })
        return listeners.add(listener)
      },
    }
  }
}
