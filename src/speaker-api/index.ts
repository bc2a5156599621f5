/** Only types and paths, so that the speaker does not load the schema. Clients check answers with `read.ts`. */
export type * from './bgp.ts'
export type * from './probe.ts'
export type * from './state.ts'

export const STATE_PATH = '/debug/v1/state'
export const PROBE_PATH = '/debug/v1/probe'
