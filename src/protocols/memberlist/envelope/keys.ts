import type { Aead, Random } from '../../../ports/index.ts'
import { Writer } from '../../bytes/index.ts'
import { PacketError } from '../errors.ts'

/**
 * The keys of a cluster: all decrypt, and the first encrypts unless a peer needs another. Without `verifyIncoming`
 * plain messages are accepted too, and without `sealOutgoing` messages are sent plain. These two steps turn encryption
 * on in a running cluster.
 */
export interface Keyring {
  readonly keys: readonly Aead[]
  readonly verifyIncoming: boolean
  readonly sealOutgoing: boolean
}

const NONCE = 12
const TAG = 16
/** Version 0 pads the plaintext to blocks of 16 bytes (PKCS #7), version 1 does not. */
const VERSION = 1
/** Bytes that encryption adds: version, nonce and tag. */
export const SEAL_OVERHEAD = 1 + NONCE + TAG

/** `version | nonce | ciphertext | tag` */
export function seal(
  { keys }: Keyring,
  random: Random,
  plaintext: Uint8Array,
  additional: Uint8Array,
  key: Aead = keys[0]!,
): Uint8Array {
  const nonce = random.bytes(NONCE)
  const sealed = key.seal(nonce, plaintext, additional)
  return new Writer(SEAL_OVERHEAD + plaintext.length).u8(VERSION).put(nonce).put(sealed).finish()
}

/** @throws PacketError BAD_KEY if no key decrypts it */
export function unseal(
  { keys }: Keyring,
  bytes: Uint8Array,
  additional: Uint8Array,
  decrypted?: (key: Aead) => void,
): Uint8Array {
  const version = bytes[0]
  if (version === undefined || bytes.length < SEAL_OVERHEAD)
    throw new PacketError('TRUNCATED', 'too short to be encrypted')
  if (version > VERSION) throw new PacketError('BAD_KEY', `unknown encryption version ${version}`)
  const nonce = bytes.subarray(1, 1 + NONCE)
  for (const key of keys) {
    const plaintext = key.open(nonce, bytes.subarray(1 + NONCE), additional)
    if (plaintext === undefined) continue
    decrypted?.(key)
    return version === 0 ? unpad(plaintext) : plaintext
  }
  throw new PacketError('BAD_KEY', 'no configured key decrypts it')
}

function unpad(bytes: Uint8Array): Uint8Array {
  const pad = bytes.at(-1) ?? 0
  if (pad === 0 || pad > 16 || pad > bytes.length) throw new PacketError('MALFORMED', 'wrong padding')
  return bytes.subarray(0, -pad)
}
