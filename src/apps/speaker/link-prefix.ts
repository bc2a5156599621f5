/** Listens for the prefixes of links as soon as a pool needs it. Until then no code is loaded. */
import { openRouterLink } from '../../adapters/linux/index.ts'
import type { PrefixListener, PrefixListenerOptions } from '../../control/speaker/link-prefix/index.ts'
import type { Pool } from '../../core/config/index.ts'
import type { Task } from '../../ports/index.ts'

export interface LinkPrefixes extends Task {
  setPools(pools: readonly Pool[]): void
}

export function composeLinkPrefixes(options: Omit<PrefixListenerOptions, 'open'>): LinkPrefixes {
  let listener: Promise<PrefixListener> | undefined

  async function load(): Promise<PrefixListener> {
    const { PrefixListener } = await import('../../control/speaker/link-prefix/index.ts')
    return new PrefixListener({ ...options, open: openRouterLink })
  }

  return {
    name: 'link prefixes',
    start: () => {},
    stop: async () => (await listener)?.close(),
    ready: () => true,
    setPools(pools) {
      if (pools.some(({ linkPrefix }) => linkPrefix)) listener ??= load()
      void listener?.then(loaded => loaded.setPools(pools))
    },
  }
}
