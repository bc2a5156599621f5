/** Why a Service has no endpoint that can serve: what its selector finds. */
import { excerpt } from '../../core/excerpt.ts'
import { formatReason } from '../../core/reason.ts'
import { whyIdle } from '../explain/index.ts'
import type { Finding } from './check.ts'
import { type Facts, resourceOf } from './facts.ts'

/** Undefined if the Pods are not known. */
export function whyNoEndpoint(facts: Facts): Finding | undefined {
  const { selector = {} } = resourceOf(facts)?.spec ?? {}
  const { backends } = facts.cluster
  const labels = Object.entries(selector).map(([name, value]) => `${name}=${value}`)
  if (labels.length === 0)
    return {
      summary: 'the Service has no selector, and no EndpointSlice written for it has an endpoint that is ready',
      fix: 'give the Service a selector, or write EndpointSlices with the label kubernetes.io/service-name',
    }
  if (backends === undefined) return undefined
  if (backends.length === 0)
    return {
      summary: `no Pod has the labels that the Service selects: ${excerpt(labels.join(', '))}`,
      fix: 'correct spec.selector of the Service or the labels of the Pods, and see that the Pods exist in its namespace',
    }
  const idle = backends.flatMap(pod => whyIdle(pod) ?? [])
  if (idle.length < backends.length) return undefined
  const [first, ...others] = idle.map(formatReason)
  const summary = `none of the ${backends.length} Pods that the Service selects is ready: ${first}`
  const fix = 'kubectl describe pod shows the events and the readiness probe, kubectl logs what the container says'
  return { summary, ...(others.length > 0 && { evidence: others }), fix }
}
