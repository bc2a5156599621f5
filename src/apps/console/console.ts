/** Wires the parts of the console: watches, speakers, the model, and the server of the page. */

import { setTimeout as pause } from 'node:timers/promises'
import type { Access, KubeClient } from '../../adapters/kube/index.ts'
import type { RouterSessions } from '../../inspect/console/index.ts'
import type { ExplainOptions } from '../../inspect/explain/index.ts'
import { type SpeakerFlags, speakerClient } from '../cli/speakers.ts'
import { previewText } from './change-preview.ts'
import { Feed } from './feed.ts'
import { type LabControls, labRoutes } from './lab-routes.ts'
import { readRouterSessions } from './router-sessions.ts'
import { servePage } from './server.ts'
import { followPath, tryPath } from './service-paths.ts'
import { WatchedCluster, type WatchOptions } from './watched-cluster.ts'

export interface ConsoleOptions extends WatchOptions {
  readonly kube: KubeClient
  readonly access: Access
  readonly speakers: SpeakerFlags
  readonly options: ExplainOptions
  /** Absent for a real cluster. */
  readonly lab?: LabControls
  /** The port of the page; 0 takes a free one. */
  readonly port: number
  /** Gets the address of the page, and a new one after each use. */
  readonly onAddress: (url: string) => void
}

const SESSIONS_EVERY_MS = 3000
/** How much later than the first speaker the others may answer. */
const GRACE_MS = 3000

/** Serves the console until the signal. @throws KubeError */
export async function runConsole(given: ConsoleOptions, signal: AbortSignal): Promise<void> {
  const { kube, access, options, port, onAddress } = given
  const speakers = speakerClient(access, { ...given.speakers, graceMs: GRACE_MS })
  const probers = speakerClient(access, given.speakers) // probes take longer on some nodes
  const watched = await WatchedCluster.open(kube, given)
  let sessions: readonly RouterSessions[] = []
  const feed = new Feed(() => ({ ...watched.read(), server: access.server.host, sessions }), options.lbClass)
  watched.onChange(() => feed.touch())
  const cluster = () => watched.read().cluster
  const sources = { feed, cluster, kube, speakers, options }
  const addressesOf = () =>
    cluster().services.flatMap(({ status }) => (status?.loadBalancer?.ingress ?? []).flatMap(({ ip }) => ip ?? []))
  const ofLab = labRoutes(given.lab, addressesOf)
  const server = await servePage(
    port,
    {
      streams: {
        events: (_query, send) => {
          send('lab', given.lab === undefined ? null : { nodes: given.lab.nodes })
          return feed.open(send)
        },
        path: (query, send) => followPath(query.get('service') ?? '', send, sources),
        ...ofLab.streams,
      },
      actions: {
        try: (_body, query) => tryPath(query.get('service') ?? '', { ...sources, speakers: probers }),
        plan: async text => previewText(text, cluster(), watched.namespace, options),
        ...ofLab.actions,
      },
    },
    onAddress,
  )
  while (!signal.aborted) {
    const { snapshot, pods = [] } = cluster()
    if ((snapshot.peers ?? []).length === 0) sessions = []
    else if (feed.isWatched) sessions = await readRouterSessions(speakers, pods)
    feed.touch() // also notices that the API server is silent
    await pause(SESSIONS_EVERY_MS, undefined, { signal }).catch(() => {})
  }
  server.close()
  feed.stop()
  await watched.stop()
}
