/**
 * Sets the keys for TCP signatures in the kernel: TCP MD5 (RFC 2385, tcp(7)) and TCP-AO (RFC 5925, struct tcp_ao_add
 * and similar ones in linux/tcp.h, since Linux 6.7).
 */
import { endianness } from 'node:os'
import type { TcpAoKey } from '../../../core/config/index.ts'
import { type Address, formatAddress } from '../../../core/ip/index.ts'
import type { PeerSecrets } from '../../../ports/index.ts'
import { SystemError } from '../ffi.ts'
import { socketAddress } from './socket-options.ts'

const TCP_MD5SIG = 14
const TCP_AO_ADD_KEY = 38
const TCP_AO_DEL_KEY = 39
const TCP_AO_INFO = 40

const SET_CURRENT = 1
const SET_RNEXT = 2
const LITTLE = endianness() === 'LE'
const ALGORITHMS = { 'hmac-sha-1-96': 'hmac(sha1)', 'aes-128-cmac-96': 'cmac(aes128)' } as const
const MAC_LENGTH = 12
/** The size of struct sockaddr_storage, with which all these structs begin. */
const STORAGE = 128

/** Sets a socket option at level IPPROTO_TCP. @throws SystemError */
export type SetOption = (name: number, value: Uint8Array) => void

/** Manages the keys of one socket, and replaces them in an order that the kernel accepts. */
export class Signatures {
  readonly #set: SetOption
  readonly #listens: boolean
  readonly #installed: Map<string, PeerSecrets>

  /** `listens`: a listening socket has no current key. `inherited`: keys that the socket already has. */
  constructor(set: SetOption, listens: boolean, inherited: Iterable<PeerSecrets> = []) {
    this.#set = set
    this.#listens = listens
    this.#installed = new Map(Array.from(inherited, one => [formatAddress(one.address), one]))
  }

  /** The keys installed for the peer. */
  of(peer: Address): PeerSecrets | undefined {
    return this.#installed.get(formatAddress(peer))
  }

  /** Replaces all keys. A failure for one peer does not affect the others. Returns the error messages. */
  replace(desired: readonly PeerSecrets[]): string[] {
    const kept = new Set(desired.map(({ address }) => formatAddress(address)))
    const gone = [...this.#installed.values()].filter(({ address }) => !kept.has(formatAddress(address)))
    const problems: string[] = []
    for (const one of [...gone.map(({ address }) => ({ address })), ...desired])
      try {
        this.change(one)
      } catch (error) {
        problems.push(`keys of ${formatAddress(one.address)}: ${(error as Error).message}`)
      }
    return problems
  }

  /** @throws SystemError EINVAL for an empty key or one of more than 80 bytes; Error if the kernel lacks support */
  change({ address, md5Password, aoKeys = [] }: PeerSecrets): void {
    const steps = [() => this.#setMd5(address, md5Password), () => this.#setAo(address, aoKeys)]
    // The kernel accepts one kind of key only when the other kind is removed.
    if (md5Password !== undefined) steps.reverse()
    for (const step of steps) step()
  }

  #setMd5(address: Address, md5Password: string | undefined): void {
    if (md5Password === this.of(address)?.md5Password) return
    const key = encodeMd5(address, md5Password ?? '')
    supported('TCP MD5 signatures (CONFIG_TCP_MD5SIG)', () => this.#set(TCP_MD5SIG, key))
    this.#remember(address, { md5Password })
  }

  /**
   * Two keys of a peer cannot share a SendID or RecvID. In that case the old key is removed before the new one is
   * added.
   */
  #setAo(address: Address, desired: readonly TcpAoKey[]): void {
    const before = this.#aoKeysOf(address)
    const old = without(before, desired)
    const late = desired.filter(key => old.some(one => key.sendId === one.sendId || key.receiveId === one.receiveId))
    if (late.length > 0) {
      const early = without(desired, late)
      this.#exchangeAo(address, early.length > 0 ? early : [bridge(desired, before)])
    }
    this.#exchangeAo(address, desired)
  }

  /** Adds new keys first and removes old ones last, so that both ends always have a key in common. */
  #exchangeAo(address: Address, after: readonly TcpAoKey[]): void {
    const before = this.#aoKeysOf(address)
    const current = this.#listens ? undefined : after[0]
    for (const key of without(after, before)) {
      this.#setAoOption(TCP_AO_ADD_KEY, encodeAoAdd(address, key, key === current))
      this.#remember(address, { aoKeys: [...this.#aoKeysOf(address), key] })
    }
    if (current !== undefined && without([current], before).length === 0)
      this.#setAoOption(TCP_AO_INFO, encodeAoCurrent(current))
    for (const key of without(before, after)) {
      this.#setAoOption(TCP_AO_DEL_KEY, encodeAoDelete(address, key, current))
      this.#remember(address, { aoKeys: without(this.#aoKeysOf(address), [key]) })
    }
  }

