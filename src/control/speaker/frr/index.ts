export * from './backend.ts'
export * from './mask.ts'
export { isFamilyRefused, sessionState, troubleOf } from './neighbor-state.ts'
export { countBfdPackets, countBfdPeers, countNeighbors, neighborPorts } from './series.ts'
export {
  type FrrNeighbor,
  readAdvertised,
  readBfdCounters,
  readBfdPeers,
  readNeighbors,
} from './vtysh.ts'
