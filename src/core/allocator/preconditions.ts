import type { Service } from '../kubernetes/service.ts'
import type { AllocationCode, Reason } from '../reasons/reason.ts'
import type { AllocationResult } from './result.ts'
import type { ResultBuilder } from './result-builder.ts'

/** Why a Service cannot have any address, whichever are free. Undefined if it can. */
export function failedPrecondition(
  { key, type, clusterIPs, ipFamilyPolicy }: Service,
  hasPools: boolean,
  result: ResultBuilder,
  noPoolsHint = 'create an IPAddressPool',
): { readonly result: AllocationResult['result']; readonly reason: Reason } | undefined {
  if (type !== 'LoadBalancer') {
    result.log('debug', { event: 'clearAssignment', reason: 'notLoadBalancer', msg: 'not a LoadBalancer' })
    const message = `is of type ${type}, not LoadBalancer`
    return { result: 'success', reason: { code: 'notLoadBalancer', message } }
  }
  const refuse = (conditionReason: string, code: AllocationCode, message: string, reason = message) => {
    result.condition = { reason: conditionReason, message }
    return { result: 'error, no retry' as const, reason: { code, message: reason } }
  }
  if (!hasPools) {
    result.log('debug', { event: 'clearAssignment', reason: 'noConfig', msg: 'pools are empty' })
    const message = `there are no address pools: ${noPoolsHint}`
    const text = `Failed to allocate IP for "${key}": ${message}`
    result.event({ type: 'Warning', reason: 'AllocationFailed', message: text, lasts: true })
    return refuse('NoPools', 'noConfig', message)
  }
  if (clusterIPs.length === 0) {
    result.log('info', { event: 'clearAssignment', reason: 'noClusterIPs', msg: 'No ClusterIPs' })
    return refuse('NoClusterIPs', 'noClusterIPs', 'the service has no cluster IP')
  }
  if (ipFamilyPolicy !== 'RequireDualStack' || clusterIPs.length >= 2) return undefined
  const message = `Service requires dual stack but not enough clusterips [${clusterIPs.join(' ')}]`
  result.event({ type: 'Warning', reason: 'not enough clusterips', message, lasts: true })
  const reason = 'requires dual stack but clusterips are not dual stack'
  result.log('error', { event: 'clearAssignment', reason, msg: message })
  return refuse('NotEnoughClusterIPs', 'notEnoughClusterIPs', message, reason)
}
