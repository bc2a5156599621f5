/** Asks speakers to test the path to a Service. */
import {
  type BGPPeerResource,
  type EndpointSliceResource,
  type NodeResource,
  type PodResource,
  parseEndpoints,
} from '../../../api/index.ts'
import {
  type ClientAnswer,
  IDS_OF_A_NODE,
  IDS_OF_SERIES,
  LAST_FIRST_ID,
  type ProbeAnswer,
  type ServiceView,
  type TraceAnswer,
} from '../../../speaker-api/index.ts'
import {
  type Answers,
  answeredAmong,
  podsOf,
  type Silent,
  type SpeakerClient,
  silentAmong,
} from '../../source/index.ts'
import type { FrrReport } from '../evidence.ts'
import { type Context, follow, type Sent } from '../path/follow.ts'
import { roundTripsOf } from '../path/round-trips.ts'
import {
  type ClientRoute,
  clientRoutes,
  hostsToPing,
  internalAddresses,
  isAnnouncing,
  nodeWith,
  type Probes,
  probersFor,
  routerRoutes,
  type StandIn,
  standInsFor,
  unansweredIn,
} from './probers.ts'

interface Asking {
  readonly speakers: SpeakerClient
  readonly pods: readonly PodResource[]
  readonly nodes: readonly NodeResource[] | undefined
  readonly peers?: readonly BGPPeerResource[]
  readonly frr?: readonly FrrReport[]
  /** The endpoints that speakers may connect to, besides those on nodes and in their Pod ranges. */
  readonly endpoints?: readonly string[]
  /** Those of the Service. */
  readonly slices: readonly EndpointSliceResource[]
  /** Tells this trace from those of other users. */
  readonly id: number
}

const MOST_SILENT = 4

/** Speakers that did not answer before are not asked again. Those of earlier releases refuse the trace. */
export async function probePath(
  service: string,
  client: string | undefined,
  { views, silent }: Answers,
  asking: Asking,
): Promise<Probes> {
  const { speakers, nodes } = asking
  const id = String(asking.id)
  const context = contextOf(views, asking)
  const hosts = context.endpoints.flatMap(({ node }) => node ?? [])
  const probers = podsOn(probersFor(views, hosts), asking)
  const started =
    context.announcing.length + silent.length > 0 ? await speakers.startTrace(probers, { trace: service, id }) : []
  const tracers = started.flatMap(({ node, state }) => (state instanceof Error ? [] : node))
  const replies = await speakers.probeService(probers, { service, endpoints: asking.endpoints?.join(','), client })
  const answers = answeredAmong(replies)
  const toNodes = clientRoutes(views, answers, nodes, silent)
  const toRouters = routerRoutes(views, answers, asking.peers, asking.frr)
  const plans = answers.map((answer, index) => ({
    from: answer.node,
    firstId: 1 + (asking.id % (LAST_FIRST_ID - answers.length * IDS_OF_A_NODE)) + index * IDS_OF_A_NODE,
    routes: [...(toNodes.get(answer.node) ?? []), ...(toRouters.get(answer.node) ?? [])],
    standIns:
      tracers.includes(answer.node) && context.announcing.includes(answer.node)
        ? standInsFor(answer, client, nodes)
        : [],
    hosts: tracers.includes(answer.node) ? hostsToPing(answer, client, views) : [],
  }))
  const [holders, withoutProxy, arrived, results] = await Promise.all([
    holdersOfNodeAddresses(
      answers.filter(({ node }) => tracers.includes(node)),
      asking,
    ),
    withoutProxyAmong(silent, answers, asking),
    arrivedAgain(answers, asking),
    Promise.all(plans.map(plan => carryOut(service, plan, asking))),
  ])
  // Afterwards, because a node that gets a reply for the Service's address looks as if it had not translated a packet.
  const pings = await Promise.all(plans.map(plan => ping(service, plan, asking)))
  const traces = answeredAmong(await speakers.stopTrace(podsOn(tracers, asking), { trace: service, id }))
  const attemptsVia = (isRouter: boolean) =>
    results
      .flatMap(({ attempts }) => attempts)
      .flatMap(({ isRouter: its = false, ...one }) => (its === isRouter ? one : []))
  const [viaRouters, unresolved] = [attemptsVia(true), results.flatMap(({ unresolved }) => unresolved)]
  const duplicates = duplicatesAmong(holders, traces)
  const series = results.flatMap(({ series }) => series)
  const spoofingRefused = results.find(({ refusal }) => refusal !== undefined)?.refusal
  const trips = roundTripsOf(pings.flat(), traces, context.announcing)
  const gatewayTrips = trips.filter(({ host }) => client !== undefined && host !== client)
  const roundTrips = trips.filter(trip => !gatewayTrips.includes(trip))
  return {
    answers: answers.map(answer => withLateReplies(answer, traces)),
    attempts: attemptsVia(false),
    ...(viaRouters.length > 0 && { viaRouters }),
    ...(series.length > 0 && { traced: follow(series, traces, context) }),
    ...(spoofingRefused && { spoofingRefused }),
    ...(roundTrips.length > 0 && { roundTrips }),
    ...(gatewayTrips.length > 0 && { gatewayTrips }),
    ...(unresolved.length > 0 && { unresolved }),
    ...(arrived && { arrived }),
    ...((unansweredIn(answers) || silent.length > 0) && { requests: requestsIn(traces) }),
    ...(withoutProxy.length > 0 && { withoutProxy }),
    ...(duplicates.length > 0 && { duplicates }),
    silent: silentAmong(replies),
  }
}

