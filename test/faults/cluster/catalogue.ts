import type { Fault } from '../fault.ts'
import { MISTAKES } from './configuration.ts'
import { PATH } from './path.ts'
import { METALLB_PODS, SERVICE_PODS } from './workloads.ts'

export { buildClusterScene } from './scene.ts'

export const CLUSTER_FAULTS: readonly Fault[] = [...MISTAKES, ...PATH, ...SERVICE_PODS, ...METALLB_PODS]
