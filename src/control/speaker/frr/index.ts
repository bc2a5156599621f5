export * from './backend.ts'
export { missingDaemons } from './daemons.ts'
export { countBfdPackets, countBfdPeers, countNeighbors, neighborPorts } from './series.ts'
export { readBfdCounters, readBfdPeers, readNeighbors } from './vtysh.ts'
