/**
 * The client: sends ARP and NDP requests, opens new connections, and prints what it sees as events.
 * Run in the client's namespace: client.ts SETUP_AS_JSON
 */
import { onlyChanges, type Recorder, type WatchedService } from '../../framework/guarantees/history.ts'
import { request } from '../../framework/traffic/new-connections.ts'
import { NeighborProbe, type ProbeLink } from './neighbors.ts'
import { watchOwnStalls } from './stalls.ts'

export interface ClientSetup {
  readonly link: ProbeLink
  readonly services: readonly WatchedService[]
  readonly nodeByMac: Readonly<Record<string, string>>
}

const TICK_MS = 50
const ROUND_MS = 200
const CONNECT_EVERY_MS = 400

const { link, services, nodeByMac }: ClientSetup = JSON.parse(process.argv[2]!)
const record: Recorder = observation => console.log(JSON.stringify({ at: Date.now(), ...observation }))
const recordChange = onlyChanges(record)

function watchNeighbors(addresses: readonly string[]): void {
  const probe = new NeighborProbe(link, addresses)
  let round: { at: number; replies: { address: string; node: string }[] } | undefined
  setInterval(() => {
    const claims = probe.receive().map(claim => ({ ...claim, node: nodeByMac[claim.mac] ?? claim.mac }))
    for (const { address, node, isReply } of claims) {
      if (isReply) round?.replies.push({ address, node })
      else record({ kind: 'gratuitous', address, node })
    }
    if (round !== undefined) {
      if (Date.now() - round.at < ROUND_MS) return
      for (const address of addresses) {
        const nodes = new Set(round.replies.filter(reply => reply.address === address).map(({ node }) => node))
        recordChange(`announcers ${address}`, { kind: 'announcers', address, nodes: [...nodes].sort() }, round.at)
      }
    }
    round = { at: Date.now(), replies: [] }
    probe.request()
  }, TICK_MS)
}

async function connectOnce(address: string): Promise<void> {
  const succeeds = (await request(address)) === 'answered'
  recordChange(`connects ${address}`, { kind: 'connects', address, succeeds })
}

watchOwnStalls(record)
watchNeighbors(services.filter(({ protocol }) => protocol === 'layer2').flatMap(({ addresses }) => addresses))
for (const address of services.flatMap(({ addresses }) => addresses))
  setInterval(() => connectOnce(address), CONNECT_EVERY_MS)
