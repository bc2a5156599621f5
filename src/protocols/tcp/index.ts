export { datagramFrame, ECHO, echoFrame, echoRequest, isTooBig } from './packet.ts'
export { answerIn, resetFrame, type SynPacket, synFrame } from './syn.ts'
