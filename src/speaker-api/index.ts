/** Only types and paths, so that the speaker does not load the schema. Clients check answers with `read.ts`. */
export type * from './bgp.ts'
export type * from './capture.ts'
export type * from './probe.ts'
export type * from './state.ts'

export const STATE_PATH = '/debug/v1/state'
export const PROBE_PATH = '/debug/v1/probe'
export const CONTACT_PATH = '/debug/v1/contact'

export const LONGEST_CAPTURE_MS = 600_000
