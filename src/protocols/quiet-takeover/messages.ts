import type { Mac } from '../../core/ip/index.ts'
import type { InterfaceIdentity } from '../ethernet/index.ts'

/**
 * What the new and the former owner of an address send each other. Other hosts take both messages for ordinary ARP or
 * NDP.
 */
export interface TakeoverMessages<K> {
  /** For this long after a node begins to listen for an address, requests for it may not reach the node. */
  readonly earlyMs: number
  /**
   * The new owner asks the host at `to` for the address. A speaker that keeps the address replies as to any other host.
   */
  request(key: K, to: Mac, request: TakeoverRequest, from: InterfaceIdentity): Uint8Array
  readRequest(frame: Uint8Array, length: number): (TakeoverRequest & { readonly from: Mac }) | undefined
  /** Asks all hosts who owns the address. It is an early request, to which a former owner does not reply. */
  ownerQuery(key: K, from: InterfaceIdentity): Uint8Array
  /** The former owner has not answered for the address since it read the request. */
  release(key: K, to: Mac, release: Release, from: InterfaceIdentity): Uint8Array
  readRelease(frame: Uint8Array, length: number): (Release & { readonly key: K; readonly from: Mac }) | undefined
  /**
   * A copy of this node's reply or gratuitous packet that names another host's MAC. The Ethernet source stays, because
   * switches learn from it where a MAC is.
   */
  onBehalfOf(mac: Mac, packet: Uint8Array): Uint8Array
  /** This node's reply, in the form that is least likely to replace the one that the host has just received. */
  fallback(reply: Uint8Array): Uint8Array
  /** A hash of who sent an ordinary request, 24 bits; never 0. */
  fingerprint(request: Uint8Array, length: number): number
}

export interface TakeoverRequest {
  /** Below 256. */
  readonly id: number
  /** Only says that the address will be requested soon: it must not be released yet. */
  readonly isEarly: boolean
}

export interface Release {
  /** Of the request. */
  readonly id: number
  /**
   * Fingerprint of the last ordinary request that the former owner answered; 0 if it answered none since the first
   * takeover request.
   */
  readonly last: number
}
