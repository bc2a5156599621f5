import type { Aead, Random } from '../../../ports/index.ts'
import { crc32, Writer } from '../../bytes/index.ts'
import { PacketError } from '../errors.ts'
import { TYPE } from '../message/kind.ts'
import { COMPOUND_OVERHEAD, packCompound, unpackCompound } from './compound.ts'
import { pack, unpack } from './compression.ts'
import { type Keyring, SEAL_OVERHEAD, seal, unseal } from './keys.ts'
import { refuseLabel } from './label.ts'

export interface EnvelopeOptions {
  readonly compression: boolean
  readonly keyring: Keyring | undefined
  readonly random: Random
  /** Encrypts instead of the keyring's first key. */
  readonly key?: Aead
  /** Called with the key that decrypted the input. */
  readonly decrypted?: (key: Aead) => void
}

/** Most bytes of a UDP packet after decompression, all parts together. */
const MAX_UNPACKED = 1024 * 1024
const MAX_DEPTH = 4
/** Unlike a stream, a packet has no header for the encryption to authenticate. */
const NO_HEADER = new Uint8Array()

/** Puts the messages into one packet. Only receivers of protocol version 5 and later understand `checksum`. */
export function wrapPacket(messages: readonly Uint8Array[], checksum: boolean, options: EnvelopeOptions): Uint8Array {
  const { compression, keyring, random, key } = options
  let bytes = messages.length === 1 ? messages[0]! : packCompound(messages)
  if (compression) {
    const smaller = pack(bytes)
    if (smaller.length < bytes.length) bytes = smaller
  }
  if (checksum) bytes = addChecksum(bytes)
  return keyring?.sealOutgoing ? seal(keyring, random, bytes, NO_HEADER, key) : bytes
}

/** Bytes for messages in a packet of `size` bytes, without the overhead of the layers. */
export function packetBudget(size: number, { keyring }: EnvelopeOptions): number {
  return size - COMPOUND_OVERHEAD - (keyring ? SEAL_OVERHEAD : 0)
}

/** Returns the encoded messages of a packet. @throws PacketError */
export function unwrapPacket(bytes: Uint8Array, options: EnvelopeOptions): Uint8Array[] {
  refuseLabel(bytes)
  const plain = openPacket(bytes, options)
  const budget = { left: MAX_UNPACKED }
  return messagesIn(checkChecksum(plain), budget, 0)
}

function openPacket(bytes: Uint8Array, { keyring, decrypted }: EnvelopeOptions): Uint8Array {
  if (keyring === undefined) return bytes
  try {
    return unseal(keyring, bytes, NO_HEADER, decrypted)
  } catch (error) {
    if (keyring.verifyIncoming) throw error
    return bytes // a peer that does not encrypt yet
  }
}

function addChecksum(bytes: Uint8Array): Uint8Array {
  return new Writer(5 + bytes.length).u8(TYPE.checksummed).u32(crc32(bytes)).put(bytes).finish()
}

function checkChecksum(bytes: Uint8Array): Uint8Array {
  if (bytes.length < 5 || bytes[0] !== TYPE.checksummed) return bytes
  const content = bytes.subarray(5)
  if (new DataView(bytes.buffer, bytes.byteOffset).getUint32(1) !== crc32(content))
    throw new PacketError('BAD_CHECKSUM', 'wrong checksum')
  return content
}

function messagesIn(bytes: Uint8Array, budget: { left: number }, depth: number): Uint8Array[] {
  if (depth > MAX_DEPTH) throw new PacketError('TOO_LARGE', `nested deeper than ${MAX_DEPTH}`)
  if (bytes[0] === TYPE.compressed) {
    const content = unpack(bytes.subarray(1), budget.left)
    budget.left -= content.length
    return messagesIn(content, budget, depth + 1)
  }
  if (bytes[0] !== TYPE.compound) return [bytes]
  return unpackCompound(bytes.subarray(1)).flatMap(part => messagesIn(part, budget, depth + 1))
}
