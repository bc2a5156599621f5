/** The paths of the Services that open pages show. */

import { setTimeout as pause } from 'node:timers/promises'
import type { KubeClient } from '../../adapters/kube/index.ts'
import { pathOf } from '../../inspect/console/index.ts'
import { type Gathered, type Probes, podEndpoints, probePath } from '../../inspect/diagnose/index.ts'
import type { Cluster, ExplainOptions } from '../../inspect/explain/index.ts'
import type { SpeakerClient } from '../../inspect/source/speakers.ts'
import { Failed } from '../cli/failure.ts'
import { backendsOf } from '../cli/gather.ts'
import type { Feed } from './feed.ts'
import type { Send } from './server.ts'

/** The decisions of speakers are not watched, so they are asked again after this time. */
const EVERY_MS = 5000

export interface PathSources {
  readonly feed: Feed
  readonly cluster: () => Cluster
  readonly kube: KubeClient
  readonly speakers: SpeakerClient
  readonly options: ExplainOptions
}

/** Sends the path of a Service now and after changes, until the returned function is called. */
export function followPath(key: string, send: Send, sources: PathSources): () => void {
  const end = new AbortController()
  let changed = new AbortController()
  const stopListening = sources.feed.onRefresh(() => changed.abort())
  const run = async () => {
    let last = ''
    while (!end.signal.aborted) {
      changed = new AbortController()
      const path = await currentPath(key, sources).catch((error: Error) => ({ error: error.message }))
      const text = JSON.stringify(path)
      if (text !== last && !end.signal.aborted) send('path', path)
      last = text
      await pause(EVERY_MS, undefined, { signal: AbortSignal.any([end.signal, changed.signal]) }).catch(() => {})
    }
  }
  void run()
  return () => {
    stopListening()
    end.abort()
  }
}

async function currentPath(key: string, sources: PathSources, probes?: Probes) {
  const cluster = sources.cluster()
  const [answers, backends] = await Promise.all([
    sources.speakers.aboutService(key, cluster.pods ?? []),
    backendsOf(key, cluster, sources.kube),
  ])
  const gathered: Gathered = {
    cluster: { ...cluster, ...(backends && { backends }) },
    answers,
    isLive: true,
    ...(probes && { probes }),
  }
  const path = pathOf(gathered, key, sources.options)
  if (path === undefined) throw new Failed(`There is no Service ${key}.`)
  return path
}

/** Lets nodes send ARP requests and connect to the endpoints, as `metallbctl diagnose` does. */
export async function tryPath(key: string, sources: PathSources) {
  const { speakers, kube } = sources
  const cluster = sources.cluster()
  const { pods = [], snapshot } = cluster
  const answers = await speakers.aboutService(key, pods)
  const endpoints = await podEndpoints(key, cluster, kube)
  return await currentPath(
    key,
    sources,
    await probePath(key, undefined, answers, { speakers, pods, nodes: snapshot.nodes, endpoints }),
  )
}
