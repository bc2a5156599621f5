import type { Fault } from '../fault.ts'
import { ALLOCATION } from './allocation.ts'
import { BGP } from './bgp.ts'
import { ADVERTISEMENTS } from './configuration.ts'
import { DISTURBANCES } from './disturbances.ts'
import { INSTALLATION } from './installation.ts'
import { LINK } from './link.ts'
import { NODE } from './node.ts'
import { PODS } from './pods.ts'
import { ROUTES } from './routes.ts'

export { buildClusterScene } from './scene.ts'

/** MetalLB's daemons may warn about these, and keep their watches. */
export const CONFIGURATION_FAULTS: readonly Fault[] = [...ALLOCATION, ...ADVERTISEMENTS, ...BGP]

/** These hit only the clients and the Pods of a Service, so the daemons have nothing to warn about. */
export const SILENT_FAULTS: readonly Fault[] = [...PODS, ...LINK, ...NODE, ...ROUTES]

/** These cut the daemons off, or replace their Pods. */
export const DAEMON_FAULTS: readonly Fault[] = [...DISTURBANCES, ...INSTALLATION]

export const CLUSTER_FAULTS: readonly Fault[] = [...CONFIGURATION_FAULTS, ...SILENT_FAULTS, ...DAEMON_FAULTS]
