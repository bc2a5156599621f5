/** Whether each endpoint answers, on its own node and from others. */
import { type EndpointSliceResource, parseEndpoints, SERVICE_NAME_LABEL } from '../../api/index.ts'
import { excerpt } from '../../core/excerpt.ts'
import { objectKey } from '../../core/object.ts'
import { groupBy } from '../../core/sets.ts'
import type { Connection } from '../../speaker-api/index.ts'
import { MTU_ADVICE } from './advice.ts'
import { type Finding, fail, orElse, pass, skipped, unknown, warn } from './check.ts'
import { announcingNodes, notProbed, type PhaseChecks, type ServiceSubject } from './facts.ts'
import type { Probes } from './probers.ts'

interface Tried extends Connection {
  readonly from: string
}

export const endpointChecks: PhaseChecks = {
  service(subject) {
    const { probes, service } = subject
    if (!probes?.answers.length) return notProbed('answer', probes)
    const portless = checkPorts(subject)
    if (portless.length > 0) return portless
    const isLocal = service.spec?.externalTrafficPolicy === 'Local'
    const tried = probes.answers
      .flatMap(({ node, connections }) => connections.map((one): Tried => ({ ...one, from: node })))
      .filter(({ to, on, from }) => to === 'endpoint' && (!isLocal || on === undefined || on === from))
    if (tried.length === 0) return orElse(checkUntested(probes), skipped('answer', 'there is no endpoint to test'))
    const endpoints = groupBy(tried, ({ address, port }) => `${address} port ${port}`)
    const entries = announcingNodes(subject)
    const found = [...endpoints].flatMap(([name, own]) => checkEndpoint(name, own, entries) ?? [])
    const answer = endpoints.size === 1 ? '1 endpoint answers' : `${endpoints.size} endpoints answer`
    return [...orElse(found, pass('answer', `${answer}, tested from ${nodesOf(tried)}`)), ...checkUntested(probes)]
  },
}

function nodesOf(tried: readonly Tried[]): string {
  return [...new Set(tried.map(({ from }) => from))].join(', ')
}

function checkUntested({ answers }: Probes): Finding[] {
  const addresses = [...new Set(answers.flatMap(({ untested = [] }) => untested))]
  if (addresses.length === 0) return []
  const summary = `endpoints that are not known as Pods or nodes were not tested: ${excerpt(addresses.join(', '))}`
  const fix = 'if the nodes may connect to these addresses, run metallbctl diagnose with --any-endpoint'
  return [unknown('untested', summary, { fix })]
}

/** kube-proxy finds the port of an endpoint by the name of the Service's port. */
function checkPorts(subject: ServiceSubject): Finding[] {
  const slices = slicesOf(subject)
  if (!slices.some(slice => parseEndpoints(slice).some(({ canServe }) => canServe))) return []
  const names = new Set(slices.flatMap(({ ports }) => (ports ?? []).map(({ name }) => name ?? '')))
  return (subject.service.spec?.ports ?? []).flatMap(({ name = '', port, targetPort }) => {
    const isNamed = typeof targetPort === 'string'
    if (names.has(name) || (names.size === 0 && !isNamed)) return []
    const missing = isNamed
      ? `no ready Pod has a container port named ${targetPort}`
      : `no EndpointSlice has a port named ${JSON.stringify(name)}`
    return fail('port', `port ${port} of the Service leads nowhere: ${missing}`, {
      fix: 'compare the ports of the Service, their names and targetPorts, with those of its Pods or EndpointSlices',
    })
  })
}

export function slicesOf({ key, cluster }: Pick<ServiceSubject, 'key' | 'cluster'>): EndpointSliceResource[] {
  return cluster.endpointSlices.filter(
    ({ metadata: { namespace, labels } }) => key === objectKey({ namespace, name: labels?.[SERVICE_NAME_LABEL] ?? '' }),
  )
}

/** `entries`: the nodes that clients reach. */
function checkEndpoint(name: string, tried: readonly Tried[], entries: readonly string[]): Finding | undefined {
  const closed = tried.filter(({ isOpen }) => !isOpen)
  if (closed[0] === undefined) return checkSize(name, tried)
  const { on: node, why } = closed[0]
  const place = `the endpoint ${name}${node === undefined ? '' : ` on ${node}`}`
  const answered = tried.filter(({ isOpen }) => isOpen).map(({ from }) => (from === node ? 'its own node' : from))
  if (answered.length === 0)
    return fail('answer', `${place} accepts no connection: ${why}`, {
      node,
      fix: "look at the Pod: does it listen on that port, and does a readiness probe test it? The Service's targetPort may be wrong",
    })
  const report = closed.some(({ from }) => entries.includes(from)) ? fail : warn
  return report('answer', `${place} answers ${answered.join(', ')}, but not ${nodesOf(closed)}: ${why}`, {
    node,
    fix: 'look at the network between the nodes: the CNI, its tunnels and MTU, firewall rules, a NetworkPolicy',
  })
}

/** Pages stop after the first bytes, and connections hang, if only short packets pass. */
function checkSize(name: string, tried: readonly Tried[]): Finding | undefined {
  const cut = tried.filter(({ loses }) => loses !== undefined)
  if (cut[0] === undefined) return undefined
  const summary = `large packets are lost between ${nodesOf(cut)} and the endpoint ${name}: short ones pass, and those of ${cut[0].loses} bytes do not`
  return fail('large-packets', summary, { node: cut[0].on, fix: MTU_ADVICE })
}
