import { Writer } from '../../bytes/index.ts'
import { PacketError } from '../errors.ts'
import { TYPE } from '../message/kind.ts'
import { pack, unpack } from './compression.ts'
import { SEAL_OVERHEAD, seal, unseal } from './keys.ts'
import { isLabelCutOff, refuseLabel } from './label.ts'
import type { EnvelopeOptions } from './packet.ts'

/** Most bytes of one message over TCP, before and after decompression. */
const MAX_STREAM_BYTES = 20 * 1024 * 1024
const FRAME_HEADER = 5

/** Encodes a message for TCP. */
export function wrapStream(message: Uint8Array, options: EnvelopeOptions): Uint8Array {
  const { compression, keyring, random, key } = options
  const bytes = compression ? pack(message) : message
  if (!keyring?.sealOutgoing) return bytes
  const header = new Writer(FRAME_HEADER)
    .u8(TYPE.encrypted)
    .u32(SEAL_OVERHEAD + bytes.length)
    .finish()
  const sealed = seal(keyring, random, bytes, header, key)
  return new Writer(FRAME_HEADER + sealed.length).put(header).put(sealed).finish()
}

/**
 * Decrypts and decompresses the bytes received so far. Returns undefined while the label or an encrypted frame is
 * incomplete. The result of unencrypted bytes may be cut off: then decoding it throws TRUNCATED.
 * @throws PacketError
 */
export function unwrapStream(bytes: Uint8Array, options: EnvelopeOptions): Uint8Array | undefined {
  if (bytes.length > MAX_STREAM_BYTES + FRAME_HEADER)
    throw new PacketError('TOO_LARGE', `more than ${MAX_STREAM_BYTES} bytes`)
  if (isLabelCutOff(bytes)) return undefined
  refuseLabel(bytes)
  const plain = openStream(bytes, options)
  return plain?.[0] === TYPE.compressed ? unpack(plain.subarray(1), MAX_STREAM_BYTES) : plain
}

function openStream(content: Uint8Array, { keyring, decrypted }: EnvelopeOptions): Uint8Array | undefined {
  if (content[0] !== TYPE.encrypted) {
    if (keyring?.verifyIncoming)
      throw new PacketError('NOT_ENCRYPTED', 'encryption is configured but remote state is not encrypted')
    return content
  }
  if (keyring === undefined)
    throw new PacketError('UNEXPECTED_ENCRYPTION', 'remote state is encrypted and encryption is not configured')
  if (content.length < FRAME_HEADER) return undefined
  const length = new DataView(content.buffer, content.byteOffset).getUint32(1)
  if (length > MAX_STREAM_BYTES) throw new PacketError('TOO_LARGE', `a frame of ${length} bytes`)
  if (content.length < FRAME_HEADER + length) return undefined
  const header = content.subarray(0, FRAME_HEADER)
  return unseal(keyring, content.subarray(FRAME_HEADER, FRAME_HEADER + length), header, decrypted)
}
