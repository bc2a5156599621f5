export { DataPlaneDetector, type DataPlaneSource, KUBE_PROXY_METRICS_PORT } from './detector.ts'
export { type HttpGet, type HttpResult, httpGet, isRefused, type LocalGet, localGet } from './http-get.ts'
