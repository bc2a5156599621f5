/**
 * Finds out why a router does not answer, for `metallbctl diagnose`. A wrong password, a missing neighbor, a closed
 * port and TTL security all look like a filtered port, until the connection is tried with one setting changed.
 */
import type { Peer } from '../../../core/config/index.ts'
import { formatAddress } from '../../../core/ip/index.ts'
import {
  bfdPort,
  type Clock,
  type LivenessTarget,
  type RouterWatch,
  type StreamPort,
  type StreamTarget,
  sleep,
} from '../../../ports/index.ts'
import { asnOf, decodeMessage, HEADER_LENGTH } from '../../../protocols/bgp/index.ts'
import type { BfdTest, RouterAnswer, RouterTest } from '../../../speaker-api/index.ts'
import { targetOf } from './settings.ts'

export interface TestPorts {
  readonly streams: Pick<StreamPort, 'connect' | 'sourceFor'>
  readonly clock: Clock
  readonly routerWatch?: RouterWatch
}

/** A SYN that is lost is sent again after a second, so this is enough for two. */
export const ANSWER_MS = 1300
/** RFC 4271 section 4.1. */
const TYPE_AT = 18
const OPEN = 1

/** What it means if a session stays in the state (RFC 4271 section 8.2.2). */
const STUCK: Readonly<Record<string, RouterAnswer>> = { 'open sent': 'mute', 'open confirm': 'unconfirmed' }

/**
 * Sends no BGP message, so the router counts no error against the session. A session that has a connection is only
 * watched, because a second one could disturb it.
 */
export async function testRouter(
  peer: string,
  target: StreamTarget,
  stateOf: () => string,
  ports: TestPorts,
): Promise<RouterTest> {
  if (STUCK[stateOf()] !== undefined) await sleep(ports.clock, ANSWER_MS)
  const source = target.source ?? ports.streams.sourceFor?.(target)
  const test = { peer, address: formatAddress(target.address), source: source && formatAddress(source) }
  const stuck = stateOf() === 'established' ? 'open' : STUCK[stateOf()]
  if (stuck !== undefined) return { ...test, answer: stuck }
  const hasOtherConnection = ports.routerWatch?.isConnected(target.address, target.port)
  const stop = ports.routerWatch?.capture(target.address)
  const { answer, routerAsn } = await answerOf(target, ports)
  const segments = stop?.().filter(({ protocol, port }) => protocol === 'TCP' && port === target.port)
  return {
    ...test,
    answer,
    ...(routerAsn && { routerAsn }),
    hasOtherConnection,
    synLeaves: segments?.some(({ isOutgoing }) => isOutgoing),
    answerArrives: segments?.some(({ isOutgoing }) => !isOutgoing),
    ...(answer === 'none' && (await withOtherSettings(target, ports))),
  }
}

/**
 * For a session that FRR has. Undefined if the speaker cannot connect as FRR does: to an unnumbered or passive peer, or
 * with a password that only frr-k8s reads.
 */
export async function testRouterOfDaemon(
  peer: Peer,
  stateOf: () => string,
  ports: TestPorts,
): Promise<RouterTest | undefined> {
  const { name, endpoint, port, passive, password, passwordSecret, sourceAddress: source } = peer
  if (!('address' in endpoint) || passive || (passwordSecret !== undefined && password === undefined)) return undefined
  // FRR's state may be old, and with graceful restart a second connection ends the session (RFC 4724 section 5).
  const hasConnection = ports.routerWatch?.isConnected(endpoint.address, port)
  if (hasConnection && STUCK[stateOf()] === undefined) return undefined
  const test = await testRouter(name, { ...targetOf({ ...peer, endpoint }), source }, stateOf, ports)
  // FRR's own connection looks like that of another daemon.
  return { ...test, hasOtherConnection: undefined }
}

/** The addresses of the routers to which the node has a connection for longer than an attempt of FRR takes. */
export async function connectedRouters(peers: readonly Peer[], { routerWatch, clock }: TestPorts): Promise<string[]> {
  const connected = () =>
    peers.flatMap(({ endpoint, port }) =>
      'address' in endpoint && routerWatch?.isConnected(endpoint.address, port) ? formatAddress(endpoint.address) : [],
    )
  const before = connected()
  if (before.length > 0) await sleep(clock, ANSWER_MS)
  return connected().filter(address => before.includes(address))
}

async function withOtherSettings(target: StreamTarget, ports: TestPorts): Promise<Partial<RouterTest>> {
  const { md5Password, aoKeys, ...withoutKey } = target
  const [unsigned, withAnyTtl] = await Promise.all([
    md5Password || aoKeys ? answerOf(withoutKey, ports) : undefined,
    answerOf({ ...target, ttl: 255, minTtl: undefined }, ports),
  ])
  return { unsigned: unsigned?.answer, withAnyTtl: withAnyTtl.answer }
}

/** A session that is not up sends a packet a second (RFC 5880 section 6.8.3), and some routers half as many. */
const BFD_MS = 2200

/** Only listens. Undefined without a capture. */
export async function testBfd(peer: string, target: LivenessTarget, ports: TestPorts): Promise<BfdTest | undefined> {
  const { routerWatch, clock } = ports
  const stop = routerWatch?.capture(target.peer)
  if (routerWatch === undefined || stop === undefined) return undefined
  await sleep(clock, BFD_MS)
  const packets = stop().filter(({ protocol }) => protocol === 'UDP')
  const arrived = packets.findLast(({ isOutgoing }) => !isOutgoing)
  const port = bfdPort(target.multihop)
  return {
    peer,
    address: formatAddress(target.peer),
    port,
    leaves: packets.some(({ isOutgoing }) => isOutgoing),
    arrivesAt: arrived?.port,
    isAuthenticated: arrived?.isAuthenticated ?? false,
    isPortTaken: routerWatch.isTaken(port),
  }
}

function answerOf(
  target: StreamTarget,
  { streams, clock }: TestPorts,
): Promise<Pick<RouterTest, 'answer' | 'routerAsn'>> {
  return new Promise(resolve => {
    let isConnected = false
    const end = (answer: RouterAnswer, routerAsn?: number) => {
      timer.cancel()
      stream.destroy()
      resolve({ answer, routerAsn })
    }
    const stream = streams.connect(target, {
      connected: () => {
        isConnected = true
      },
      data: bytes => ((bytes[TYPE_AT] ?? OPEN) === OPEN ? end('open', asnIn(bytes)) : end('closed')),
      drained: () => {},
      closed: (_, code) => {
        if (isConnected || code === 'ECONNRESET') end('closed')
        else if (code === 'EADDRNOTAVAIL' && target.source !== undefined) end('noSource')
        else if (code === 'ENODEV') end('noDevice')
        else end(code === 'ECONNREFUSED' ? 'refused' : 'unreachable')
      },
    })
    const timer = clock.after(ANSWER_MS, () => end(isConnected ? 'mute' : 'none'))
  })
}

/** Undefined unless the bytes are one whole OPEN. */
function asnIn(bytes: Uint8Array): number | undefined {
  try {
    const message = decodeMessage({ type: OPEN, body: bytes.subarray(HEADER_LENGTH) })
    return message.kind === 'open' ? asnOf(message) : undefined
  } catch {
    return undefined
  }
}
