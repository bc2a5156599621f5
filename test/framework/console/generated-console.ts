/** The server of `metallbctl ui` on a generated cluster: the API server and the speakers are in memory. */
import { systemClock as clock } from '../../../src/adapters/system/clock.ts'
import { sha256 } from '../../../src/adapters/system/hash.ts'
import { serveConsole } from '../../../src/apps/console/console.ts'
import { Listeners } from '../../../src/core/collections/listeners.ts'
import type { KubeObject } from '../../../src/core/kubernetes/object.ts'
import type { Reason } from '../../../src/core/reasons/reason.ts'
import type { NeighborState } from '../../../src/speaker-api/index.ts'
import { aView, FORWARDING } from '../../../src/testing/inspect/diagnosis.ts'
import { FakeLiveCluster } from '../../../src/testing/inspect/fake-live-cluster.ts'
import { aSession } from '../../../src/testing/inspect/maintenance.ts'
import { type GeneratedCluster, type GeneratedNode, objectsOf, routersOf } from './generated-cluster.ts'

export interface GeneratedConsole {
  /** An address of the page that was not used yet. */
  address(): string
  put(...objects: KubeObject[]): void
  remove(...objects: KubeObject[]): void
  /** The speakers answer only after the returned function is called. */
  delaySpeakers(): () => void
  close(): Promise<void>
}

/** `denied`: the kinds that the user may not list, by their plural names. */
export async function serveGenerated(
  cluster: GeneratedCluster,
  denied: readonly string[] = [],
): Promise<GeneratedConsole> {
  const live = new FakeLiveCluster(objectsOf(cluster))
  live.refuse('FORBIDDEN', ...denied)
  const answer = speakersOf(cluster)
  live.podAnswer = answer
  const [changes, end] = [new Listeners(), new AbortController()]
  const watches = {
    ...live.watches,
    onChange: (listener: () => void) => void changes.add(listener),
    areCurrent: async () => true,
  }
  let address = ''
  let serving: Promise<void>
  await new Promise<void>((resolve, reject) => {
    const onAddress = (url: string) => {
      address = url
      resolve()
    }
    const sources = { live: { ...live, clock }, server: 'k8s.example.com:6443', options: { hash: sha256 } }
    serving = serveConsole({ ...sources, port: 0, onAddress }, watches, end.signal).catch(reject)
  })
  return {
    address: () => address,
    put(...objects) {
      live.put(...objects)
      changes.notify()
    },
    remove(...objects) {
      for (const object of objects) live.remove(object)
      changes.notify()
    },
    delaySpeakers() {
      let resume = () => {}
      const resumed = new Promise<void>(resolve => {
        resume = resolve
      })
      live.podAnswer = (server, path) => resumed.then(() => answer(server, path))
      return resume
    },
    close() {
      end.abort()
      return serving
    },
  }
}

function speakersOf(cluster: GeneratedCluster): FakeLiveCluster['podAnswer'] {
  const alive = cluster.nodes.filter(({ state }) => state !== 'dead')
  const answers = new Map(alive.map(node => [`speaker-${node.name}`, speakerOf(node, cluster)]))
  return ({ name }, path) => answers.get(name)?.(new URL(path, 'http://speaker').searchParams.get('service'))
}

const NO_ENDPOINTS: Reason = { code: 'noEndpoints', message: 'has no ready endpoints' }
const NOT_LOCAL: Reason = { code: 'noLocalEndpoints', message: 'the traffic policy is Local, and no endpoint is here' }

function speakerOf(node: GeneratedNode, { nodes, services, down }: GeneratedCluster) {
  const { name, rack } = node
  const prefixes = services.filter(({ pool, nodes }) => pool !== 'lan' && nodes.includes(name)).length
  const neighbors = routersOf(rack).map((router): NeighborState => {
    const session = { ...aSession({}), ...router, prefixesWanted: prefixes }
    if (down?.node !== name || down.router !== router.name)
      return { ...session, prefixesSent: prefixes, upMs: 260_000_000 }
    const lastClose = { reason: 'connection refused', agoMs: 240_000 }
    return { ...session, state: 'active', cause: 'connectionRefused', lastClose }
  })
  const members = nodes.filter(({ state }) => state !== 'dead').map(member => member.name)
  const speaker = { members, reports: { [name]: FORWARDING } }
  return (key: string | null) => {
    if (key === null) return { node: name, bgp: { neighbors } }
    const service = services.find(one => one.key === key)
    if (service === undefined) return { ...aView(name, { speaker }), verdict: undefined }
    const decision = service.nodes.includes(name) || (service.nodes.length === 0 ? NO_ENDPOINTS : NOT_LOCAL)
    const isRouted = service.pool !== 'lan' && decision === true
    const sessions = isRouted ? neighbors.map(one => ({ peer: one.name, state: one.state, notSent: [] })) : []
    const said = service.pool === 'lan' ? { layer2: decision } : { bgp: decision }
    const view = aView(name, { speaker, ...said, prefixes: service.addresses, sessions })
    const bgp = { ...view.verdict!.bgp, peers: sessions.map(({ peer }) => peer) }
    return { ...view, verdict: { ...view.verdict, bgp } }
  }
}
