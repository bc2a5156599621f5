/** Wires the parts of the console: the watches, what the page shows, and its server. */
import { setTimeout as pause } from 'node:timers/promises'
import { type ConsoleSources, openConsole } from '../../inspect/console/index.ts'
import type { Installation } from '../cli/installation.ts'
import { type LabControls, labRoutes } from './lab-routes.ts'
import { servePage } from './server.ts'
import { type RunningWatches, startWatches } from './watches.ts'

export interface ConsoleOptions extends Omit<ConsoleSources, 'server'> {
  readonly live: Installation
  /** Absent for a real cluster. */
  readonly lab?: LabControls
  /** The port of the page; 0 takes a free one. */
  readonly port: number
  /** Gets the address of the page, and a new one after each use. */
  readonly onAddress: (url: string) => void
}

/** Serves the console until the signal. @throws KubeError */
export async function runConsole(given: ConsoleOptions, signal: AbortSignal): Promise<void> {
  const watches = startWatches(given.live.kube)
  await serve(given, watches, signal).finally(() => watches.stop())
}

async function serve(given: ConsoleOptions, watches: RunningWatches, signal: AbortSignal): Promise<void> {
  const { live, lab, port, onAddress } = given
  const shown = await openConsole({ ...given, server: live.access.server.host }, watches)
  const { feed } = shown
  watches.onChange(() => feed.touch())
  const ofLab = labRoutes(lab, shown.addresses)
  const server = await servePage(
    port,
    {
      streams: {
        events: (_query, send) => {
          send('lab', lab === undefined ? null : { nodes: lab.nodes })
          return feed.open(send)
        },
        path: (query, send) => shown.followPath(query.get('service') ?? '', send),
        ...ofLab.streams,
      },
      actions: {
        try: (_body, query) => shown.tryPath(query.get('service') ?? ''),
        plan: async text => shown.preview(text),
        ...ofLab.actions,
      },
    },
    onAddress,
  )
  const polling = shown.polls.map(async ({ everyMs, poll }) => {
    while (!signal.aborted) {
      await poll()
      feed.touch() // also notices that the API server is silent
      await pause(everyMs, undefined, { signal }).catch(() => {})
    }
  })
  await Promise.all(polling)
  server.close()
  feed.stop()
}
