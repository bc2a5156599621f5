/** What a node's own connections and the health port say about its kube-proxy. */
import { parseEndpoints } from '../../../api/index.ts'
import { type PathFacts, probeOn, slicesOf } from '../facts.ts'
import type { Details } from '../finding.ts'

/** kube-proxy also translates the node's own connections, which other rules for arriving packets do not touch. */
export function proxyOn(node: string, subject: PathFacts) {
  const { connections = [], proxyProblem, proxyKnowsNoEndpoint } = probeOn(node, subject) ?? {}
  const isClosed = (what: string) => connections.some(({ to, isOpen }) => to === what && !isOpen)
  // kube-proxy rejects with "port unreachable", so a connection that is prohibited says nothing about it.
  const fails = (what: string) =>
    isClosed(what) && !isClosed('endpoint') && !connections.some(({ isProhibited }) => isProhibited)
  const advice: Details = {
    fix: `check that kube-proxy on ${node} runs and reaches the API server; a restart writes its rules again`,
    evidence: proxyProblem && [proxyProblem.why],
  }
  return {
    advice,
    symptom: proxyProblem?.isAbsent
      ? 'nobody listens on its health port, so it does not run'
      : 'it fails its health check',
    knowsNoEndpoint: proxyKnowsNoEndpoint,
    /** Without kube-proxy its health port is closed on all nodes. */
    isUnhealthy:
      proxyProblem !== undefined &&
      (!proxyProblem.isAbsent || subject.probes!.answers.some(other => !other.proxyProblem)),
    failsClusterIP: fails('clusterIP'),
    failsAddress: fails('address'),
  }
}

export function endpointPortNames(subject: PathFacts): string[] {
  return [...new Set(slicesOf(subject).flatMap(({ ports }) => (ports ?? []).map(({ name }) => name ?? '')))]
}

/** The ports of a Service with ready endpoints for which kube-proxy finds none, as it matches ports by name. */
export function portsWithoutEndpoint(subject: PathFacts) {
  if (!slicesOf(subject).some(slice => parseEndpoints(slice).some(({ canServe }) => canServe))) return []
  const names = endpointPortNames(subject)
  return (subject.service.spec?.ports ?? []).filter(
    ({ name = '', targetPort }) => !names.includes(name) && (names.length > 0 || typeof targetPort === 'string'),
  )
}
