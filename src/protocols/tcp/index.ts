export { datagramFrame, ECHO, echoFrame, echoRequest, type Flow, isTooBig } from './packet.ts'
export { answerIn, resetFrame, type SynPacket, synFrame } from './syn.ts'
