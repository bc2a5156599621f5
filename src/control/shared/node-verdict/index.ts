export { NodeVerdicts, type VerdictListener, type VerdictSource } from './node-verdicts.ts'
export type { Host, ProbeOptions } from './probe.ts'
export { SpeakerNodes } from './speaker-nodes.ts'
export { hasFailed, type NodeVerdict } from './verdict.ts'
