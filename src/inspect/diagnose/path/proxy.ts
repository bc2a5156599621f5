/** What a node's own connections and the health port say about its kube-proxy. */
import { probeOn, type Tests } from '../facts.ts'
import type { Details } from '../finding.ts'

/** kube-proxy also translates the node's own connections, which other rules for arriving packets do not touch. */
export function proxyOn(node: string, subject: Tests) {
  const { connections = [], proxyProblem, proxyKnowsNoEndpoint } = probeOn(node, subject) ?? {}
  const isClosed = (what: string) => connections.some(({ to, isOpen }) => to === what && !isOpen)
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
    failsClusterIP: isClosed('clusterIP') && !isClosed('endpoint'),
    failsAddress: isClosed('address') && !isClosed('endpoint'),
  }
}
