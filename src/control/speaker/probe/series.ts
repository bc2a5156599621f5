/** Sends many test packets during a trace: enough to meet every endpoint, and to show that some are lost. */
import { parseService } from '../../../api/index.ts'
import { groupBy } from '../../../core/collections/group-by.ts'
import { type Address, formatAddress, type Mac, sameAddress } from '../../../core/ip/index.ts'
import { type Clock, sleep, TRACE_MARK } from '../../../ports/index.ts'
import { datagramFrame, resetFrame, type SynPacket, synFrame } from '../../../protocols/tcp/index.ts'
import { IDS_OF_SERIES, type Series } from '../../../speaker-api/index.ts'
import type { ClientPath } from './client-packet.ts'
import type { ProbeSubject } from './options.ts'
import { LOOPBACK_INDEX, type Trace } from './trace.ts'

export interface SeriesPlan {
  readonly paths: readonly ClientPath[]
  /**
   * Hosts in whose name packets are given to this node's own kernel, by the loopback interface. On a link, a switch
   * might learn the wrong port for their addresses.
   */
  readonly spoofedSources: readonly Address[]
  /** The caller gives each node other numbers. */
  readonly firstId: number
  /** The most SYNs of a series. No program sees them, because no handshake completes. */
  readonly maxSyns?: number
  /** Programs do see datagrams. If set, only so many paths to an address get any, and only one for each port. */
  readonly udpPaths?: number
}

interface Options {
  readonly clock: Clock
  /** Counts up: a port that was used a moment ago would meet the old entry of connection tracking. */
  readonly nextPort: () => number
}

/** Of 48 packets, two or more are lost 19 times out of 20 if a tenth of all packets is. */
const MAX_SERIES_LENGTH = 48
const MIN_SERIES_LENGTH = 4
/** The answers go to a host that has not requested them. */
const MAX_SPOOFED = 12
/** What is divided among the series. */
const PACKETS = 192
const MAX_SERIES = IDS_OF_SERIES / MIN_SERIES_LENGTH
const PAUSE_MS = 3
const ANSWER_MS = 1000
/** For the reset of a client, and for datagrams, which may have no answer. */
const SETTLE_MS = 150
const LOOK_MS = 20
/** Below the ports that hosts give to connections by themselves. A spoofed source may be another sender's. */
const FIRST_PORT = { link: 10_000, spoofed: 20_000 }
const PORTS = 10_000
const OF_CLIENT = ['request', 'abort']
const LOOPBACK = { index: LOOPBACK_INDEX, mac: '00:00:00:00:00:00' as Mac }

interface Sent extends SynPacket {
  readonly id: number
  readonly protocol: Series['protocol']
  readonly interfaceIndex: number
}

export async function sendSeries(
  { service, forbidden = [] }: ProbeSubject,
  { paths, spoofedSources, firstId: start, maxSyns = MAX_SERIES_LENGTH, udpPaths }: SeriesPlan,
  trace: Trace,
  options: Options,
): Promise<Series[]> {
  if (forbidden.length > 0) return []
  const { ingress, ports } = parseService(service)
  const inside = (trace.isBypassed ? [] : spoofedSources).flatMap(source =>
    ingress.flatMap(({ address }) =>
      address?.family === source.family ? { on: LOOPBACK, to: LOOPBACK.mac, hop: undefined, source, address } : [],
    ),
  )
  const forUdp = [...groupBy(paths, ({ address }) => address.value).values()].flatMap(same => same.slice(0, udpPaths))
  const limits = { TCP: maxSyns, UDP: udpPaths === undefined ? MAX_SERIES_LENGTH : 1 }
  const planned = ports
    .flatMap(({ port, protocol }) =>
      (protocol === 'TCP' ? [...paths, ...inside] : protocol === 'UDP' ? forUdp : []).map(path => ({
        ...path,
        port,
        protocol: protocol as Series['protocol'],
      })),
    )
    .slice(0, MAX_SERIES)
  const share = Math.max(MIN_SERIES_LENGTH, Math.floor(PACKETS / planned.length))
  const packets: Sent[] = []
  const all = planned.map(({ on, to, hop, source, address, port, protocol }): Series => {
    const count = Math.min(share, limits[protocol], hop === undefined ? MAX_SPOOFED : MAX_SERIES_LENGTH)
    const firstId = start + packets.length
    const flow = { macs: { source: on.mac!, destination: to }, source, destination: address, port, protocol }
    for (let id = firstId; id < firstId + count; id++) {
      const sourcePort = FIRST_PORT[hop ? 'link' : 'spoofed'] + (options.nextPort() % PORTS)
      const numbers = { id, sourcePort, sequence: TRACE_MARK * 0x10000 + id }
      packets.push({ ...flow, ...numbers, interfaceIndex: on.index })
    }
    const ends = { source: formatAddress(source), address: formatAddress(address) }
    return { ...(hop && { via: formatAddress(hop) }), ...ends, port, protocol, firstId, count }
  })
  await exchange(packets, trace, options)
  return all
}

/** Each connection is reset as soon as it is answered, so that none fills the queue of a server. */
async function exchange(packets: readonly Sent[], trace: Trace, { clock }: Options): Promise<void> {
  let waiting: Sent[] = []
  const endingOf = ({ id, destination }: Sent) =>
    trace.observationsOf(id).find(({ kind, source }) => !OF_CLIENT.includes(kind) && sameAddress(source, destination))
      ?.kind
  const resetAnswered = () => {
    for (const syn of waiting)
      if (endingOf(syn) === 'answer' && syn.interfaceIndex !== LOOPBACK.index) reset(syn, trace)
    waiting = waiting.filter(syn => endingOf(syn) === undefined)
  }
  for (const packet of packets) {
    const { id, protocol, interfaceIndex } = packet
    trace.send(interfaceIndex, protocol === 'TCP' ? synFrame(packet) : datagramFrame(packet, id))
    if (protocol === 'TCP') waiting.push(packet)
    await sleep(clock, PAUSE_MS)
    resetAnswered()
  }
  for (const endMs = clock.monotonic() + ANSWER_MS; waiting.length > 0 && clock.monotonic() < endMs; resetAnswered())
    await sleep(clock, LOOK_MS)
  if (packets.length > 0) await sleep(clock, SETTLE_MS)
  // A host resets what it has not requested, unless its firewall drops it.
  for (const syn of packets.filter(({ interfaceIndex }) => interfaceIndex === LOOPBACK.index))
    if (endingOf(syn) === 'answer' && !trace.observationsOf(syn.id).some(({ kind }) => kind === 'abort'))
      reset(syn, trace)
}

function reset(syn: Sent, trace: Trace): void {
  trace.send(syn.interfaceIndex, resetFrame(syn))
}
