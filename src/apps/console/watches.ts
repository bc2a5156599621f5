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
  /** Whether the API server answers a request now, and no watch has missed changes. */
  areCurrent(): Promise<boolean>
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
    async areCurrent() {
      if (informers.status().length === 0) return true // the user may list nothing
      if (await informers.roundTrip()) return !informers.isBehind()
      // The next request may reach another server, while the watches would stay with the one that hangs.
      informers.reconnect()
      return false
    },
    stop: () => informers.stop(),
  }
}