  #setAoOption(name: number, value: Uint8Array): void {
    supported('TCP-AO (Linux 6.7 with CONFIG_TCP_AO)', () => this.#set(name, value))
  }

  #aoKeysOf(address: Address): readonly TcpAoKey[] {
    return this.of(address)?.aoKeys ?? []
  }

  /** Called after each step, because the next one may fail. */
  #remember(address: Address, change: Omit<PeerSecrets, 'address'>): void {
    const { md5Password, aoKeys = [] } = { ...this.of(address), ...change }
    const key = formatAddress(address)
    if (md5Password === undefined && aoKeys.length === 0) this.#installed.delete(key)
    else this.#installed.set(key, { address, md5Password, ...(aoKeys.length > 0 && { aoKeys }) })
  }
}

function without(keys: readonly TcpAoKey[], others: readonly TcpAoKey[]): TcpAoKey[] {
  return keys.filter(key => !others.some(other => isSame(key, other)))
}

function isSame(a: TcpAoKey, b: TcpAoKey): boolean {
  return a.sendId === b.sendId && a.receiveId === b.receiveId && a.algorithm === b.algorithm && a.secret === b.secret
}

/** A temporary key with unused IDs, for when all keys are replaced: a signed connection must always have one. */
function bridge(desired: readonly TcpAoKey[], before: readonly TcpAoKey[]): TcpAoKey {
  const taken = new Set([...desired, ...before].flatMap(({ sendId, receiveId }) => [sendId, receiveId]))
  let free = 0
  while (taken.has(free)) free++
  return { ...desired[0]!, sendId: free, receiveId: free }
}

/** Replaces the unhelpful "Protocol not available". */
function supported(feature: string, run: () => void): void {
  try {
    run()
  } catch (error) {
    if (!(error instanceof SystemError) || error.code !== 'ENOPROTOOPT') throw error
    throw new Error(`the kernel has no ${feature}`)
  }
}

/**
 * struct tcp_md5sig {sockaddr_storage; u8 flags, prefixlen; u16 keylen; int ifindex; u8 key[80]}. An empty key removes
 * the peer's key.
 */
export function encodeMd5(peer: Address, md5Password: string): Uint8Array {
  const key = Buffer.from(md5Password)
  const { bytes, view } = structFor(216, peer)
  view.setUint16(130, key.length, LITTLE)
  key.copy(bytes, 136)
  return bytes
}

/** struct tcp_ao_add. `current`: signs with this key from now on, and asks the peer to do the same. */
export function encodeAoAdd(peer: Address, key: TcpAoKey, current: boolean): Uint8Array {
  const secret = Buffer.from(key.secret)
  const { bytes, view } = structFor(288, peer)
  bytes.write(ALGORITHMS[key.algorithm], STORAGE, 'latin1')
  view.setUint32(196, current ? flags(SET_CURRENT | SET_RNEXT) : 0, LITTLE)
  bytes.set([prefixOf(peer), key.sendId, key.receiveId, MAC_LENGTH, 0, secret.length], 202)
  secret.copy(bytes, 208)
  return bytes
}

/**
 * struct tcp_ao_del. `successor` becomes the current key: the kernel does not remove a key in use, and the peer can
 * request any key at any time.
 */
export function encodeAoDelete(peer: Address, { sendId, receiveId }: TcpAoKey, successor?: TcpAoKey): Uint8Array {
  const { bytes, view } = structFor(144, peer)
  view.setUint32(132, successor === undefined ? 0 : flags(SET_CURRENT | SET_RNEXT), LITTLE)
  bytes.set([prefixOf(peer), sendId, receiveId, successor?.sendId ?? 0, successor?.receiveId ?? 0], 138)
  return bytes
}

/** struct tcp_ao_info_opt. Signs with this key from now on, and asks the peer to do the same. */
export function encodeAoCurrent({ sendId, receiveId }: TcpAoKey): Uint8Array {
  const bytes = Buffer.alloc(48)
  const view = new DataView(bytes.buffer, bytes.byteOffset)
  view.setUint32(0, flags(SET_CURRENT | SET_RNEXT), LITTLE)
  bytes.set([sendId, receiveId], 6)
  return bytes
}

function structFor(length: number, peer: Address): { bytes: Buffer; view: DataView } {
  const bytes = Buffer.alloc(length)
  bytes.set(socketAddress(peer, 0))
  return { bytes, view: new DataView(bytes.buffer, bytes.byteOffset) }
}

function prefixOf({ family }: Address): number {
  return family === 'ipv4' ? 32 : 128
}

/** C bit fields start at the lowest bit on little-endian machines, and at the highest bit on others. */
function flags(bits: number): number {
  if (LITTLE) return bits
  let mirrored = 0
  for (let bit = 0; bit < 32; bit++) if (bits & (1 << bit)) mirrored |= 1 << (31 - bit)
  return mirrored >>> 0
}
