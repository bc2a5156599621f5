/** What the page can do with a lab: cause faults, and watch a failover. */

import type { Send } from '../../inspect/console/index.ts'
import { Failed } from '../../inspect/failed.ts'
import type { LaneEvent } from '../../lab/index.ts'
import type { Routes } from './server.ts'

export interface LabControls {
  readonly nodes: readonly string[]
  /** As `metallbctl lab VERB …`. Resolves with the answer. */
  request(verb: string, args: readonly string[]): Promise<string>
  /** Watches the path to an address until the returned function is called. */
  watch(address: string, send: (events: LaneEvent[]) => void): () => void
}

const VERBS: readonly unknown[] = ['kill', 'freeze', 'cut', 'partition', 'loss', 'heal']
/** `metallbctl lab` can cause faults too, and tells nobody. */
const FAULTS_EVERY_MS = 500

/** `addresses` are those of the Services. */
export function labRoutes(lab: LabControls | undefined, addresses: () => readonly string[]): Routes {
  if (lab === undefined) return { streams: {}, actions: {} }
  const follow = (query: URLSearchParams, send: Send) => {
    const address = query.get('address') ?? ''
    return addresses().includes(address) ? lab.watch(address, events => send('lanes', events)) : () => {}
  }
  const act = async (body: string) => {
    const { verb, args } = JSON.parse(body) as { verb: unknown; args: unknown }
    if (!VERBS.includes(verb) || !Array.isArray(args)) throw new Failed(`The page does not offer this: ${verb}`)
    return await lab.request(String(verb), args.map(String))
  }
  return { streams: { lanes: follow, faults: (_query, send) => followFaults(lab, send) }, actions: { lab: act } }
}

function followFaults(lab: LabControls, send: Send): () => void {
  const poll = () =>
    lab
      .request('faults', [])
      .then(text => send('faults', JSON.parse(text)))
      .catch(() => {}) // the lab has ended, and the page says that it is out of date
  void poll()
  const timer = setInterval(poll, FAULTS_EVERY_MS)
  return () => clearInterval(timer)
}
