/** The reports that the speakers of each release send. */
import type { NodeReport } from '../../core/announcement/index.ts'

const WITHOUT_050 = { outdated: undefined, withoutNdp: undefined, runsKubeProxy: undefined }
const WITHOUT_040 = { ...WITHOUT_050, addresses: undefined }
const WITHOUT_030 = { ...WITHOUT_040, ignoresStatusRecords: true } as const
const WITHOUT_020 = { ...WITHOUT_030, subnets: undefined, downPeers: undefined }

/** What turns a report of this release into one of an earlier release. */
export const AS_RELEASE = {
  '0.1.0': WITHOUT_020,
  '0.2.0': WITHOUT_030,
  '0.3.0': WITHOUT_040,
  '0.4.0': WITHOUT_050,
} as const satisfies Record<string, Partial<NodeReport>>

/** By default it is of this release, and no rule objects to its node. */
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
