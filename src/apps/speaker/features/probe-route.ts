/**
 * The route by which `metallbctl` asks this speaker to test the path to a Service: an authorized GET of the metrics
 * server.
 */

import type { AccessRule, HttpHandler } from '../../../adapters/http/index.ts'
import {
  type EndpointSliceResource,
  type NodeResource,
  SERVICE_NAME_LABEL,
  type ServiceResource,
} from '../../../api/index.ts'
import {
  ANY_ENDPOINT,
  type CaptureOptions,
  Captures,
  nodeFacts,
  ProbeLimit,
  type ProbeOptions,
  type ProbeSubject,
  pathsBy,
  pingFromAddress,
  probeService,
  reachOf,
  requestsOf,
  sendSeries,
  type TraceOptions,
  Traces,
  tryAsClient,
  unknownEndpoints,
  whoAnswers,
} from '../../../control/speaker/probe/index.ts'
import { parseAddress } from '../../../core/ip/index.ts'
import { ERROR_HEADER, type Informer, type Logger, type Random, TURNED_OFF } from '../../../ports/index.ts'
import {
  type AddressProbe,
  type ClientAnswer,
  LAST_FIRST_ID,
  type ProbeAnswer,
  type RouterTests,
} from '../../../speaker-api/index.ts'

export interface ProbeSources extends ProbeOptions, CaptureOptions {
  /** False refuses every query that sends or captures packets. */
  readonly activeTests?: boolean
  readonly random: Random
  readonly tracing: TraceOptions['tracing']
  readonly services: Pick<Informer<ServiceResource>, 'get'>
  readonly endpointSlices: Pick<Informer<EndpointSliceResource>, 'list'>
  readonly nodes: Pick<Informer<NodeResource>, 'list'>
  readonly log: Logger
  readonly testRouters: () => Promise<RouterTests>
}

/** A probe that sends packets, or what is wrong with its query. */
type Probe = string | (() => Promise<ProbeAnswer | AddressProbe | ClientAnswer | RouterTests>)

/**
 * Without a query: what the kernel does with packets of clients. `routers=true` tests the sessions of BGP and BFD that
 * are down. Each other query is described at its function.
 */
export function probeRoute(sources: ProbeSources): HttpHandler {
  const limit = new ProbeLimit<object>()
  const captures = new Captures(sources)
  const traces = new Traces(sources)
  let port = Math.floor(sources.random.next() * 0x10000)
  const sending = { ...sources, traces, nextPort: () => port++ }
  const probeFor = (query: URLSearchParams): Probe => {
    if (query.has('routers')) return () => routerProbe(sources)
    if (query.has('ip')) return addressProbe(query, sources)
    return ADDRESS_LISTS.some(name => query.has(name)) ? clientProbe(query, sending) : serviceProbe(query, sources)
  }
  const route: HttpHandler = async ({ searchParams: query, search }) => {
    if (search === '') return json(nodeFacts(sources))
    if (sources.activeTests === false) return NO_ACTIVE_TESTS
    if (query.has('capture')) return capture(query, captures, sources)
    if (query.has('trace')) return trace(query, traces, sources)
    const probe = probeFor(query)
    if (typeof probe === 'string') return { status: 400, body: `${probe}\n` }
    const answer = limit.run(search, () => {
      sources.log.info({ op: 'probe', query: search, msg: 'running a probe for metallbctl' })
      return probe()
    })
    if (answer === undefined) return { status: 429, body: 'too many probes at a time, try again\n' }
    return json(await answer)
  }
  return Object.assign(route, { access: accessRule })
}

const NO_ACTIVE_TESTS = {
  status: 403,
  headers: { [ERROR_HEADER]: TURNED_OFF },
  body: 'the speaker runs with --active-tests=false\n',
}

/** Sending in another host's name and seeing the addresses of clients is more than a read-only role should allow. */
function accessRule({ searchParams: query, search }: URL): AccessRule {
  const verb = query.has('as') || query.has('capture') ? 'post' : 'get'
  const isPoll = search === '' || (query.has('capture') && query.get('step') === 'read')
  return isPoll ? { verb } : { verb, audit: { query: search } }
}

async function routerProbe(sources: ProbeSources): Promise<RouterTests> {
  const tests = await sources.testRouters()
  const addresses = tests.routers.flatMap(({ address }) => parseAddress(address) ?? [])
  return {
    ...tests,
    reach: await reachOf(
      addresses.map(address => ({ to: 'router', address })),
      sources,
    ),
  }
}

function json(value: object) {
  return { status: 200, body: `${JSON.stringify(value)}\n`, type: 'application/json' }
}

/** `capture=NAMESPACE/NAME&id=WORD&step=start|read|stop[&client=ADDRESS]` listens for clients of the Service. */
function capture(query: URLSearchParams, captures: Captures, sources: ProbeSources) {
  const key = query.get('capture') ?? ''
  const id = `${key} ${query.get('id')}`
  if (query.get('step') === 'start') {
    const subject = subjectOf(key, query, sources)
    if (typeof subject === 'string') return { status: 422, body: `${subject}\n` }
    if (!captures.start(id, { ...subject, nodes: sources.nodes.list() }))
      return { status: 429, body: 'too many captures at a time, try again\n' }
    sources.log.info({ op: 'probe', service: key, msg: 'listening for clients for metallbctl' })
  }
  const answer = captures.read(id)
  if (query.get('step') === 'stop') captures.stop(id)
  return answer === undefined
    ? { status: 410, body: 'the capture has ended, or the speaker has restarted\n' }
    : json(answer)
}

