export { CHECK_INTERVAL_MS, ForwardingCheck, type ForwardingCheckOptions } from './check.ts'
export { type HttpGet, httpGet, isRefused } from './http-get.ts'
export { healthProblem, primaryAddress } from './kube-proxy.ts'
export { GRACE_MS } from './verdict.ts'