function contextOf(views: readonly ServiceView[], { slices, nodes }: Asking): Context {
  const endpoints = slices.flatMap(slice =>
    parseEndpoints(slice)
      .filter(({ canServe }) => canServe)
      .flatMap(({ addresses: [address = ''], nodeName }) => {
        const host = nodeWith(address, nodes)
        const place = { address, node: host ?? nodeName, isOnHost: host !== undefined }
        return (slice.ports ?? []).flatMap(({ port }) => (port === undefined ? [] : { ...place, port }))
      }),
  )
  const announcing = views.filter(isAnnouncing).map(({ node }) => node)
  return { endpoints, announcing, nodeWith: address => nodeWith(address, nodes) }
}

/** What one node sends. */
interface Plan {
  readonly from: string
  readonly firstId: number
  readonly routes: readonly ClientRoute[]
  readonly standIns: readonly StandIn[]
  /** Whom it pings from the Service's address. */
  readonly hosts: readonly string[]
}

/** Lets a node send what clients send. Older speakers ignore `via`, and their answer counts as none. */
async function carryOut(service: string, { from, firstId, routes, standIns }: Plan, asking: Asking) {
  const [via, as] = [routes.map(({ via }) => via).join(','), standIns.map(({ source }) => source).join(',')]
  const question = { service, endpoints: asking.endpoints?.join(','), via, id: `${asking.id}`, first: `${firstId}` }
  const send = async (as: string) =>
    via || as ? asking.speakers.tryAsClient(podsOn([from], asking), { ...question, as }) : []
  let replies = await send(as)
  // Packets in another host's name need a further permission. The others are worth sending without it.
  const reply = replies[0]?.state
  const refusal = as && reply instanceof Error && reply.code === 'FORBIDDEN' ? reply.message : undefined
  if (refusal !== undefined) replies = await send('')
  const { attempts = [], series = [], unresolved = [] }: Partial<ClientAnswer> = answeredAmong(replies)[0] ?? {}
  const routeBy = (via: string | undefined) => routes.find(route => route.via === via)
  return {
    refusal,
    attempts: attempts.map(one => ({ ...one, from, ...routeBy(one.via)! })),
    unresolved: unresolved.map(via => ({ from, ...routeBy(via)! })).filter(({ isRouter }) => !isRouter),
    series: series.map((one): Sent => {
      const { through = from, isRouter } = routeBy(one.via) ?? {}
      const inside = one.via === undefined && standIns.find(({ source }) => source === one.source)?.kind
      return { ...one, from, through, kind: inside || (isRouter ? 'router' : 'node') }
    }),
  }
}

/** The pings have the last of the node's numbers. */
async function ping(service: string, { from, firstId, hosts }: Plan, asking: Asking) {
  if (hosts.length === 0) return []
  const question = { service, ping: hosts.join(','), id: `${asking.id}`, first: `${firstId + IDS_OF_SERIES}` }
  const [answer] = answeredAmong(await asking.speakers.tryAsClient(podsOn([from], asking), question))
  return (answer?.pings ?? []).map(one => ({ ...one, node: from }))
}

