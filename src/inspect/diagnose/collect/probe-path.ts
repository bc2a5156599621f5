/**
 * Lets speakers test the path to a Service. The first round is gentle: the program of an endpoint sees at most three
 * connections or datagrams for each port, including that of `metallbctl` as the client. Only if something is lost, a
 * second round tests everything from every node.
 */
import type { ProbeAnswer } from '../../../speaker-api/index.ts'
import { answeredAmong, type PacketQuery, silentAmong } from '../../source/index.ts'
import { announcingNodes, endpointNodes, hasLocalPolicy, type PathFacts } from '../facts.ts'
import type { Sent } from '../path/follow.ts'
import { namedInterfaces } from '../path/neighbor-answers.ts'
import { pathOf } from '../path/observe.ts'
import { roundTripsOf } from '../path/round-trips.ts'
import { duplicatesAmong, holdersOfNodeAddresses, withHosts } from './node-macs.ts'
import {
  type ClientRoute,
  clientRoutes,
  gapsIn,
  hostsToPing,
  type Probes,
  probersFor,
  routerRoutes,
  spoofedSources,
} from './probers.ts'
import { type PathTests, Round } from './round.ts'

/** No program sees them. Two such series miss a fault that takes a third of the packets once in 650 times. */
const GENTLE_SYNS = '8'
/** So many nodes send one datagram each, which may all go to one endpoint. */
const GENTLE_UDP_SENDERS = 2
const LATE_REPLY = 'its ARP or NDP reply came too late'
const MAX_SILENT = 4

/** Speakers that did not answer before are not queried again. */
export async function probePath(subject: PathFacts, tests: PathTests): Promise<Probes> {
  tests.onStep?.('Testing the path')
  let probes = await testFromNodes(new Round(subject, tests, 0), true)
  const isLossy = pathOf({ ...subject, probes }).observations.some(({ missed, sender }) => missed && sender === 'node')
  if (isLossy) {
    tests.onStep?.('Locating lost packets')
    probes = merged(probes, await testFromNodes(new Round(subject, tests, 1, gapsIn(probes)), false))
  }
  tests.onStep?.('Testing the path of clients')
  const last = new Round(subject, tests, 2, gapsIn(probes))
  const [all, withoutProxy] = await Promise.all([
    testFromOutside(last, probes),
    withoutProxyAmong(probes.answers, last),
  ])
  return { ...all, withoutProxy }
}

/** The second round replaces the first, unless a speaker has missed a part of either. */
function merged(first: Probes, second: Probes): Probes {
  const arrived = requestsBetween(first, second)
  const unfinished = [...gapsIn(first).filter(({ isUnreachable }) => isUnreachable), ...gapsIn(second)]
  if (unfinished.length === 0) return { ...second, arrived }
  const answers = [...new Map([...first.answers, ...second.answers].map(answer => [answer.node, answer])).values()]
  return {
    ...second,
    arrived,
    answers,
    unfinished,
    attempts: [...first.attempts!, ...second.attempts!],
    traced: [...first.traced!, ...second.traced!],
  }
}

async function testFromNodes(round: Round, isGentle: boolean): Promise<Probes> {
  const { subject, speakers } = round
  const { client, clues } = subject
  const { views, silent } = subject.answers
  const { snapshot } = subject.cluster
  const probers = probersFor(views, endpointNodes(subject))
  await round.start(probers)
  const interfaces = namedInterfaces(views)?.join(',')
  const probed = probers.toSorted().map(node => {
    const connect = isGentle ? gentleConnections(node === probers[0], subject) : undefined
    return speakers.probeService(round.podsOn([node]), { ...round.request, client, connect, interfaces })
  })
  const replies = (await Promise.all(probed)).flat()
  const answers = answeredAmong(replies)
  const toNodes = clientRoutes(views, answers, snapshot.nodes, silent)
  const toRouters = routerRoutes(views, answers, snapshot.peers, clues?.frr)
  const senders = answers.map(({ node }) => node).filter(node => toNodes.has(node) || toRouters.has(node))
  const results = await Promise.all(
    senders.map((from, index) => {
      const routes = [...(toNodes.get(from) ?? []), ...(toRouters.get(from) ?? [])]
      const limits = { syns: GENTLE_SYNS, udpPaths: index < GENTLE_UDP_SENDERS ? '1' : '0' }
      // A single datagram takes the first route, so that of the second node goes to a router.
      return sendOverLink(from, index === 1 ? routes.toReversed() : routes, isGentle ? limits : {}, round)
    }),
  )
  const holders = await holdersOfNodeAddresses(answers, round)
  const traces = await round.stop()
  const attemptsVia = (wanted: boolean) =>
    results
      .flatMap(({ attempts }) => attempts)
      .flatMap(({ isRouter = false, ...one }) => (isRouter === wanted ? one : []))
  const completed = answers.map(answer => withHosts(answer, traces, holders))
  const unresolved = results.flatMap(one => one.unresolved)
  // On a busy node the reply may come after the senders have given up, and then they have sent nothing.
  const wasTested = ({ via }: ClientRoute) =>
    [...toNodes].some(
      ([from, routes]) =>
        routes.some(one => one.via === via) && !unresolved.some(one => one.from === from && one.via === via),
    )
  const late = [...clientRoutes(views, completed).values()].flat().filter(route => !wasTested(route))
  return {
    answers: completed,
    silent: silentAmong(replies),
    unfinished: [...round.unfinished, ...late.map(({ through }) => ({ node: through, error: LATE_REPLY }))],
    attempts: attemptsVia(false),
    viaRouters: attemptsVia(true),
    traced: round.follow(
      results.flatMap(({ series }) => series),
      traces,
    ),
    unresolved,
    requests: isGentle
      ? undefined
      : Object.fromEntries(traces.filter(one => !one.isBypassed).map(({ node, requests }) => [node, requests])),
    bypassed: traces.filter(({ isBypassed }) => isBypassed).map(({ node }) => node),
    duplicates: duplicatesAmong(holders, traces),
  }
}

