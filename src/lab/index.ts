/** The public interface of the lab for commands, tests and benchmarks. The API server has its own in `apiserver/`. */
export { Applier, parseManifest } from './cluster/apply.ts'
export type { LabOptions } from './cluster/parts.ts'
export { createNode } from './cluster/populate.ts'
export { saysConnectionsAreKept } from './cluster/return-path-pods.ts'
export { BACK_ENDS, DEMO_MANIFEST } from './demo/manifest.ts'
export { DEMO_SPEAKER_FLAGS, runDemo } from './demo/steps.ts'
export { type Failover, measureFailover } from './faults/failover.ts'
export { faultRules, NO_FAULTS } from './faults/fault-rules.ts'
export { NETWORKS, type Network } from './faults/faults.ts'
export { type LaneEvent, type WatchedLab, watchLanes } from './faults/lanes.ts'
export { ownerOf } from './faults/owner.ts'
export { type Attempt, longestGap, Probe } from './faults/probe.ts'
export { holderOf, LabInUse, labDirectory } from './host/claim.ts'
export { must, type Output, run } from './host/command.ts'
export { type Request, sendRequest, serveRequests } from './host/control-socket.ts'
export { inUserNamespace, withPrivilegesForLab, withPrivilegesForNewLab } from './host/privilege.ts'
export { isRunning, readState, recordOf } from './host/state.ts'
export { report, runLab, runSupervisor } from './host/supervisor.ts'
export { tearDown } from './host/teardown.ts'
export { isInstalled } from './host/tools.ts'
export { type Lab, startLab } from './lab.ts'
export { Host } from './network/machine.ts'
export { buildNetwork, inside, ip, renumberNode } from './network/network.ts'
export {
  type NodePlan,
  netnsOf,
  type Plan,
  POD_CIDR,
  POD_CIDR6,
  planLab,
  SERVICE_RANGE,
  SERVICE_RANGE6,
} from './network/topology.ts'
export { isFresh, nodeCommand, programFile } from './programs.ts'
export { onWaiting, waitFor } from './wait.ts'
