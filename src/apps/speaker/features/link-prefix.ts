/** Listens for the prefixes of links as soon as a pool needs it. Until then no code is loaded. */
import type { KubeClient } from '../../../adapters/kube/index.ts'
import { openRouterLink } from '../../../adapters/linux/index.ts'
import { LINK_PREFIXES_ANNOTATION } from '../../../api/index.ts'
import { OldPrefixTimer } from '../../../control/speaker/announce/index.ts'
import type { PrefixListener } from '../../../control/speaker/link-prefix/index.ts'
import type { Task } from '../../../ports/index.ts'
import type { ApplyConfig, SpeakerContext, SpeakerFeature } from './feature.ts'

export function linkPrefixes(context: SpeakerContext & { readonly kube: KubeClient }): SpeakerFeature {
  const { responder, annotations, kube, log } = context
  const clock = kube.connection.serverClock
  const publish = (text: string | undefined) => annotations.set(LINK_PREFIXES_ANNOTATION, text)
  publish(undefined) // removes the report of the previous process
  let listener: Promise<PrefixListener> | undefined
  let announce: ApplyConfig

  async function load(): Promise<PrefixListener> {
    const { PrefixListener } = await import('../../../control/speaker/link-prefix/index.ts')
    return new PrefixListener({ interfaces: responder, open: openRouterLink, publish, clock, log })
  }

  const listening: Task = {
    name: 'link prefixes',
    start: () => {},
    stop: async () => (await listener)?.close(),
  }
  const oldPrefixes = new OldPrefixTimer(clock, config => announce(config))
  return {
    tasks: { beforeConfig: [listening, oldPrefixes] },
    filterConfig(next) {
      announce = next
      return config => oldPrefixes.setConfig(config)
    },
    setPools(pools) {
      if (pools.some(({ linkPrefix }) => linkPrefix)) listener ??= load()
      void listener?.then(loaded => loaded.setPools(pools))
    },
  }
}