/** One node connects to each endpoint. The first also connects to the Service, which may lead to any of them. */
function gentleConnections(isFirst: boolean, subject: PathFacts): string {
  const isDirect = hasLocalPolicy(subject) || announcingNodes(subject).length === 0
  if (!isFirst) return isDirect ? 'own' : 'none'
  return [isDirect ? 'own' : 'endpoint', 'clusterIP', ...(subject.client === undefined ? ['address'] : [])].join(',')
}

async function sendOverLink(from: string, routes: readonly ClientRoute[], limits: PacketQuery, round: Round) {
  const sent = await round.send(from, { ...limits, via: routes.map(({ via }) => via).join(',') })
  const { attempts = [], series = [], unresolved = [] } = sent
  const routeBy = (via: string | undefined) => ({ from, ...routes.find(route => route.via === via)! })
  return {
    attempts: attempts.map(one => ({ ...one, ...routeBy(one.via) })),
    unresolved: unresolved.map(routeBy).filter(({ isRouter }) => !isRouter),
    series: series.map((one): Sent => {
      const { isRouter, ...route } = routeBy(one.via)
      return { ...one, ...route, kind: isRouter ? 'router' : 'node' }
    }),
  }
}

/** Adds what becomes of packets in the name of the client or the gateway, and of pings to them. */
async function testFromOutside(round: Round, probes: Probes): Promise<Probes> {
  const { client, cluster } = round.subject
  const { views, silent } = round.subject.answers
  const announcing = announcingNodes(round.subject)
  const tracers = await round.start(probes.answers.map(({ node }) => node))
  const senders = probes.answers.filter(({ node }) => tracers.includes(node) && announcing.includes(node))
  const spoofed = await Promise.all(
    senders.map(async answer => {
      const { node } = answer
      const sources = spoofedSources(answer, probes.traced!, client, cluster.snapshot.nodes)
      const { series = [] } = await round.send(node, { as: [...sources.keys()].join(','), syns: GENTLE_SYNS })
      return series.map((one): Sent => ({ ...one, from: node, through: node, kind: sources.get(one.source)! }))
    }),
  )
  // Last, because a node that gets a reply for the Service's address looks as if it had not translated a packet.
  const pinged = await Promise.all(
    senders.map(async answer => {
      const { pings = [] } = await round.send(answer.node, { ping: hostsToPing(answer, client, views).join(',') })
      return pings.map(one => ({ ...one, node: answer.node }))
    }),
  )
  const traces = await round.stop()
  const trips = roundTripsOf(pinged.flat(), traces, [...announcing, ...silent.map(({ node }) => node)])
  return {
    ...probes,
    traced: [...probes.traced!, ...round.follow(spoofed.flat(), traces)],
    roundTrips: trips.filter(({ host }) => host === (client ?? host)),
    gatewayTrips: trips.filter(({ host }) => host !== (client ?? host)),
    spoofingRefused: round.spoofingRefused,
    unfinished: [...probes.unfinished!, ...round.unfinished],
  }
}

/** By address: how many ARP or NDP requests its speaker has counted from one round to the next. */
function requestsBetween(first: Probes, second: Probes): Probes['arrived'] {
  return Object.fromEntries(
    second.answers.flatMap(({ node, requests }) => {
      const before = first.answers.find(answer => answer.node === node)?.requests ?? {}
      return Object.entries(requests).flatMap(([ip, count]) => (ip in before ? [[ip, count - before[ip]!]] : []))
    }),
  )
}

/** A speaker reaches the API server by a cluster IP, so without kube-proxy it can authorize nobody. */
async function withoutProxyAmong(answers: readonly ProbeAnswer[], round: Round): Promise<string[]> {
  const { speakers, subject } = round
  const nodes = subject.answers.silent.filter(({ isUnreachable }) => isUnreachable).map(({ node }) => node)
  const [healthy] = round.podsOn(answers.flatMap(({ node, proxyProblem }) => (proxyProblem ? [] : node)))
  if (nodes.length === 0 || healthy === undefined || !(await speakers.isProxyHealthy(healthy))) return []
  const found = round.podsOn(nodes.slice(0, MAX_SILENT)).map(async pod => {
    const [contact, isHealthy] = await Promise.all([speakers.contact(pod), speakers.isProxyHealthy(pod)])
    return contact === undefined || isHealthy ? [] : pod.spec!.nodeName!
  })
  return (await Promise.all(found)).flat()
}
