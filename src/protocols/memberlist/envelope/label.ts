/**
 * Memberlist can put `F4 | length | label` before a packet or stream, to keep clusters apart. Speakers have no label,
 * so whatever has one comes from another cluster.
 */
import { PacketError } from '../errors.ts'
import { TYPE } from '../message/kind.ts'

/** Whether too few bytes have arrived to pass the label, if there is one. */
export function isLabelCutOff(bytes: Uint8Array): boolean {
  return bytes.length === 0 || (bytes[0] === TYPE.label && bytes.length < 2 + (bytes[1] ?? 0))
}

/** @throws PacketError if the bytes are empty, or begin with a label */
export function refuseLabel(bytes: Uint8Array): void {
  if (isLabelCutOff(bytes)) throw new PacketError('TRUNCATED', 'the label is cut off')
  if (bytes[0] === TYPE.label) throw new PacketError('WRONG_LABEL', 'the label is that of another cluster')
}
