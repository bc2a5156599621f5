/** Wires the parts of the console: the watches, what the page shows, and its server. */
import { once } from 'node:events'
import { setTimeout as pause } from 'node:timers/promises'
import { type ConsoleSources, openConsole } from '../../inspect/console/index.ts'
import type { Installation } from '../cli/installation.ts'
import { CONFIRM_EVERY_MS, Contact } from './contact.ts'
import { type LabControls, labRoutes } from './lab-routes.ts'
import { servePage } from './server.ts'
import { type RunningWatches, startWatches } from './watches.ts'

const POLL_EVERY_MS = 3000

export interface ConsoleOptions extends ConsoleSources {
  /** Absent for a real cluster. */
  readonly lab?: LabControls
  /** The port of the page; 0 takes a free one. */
  readonly port: number
  /** Gets the address of the page, and a new one after each use. */
  readonly onAddress: (url: string) => void
}

/** Serves the console until the signal. @throws KubeError */
export async function runConsole(
  given: Omit<ConsoleOptions, 'server'> & { readonly live: Installation },
  signal: AbortSignal,
): Promise<void> {
  const watches = startWatches(given.live.kube)
  await serveConsole({ ...given, server: given.live.access.server.host }, watches, signal).finally(() => watches.stop())
}

/** The same with any source of objects. */
export async function serveConsole(
  given: ConsoleOptions,
  watches: Omit<RunningWatches, 'stop'>,
  signal: AbortSignal,
): Promise<void> {
  const { lab, port, onAddress } = given
  const shown = await openConsole(given, watches)
  const { feed } = shown
  watches.onChange(shown.noteChange)
  const contact = new Contact(watches)
  const ofLab = labRoutes(lab, shown.addresses)
  const server = await servePage(
    port,
    {
      streams: {
        events: (_query, send) => {
          send('lab', lab === undefined ? null : { nodes: lab.nodes })
          const close = feed.open(send)
          // A new page should not wait for the next poll. If this fails, that poll reports the error.
          shown.pollNow().then(
            () => feed.touch(),
            () => {},
          )
          return close
        },
        contact: (_query, send) => contact.follow(send),
        path: (query, send) => shown.followPath(query.get('service') ?? '', send),
        ...ofLab.streams,
      },
      actions: {
        try: (_body, query) => shown.tryPath(query.get('service') ?? ''),
        plan: async files => shown.preview(JSON.parse(files)),
        address: async text => shown.lookUp(text),
        ...ofLab.actions,
      },
    },
    onAddress,
  )
  const repeat = async (everyMs: number, work: () => Promise<void>) => {
    while (!signal.aborted) {
      await work()
      await pause(everyMs, undefined, { signal }).catch(() => {})
    }
  }
  const polling = shown.polls.map(poll =>
    repeat(POLL_EVERY_MS, async () => {
      await poll()
      feed.touch() // also notices that a watch has failed
    }),
  )
  const confirming = repeat(CONFIRM_EVERY_MS, () => contact.confirm())
  // Ctrl-C does not wait for an API server that hangs.
  await Promise.race([once(signal, 'abort'), confirming, ...polling])
  server.close()
  feed.stop()
}
