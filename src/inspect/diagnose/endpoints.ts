/** Whether each endpoint answers, on its own node and from others. */

import { type EndpointSliceResource, parseEndpoints, SERVICE_NAME_LABEL } from '../../api/index.ts'
import { excerpt } from '../../core/excerpt.ts'
import { objectKey } from '../../core/object.ts'
import type { Connection } from '../../speaker-api/index.ts'
import { type Check, checksOf } from './check.ts'
import { announcingNodes, type Facts, resourceOf } from './facts.ts'
import { notTried } from './layer2.ts'
import { MTU_ADVICE } from './node.ts'
import type { Probes } from './probers.ts'

const { pass, warn, fail, unknown, skipped } = checksOf('endpoints')

interface Attempt extends Connection {
  readonly from: string
}

export function checkEndpoints(facts: Facts): Check[] {
  const { probes } = facts
  if (probes === undefined) return [skipped('answer', 'only the speakers of a running cluster can test it')]
  if (probes.answers.length === 0) return [unknown('answer', notTried(probes))]
  const isLocal = resourceOf(facts)?.spec?.externalTrafficPolicy === 'Local'
  const attempts = probes.answers
    .flatMap(({ node, connections }) => connections.map((one): Attempt => ({ ...one, from: node })))
    .filter(({ to, on, from }) => to === 'endpoint' && (!isLocal || on === undefined || on === from))
  const endpoints = new Map<string, Attempt[]>()
  for (const attempt of attempts) {
    const name = `${attempt.address} port ${attempt.port}`
    endpoints.set(name, [...(endpoints.get(name) ?? []), attempt])
  }
  const portless = checkPorts(facts)
  if (portless.length > 0) return portless
  const untested = checkUntested(probes)
  if (endpoints.size === 0) return untested.length > 0 ? untested : [skipped('answer', 'there is no endpoint to test')]
  const entries = announcingNodes(facts)
  const found = [...endpoints].flatMap(([name, tried]) => checkEndpoint(name, tried, entries) ?? [])
  if (found.length > 0) return [...found, ...untested]
  const nodes = new Set(attempts.map(({ from }) => from))
  return [pass('answer', `${endpoints.size} endpoints answer, tested from ${[...nodes].join(', ')}`), ...untested]
}

function checkUntested({ answers }: Probes): Check[] {
  const addresses = [...new Set(answers.flatMap(({ untested = [] }) => untested))]
  if (addresses.length === 0) return []
  const summary = `endpoints that are not known as Pods or nodes were not tested: ${excerpt(addresses.join(', '))}`
  const fix = 'if the nodes may connect to these addresses, run metallbctl diagnose with --any-endpoint'
  return [unknown('untested', { summary, fix })]
}

/** kube-proxy finds the port of an endpoint by the name of the Service's port. */
function checkPorts(facts: Facts): Check[] {
  const slices = slicesOf(facts)
  if (!slices.some(slice => parseEndpoints(slice).some(({ canServe }) => canServe))) return []
  const names = new Set(slices.flatMap(({ ports }) => (ports ?? []).map(({ name }) => name ?? '')))
  return (resourceOf(facts)?.spec?.ports ?? []).flatMap(({ name = '', port, targetPort }) => {
    const isNamed = typeof targetPort === 'string'
    if (names.has(name) || (names.size === 0 && !isNamed)) return []
    const missing = isNamed
      ? `no ready Pod has a container port named ${targetPort}`
      : `no EndpointSlice has a port named ${JSON.stringify(name)}`
    const summary = `port ${port} of the Service leads nowhere: ${missing}`
    const fix =
      'compare the ports of the Service, their names and targetPorts, with those of its Pods or EndpointSlices'
    return fail('port', { summary, fix })
  })
}

export function slicesOf({ key, cluster }: Pick<Facts, 'key' | 'cluster'>): EndpointSliceResource[] {
  return cluster.endpointSlices.filter(
    ({ metadata: { namespace, labels } }) => key === objectKey({ namespace, name: labels?.[SERVICE_NAME_LABEL] ?? '' }),
  )
}

function checkEndpoint(name: string, tried: readonly Attempt[], entries: readonly string[]): Check | undefined {
  const closed = tried.filter(({ isOpen }) => !isOpen)
  const [first] = closed
  if (first === undefined) return checkSize(name, tried)
  const node = first.on === undefined ? {} : { node: first.on }
  const place = `the endpoint ${name}${first.on === undefined ? '' : ` on ${first.on}`}`
  if (closed.length === tried.length) {
    const fix =
      "look at the Pod: does it listen on that port, and does a readiness probe test it? The Service's targetPort may be wrong"
    return fail('answer', { ...node, summary: `${place} accepts no connection: ${first.why}`, fix })
  }
  const from = closed.map(one => one.from)
  const isEntry = from.some(one => entries.includes(one))
  const summary = `${place} answers ${answering(tried)}, but not ${from.join(', ')}: ${first.why}`
  const fix = 'look at the network between the nodes: the CNI, its tunnels and MTU, firewall rules, a NetworkPolicy'
  return (isEntry ? fail : warn)('answer', { ...node, summary, fix })
}

/** Pages stop after the first bytes, and connections hang, if only short packets pass. */
function checkSize(name: string, tried: readonly Attempt[]): Check | undefined {
  const cut = tried.filter(({ loses }) => loses !== undefined)
  const [first] = cut
  if (first === undefined) return undefined
  const from = cut.map(one => one.from).join(', ')
  const summary = `large packets are lost between ${from} and the endpoint ${name}: short ones pass, and those of ${first.loses} bytes do not`
  return fail('large-packets', { ...(first.on && { node: first.on }), summary, fix: MTU_ADVICE })
}

function answering(tried: readonly Attempt[]): string {
  return tried
    .filter(({ isOpen }) => isOpen)
    .map(({ from, on }) => (from === on ? 'its own node' : from))
    .join(', ')
}
