/** Implements the port through which `src/inspect/source` watches the cluster. */
import { Informers, type KubeClient } from '../../adapters/kube/index.ts'
import { systemClock as clock } from '../../adapters/system/clock.ts'
import { systemRandom as random } from '../../adapters/system/random.ts'
import { Listeners } from '../../core/collections/listeners.ts'
import type { Watches } from '../../inspect/source/index.ts'
import { silent } from '../../ports/index.ts'

export interface RunningWatches extends Watches {
  /** Calls the listener after each change of any object. */
  onChange(listener: () => void): void
  stop(): Promise<void>
}

export function startWatches(client: KubeClient): RunningWatches {
  const listeners = new Listeners()
  const informers = new Informers({ client, clock, random, log: silent })
  informers.start()
  return {
    async open(type, options) {
      await client.page(type, options, { limit: 1 }) // an informer would try again for ever
      const informer = informers.of(type, options)
      await informer.whenSynced()
      informer.subscribe(() => listeners.notify())
      return informer
    },
    errorOf: ({ plural }) => informers.status().find(({ type }) => type === plural)?.error,
    onChange: listener => listeners.add(listener),
    stop: () => informers.stop(),
  }
}
