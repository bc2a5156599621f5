/** The public interface of the lab for commands, tests and benchmarks. The API server has its own in `apiserver/`. */
export { Applier, parseManifest } from './apply.ts'
export { holderOf, LabInUse, labDirectory } from './claim.ts'
export { must, type Output, run } from './command.ts'
export { type Request, sendRequest, serveRequests } from './control-socket.ts'
export { BACK_ENDS, DEMO_MANIFEST } from './demo/manifest.ts'
export { runDemo } from './demo/steps.ts'
export { type Failover, measureFailover } from './failover.ts'
export { faultRules, NO_FAULTS } from './fault-rules.ts'
export { NETWORKS, type Network } from './faults.ts'
export { type Lab, startLab } from './lab.ts'
export { type LaneEvent, type WatchedLab, watchLanes } from './lanes.ts'
export { Host } from './machine.ts'
export { buildNetwork, inside, ip, renumberNode } from './network.ts'
export { ownerOf } from './owner.ts'
export type { LabOptions } from './parts.ts'
export { createNode } from './populate.ts'
export { inUserNamespace, withPrivilegesForLab, withPrivilegesForNewLab } from './privilege.ts'
export { type Attempt, longestGap, Probe } from './probe.ts'
export { isFresh, nodeCommand, programFile } from './programs.ts'
export { isRunning, readState, recordOf } from './state.ts'
export { report, runLab, runSupervisor } from './supervisor.ts'
export { tearDown } from './teardown.ts'
export { isInstalled } from './tools.ts'
export {
  type NodePlan,
  netnsOf,
  type Plan,
  POD_CIDR,
  POD_CIDR6,
  planLab,
  SERVICE_RANGE,
  SERVICE_RANGE6,
} from './topology.ts'
export { onWaiting, waitFor } from './wait.ts'
