import type { NodeReport } from '../../core/announcement/index.ts'

/** By default no rule objects to the node. */
export function aReport(change: Partial<NodeReport> = {}): NodeReport {
  return {
    forwarding: 'confirmed',
    failingPorts: [],
    drainCordoned: false,
    outdated: false,
    subnets: [],
    addresses: [],
    ...change,
  }
}