/** `trace=NAMESPACE/NAME&id=WORD&step=start|stop` records where the node sees test packets. */
function trace(query: URLSearchParams, traces: Traces, sources: ProbeSources) {
  const key = query.get('trace') ?? ''
  const id = `${key} ${query.get('id')}`
  if (query.get('step') !== 'start') {
    const answer = traces.stop(id)
    return answer === undefined ? { status: 410, body: 'the trace has ended\n' } : json(answer)
  }
  const subject = subjectOf(key, query, sources)
  if (typeof subject === 'string') return { status: 422, body: `${subject}\n` }
  const { service } = subject
  if (!traces.start(id, { service, endpointSlices: slicesOf(service, sources), nodes: sources.nodes.list() }))
    return { status: 429, body: 'too many traces at a time, try again\n' }
  return json({ node: sources.node })
}

function slicesOf({ metadata: { namespace, name } }: ServiceResource, { endpointSlices }: ProbeSources) {
  return endpointSlices
    .list()
    .filter(({ metadata }) => metadata.namespace === namespace && metadata.labels?.[SERVICE_NAME_LABEL] === name)
}

/** The Service and the client, or what is wrong with them. */
function subjectOf(key: string, query: URLSearchParams, { services }: ProbeSources) {
  const [namespace = '', name = ''] = key.split('/')
  const service = services.get({ namespace, name })
  if (service === undefined) return `there is no Service ${key}`
  const text = query.get('client')
  const client = text === null ? undefined : parseAddress(text)
  if (text !== null && client === undefined) return `${text} is not an IP address`
  return { service, ...(client && { client }) }
}

/** `ip=ADDRESS[&interface=NAME]` asks who has an address. */
function addressProbe(query: URLSearchParams, sources: ProbeSources): Probe {
  const address = parseAddress(query.get('ip') ?? '')
  if (address === undefined) return `${query.get('ip')} is not an IP address`
  const only = query.get('interface') ?? undefined
  const names = sources.interfaces.current().map(({ name }) => name)
  if (only !== undefined && !names.includes(only)) return `there is no interface ${only}, but ${names.join(', ')}`
  return async () => ({
    node: sources.node,
    neighbors: await whoAnswers(address, sources, only),
    requests: requestsOf([address], sources.neighbors),
  })
}

/**
 * `service=NAMESPACE/NAME[&client=ADDRESS]` tests the path to a Service. `connect=` limits the connections, and
 * `interfaces=` says where the address is announced.
 */
function serviceProbe(query: URLSearchParams, sources: ProbeSources): Probe {
  const subject = testedService(query, sources)
  return typeof subject === 'string' ? subject : () => probeService(subject, sources)
}

/** Packets reach only endpoints on nodes and in their Pod ranges. `endpoints=ADDRESS,…` allows more, `any` all. */
function testedService(query: URLSearchParams, sources: ProbeSources): string | ProbeSubject {
  const named = subjectOf(query.get('service') ?? '', query, sources)
  if (typeof named === 'string') return named
  const endpointSlices = slicesOf(named.service, sources)
  const allowed = query.get('endpoints') ?? ''
  const forbidden =
    allowed === ANY_ENDPOINT ? [] : unknownEndpoints(endpointSlices, sources.nodes.list(), allowed.split(','))
  return {
    ...named,
    endpointSlices,
    forbidden,
    connectTo: query.get('connect')?.split(','),
    announcedOn: query.get('interfaces')?.split(','),
  }
}

const ADDRESS_LISTS = ['via', 'as', 'ping']

/**
 * `service=NAMESPACE/NAME&via=ADDRESS,…` sends the first packet of a client by the hosts with these addresses. With the
 * `id` of a trace it also sends series, numbered from `first`. Then `as=ADDRESS,…` sends series from these addresses
 * within the node, and `ping=ADDRESS,…` pings these hosts from the Service's address. `syns=` and `udpPaths=` shorten
 * the series.
 */
function clientProbe(
  query: URLSearchParams,
  sources: ProbeSources & { readonly traces: Traces; readonly nextPort: () => number },
): Probe {
  const subject = testedService(query, sources)
  if (typeof subject === 'string') return subject
  const listed = (name: string) => query.get(name)?.split(',').map(parseAddress) ?? []
  const wrong = ADDRESS_LISTS.find(name => listed(name).includes(undefined))
  if (wrong !== undefined) return `${wrong}=${query.get(wrong)}: these are no IP addresses`
  const firstId = Number(query.get('first') ?? 1)
  if (!Number.isInteger(firstId) || firstId < 1 || firstId > LAST_FIRST_ID)
    return `first=${query.get('first')}: this is no number from 1 to ${LAST_FIRST_ID}`
  const addressesIn = (name: string) => listed(name).flatMap(address => address ?? [])
  const [maxSyns, udpPaths] = ['syns', 'udpPaths'].map(name => (query.has(name) ? Number(query.get(name)) : undefined))
  if (![maxSyns, udpPaths].every((limit = 0) => Number.isInteger(limit) && limit >= 0))
    return 'syns and udpPaths must be whole numbers from 0'
  return async () => {
    const { node, traces } = sources
    const running = traces.get(`${query.get('service')} ${query.get('id')}`)
    if (query.has('ping')) {
      const pings =
        running && (await pingFromAddress(subject, { hosts: addressesIn('ping'), firstId }, running, sources))
      return { node, attempts: [], pings }
    }
    const { paths, unresolved } = await pathsBy(addressesIn('via'), subject, sources)
    const [attempts, series] = await Promise.all([
      tryAsClient(subject, paths, sources),
      running &&
        sendSeries(subject, { paths, spoofedSources: addressesIn('as'), firstId, maxSyns, udpPaths }, running, sources),
    ])
    return { node, attempts, series, ...(unresolved.length > 0 && { unresolved }) }
  }
}