/** A speaker reaches the API server by a cluster IP, so without kube-proxy it can authorize nobody. */
async function withoutProxyAmong(silent: readonly Silent[], answers: readonly ProbeAnswer[], asking: Asking) {
  const { speakers } = asking
  const nodes = silent.filter(({ isUnreachable }) => isUnreachable).map(({ node }) => node)
  const [healthy] = podsOf(
    'speaker',
    podsOn(
      answers.flatMap(({ node, proxyProblem }) => (proxyProblem ? [] : node)),
      asking,
    ),
  )
  if (nodes.length === 0 || healthy === undefined || !(await speakers.isProxyHealthy(healthy))) return []
  const found = podsOf('speaker', podsOn(nodes.slice(0, MOST_SILENT), asking)).map(async pod => {
    const [contact, isHealthy] = await Promise.all([speakers.contact(pod), speakers.isProxyHealthy(pod)])
    return contact === undefined || isHealthy ? [] : pod.spec!.nodeName!
  })
  return (await Promise.all(found)).flat()
}

/** Each node asks for the address of the next one. A host does not answer a request that comes from its own address. */
async function holdersOfNodeAddresses(answers: readonly ProbeAnswer[], asking: Asking) {
  const asked = answers.map(async ({ node: asker, neighbors, connections }, index) => {
    const { node } = answers[(index + 1) % answers.length]!
    const isIpv6 = (neighbors[0]?.ip ?? connections[0]?.address ?? '').includes(':')
    const address = internalAddresses(node, asking.nodes).find(one => one.includes(':') === isIpv6)
    if (node === asker || address === undefined) return []
    const [found] = answeredAmong(await asking.speakers.probeAddress(podsOn([asker], asking), { ip: address }))
    return { node, address, macs: found?.neighbors.flatMap(({ answers }) => answers.map(({ mac }) => mac)) ?? [] }
  })
  return (await Promise.all(asked)).flat()
}

/** Some clouds answer for every node with a MAC of their own, so the node itself must answer too. */
function duplicatesAmong(holders: Awaited<ReturnType<typeof holdersOfNodeAddresses>>, traces: readonly TraceAnswer[]) {
  return holders.flatMap(({ node, address, macs }) => {
    const foreign = macs.filter(mac => !traces.some(trace => trace.node === node && trace.macs.includes(mac)))
    return foreign.length < macs.length ? foreign.map(mac => ({ node, address, mac })) : []
  })
}

/** A trace listens for longer than the probe, and knows the MACs of all interfaces. */
function withLateReplies(answer: ProbeAnswer, traces: readonly TraceAnswer[]): ProbeAnswer {
  const { found = [] } = traces.find(({ node }) => node === answer.node) ?? {}
  const holderOf = (mac: string) => traces.find(({ macs }) => macs.includes(mac))?.node
  const neighbors = answer.neighbors.map(one => {
    const isKnown = (mac: string) =>
      answer.neighbors.some(({ ip, answers }) => ip === one.ip && answers.some(host => host.mac === mac))
    const late = found.filter(({ ip, mac }) => ip === one.ip && !isKnown(mac))
    const hosts: typeof one.answers = [...one.answers, ...late]
    return { ...one, answers: hosts.map(({ mac, node = holderOf(mac) }) => ({ mac, node })) }
  })
  return { ...answer, neighbors }
}

function requestsIn(traces: readonly TraceAnswer[]): Probes['requests'] {
  return Object.fromEntries(traces.filter(one => !one.isBypassed).map(({ node, requests }) => [node, requests]))
}

/** If a request got no answer, repeats it and checks whether it reaches the node that should answer. */
async function arrivedAgain(answers: readonly ProbeAnswer[], asking: Asking): Promise<Probes['arrived']> {
  const unanswered = unansweredIn(answers)
  if (unanswered === undefined) return undefined
  const { asker, owner, found } = unanswered
  const { ip } = found
  const before = answers.find(({ node }) => node === owner)!.requests[ip]!
  await asking.speakers.probeAddress(podsOn([asker], asking), { ip, interface: found.interface })
  const [answer] = answeredAmong(await asking.speakers.probeAddress(podsOn([owner], asking), { ip }))
  const after = answer?.requests[ip]
  return after === undefined ? undefined : { [ip]: after - before }
}

function podsOn(nodes: readonly string[], { pods }: Asking): PodResource[] {
  return pods.filter(({ spec }) => nodes.includes(spec?.nodeName ?? ''))
}
