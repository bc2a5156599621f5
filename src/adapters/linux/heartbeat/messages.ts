/** Messages between the main thread and the heartbeats in the layer 2 thread. */
import type { MessagePort } from 'node:worker_threads'
import type { Address } from '../../../core/ip/index.ts'
import type { DirectEvidence, SpeakerStatus } from '../../../ports/index.ts'

/** Passed to the thread at each start. */
export interface HeartbeatSetup {
  readonly port: MessagePort
  /** An eventfd that counts unread messages. */
  readonly wakeFd: number
  /** A shared number that the main thread increments every second. */
  readonly pulse: Int32Array
}

export type ToHeartbeats =
  | { readonly kind: 'open'; readonly options: OpenOptions }
  | { readonly kind: 'peers'; readonly addresses: readonly string[] }
  | { readonly kind: 'keys'; readonly secrets: readonly Uint8Array[] }
  | { readonly kind: 'status'; readonly status: SpeakerStatus }
  | { readonly kind: 'sendToAll' | 'leave' }

/** Everything that a restarted thread needs to continue. */
export interface OpenOptions {
  readonly node: string
  readonly address: Address
  /** The bound socket. The main thread owns it, so it survives a restart of this thread. */
  readonly fd: number
  /** The port of the peers. */
  readonly port: number
  readonly fastFailover: boolean
  readonly detectionMs: number | undefined
  readonly secrets: readonly Uint8Array[]
  readonly addresses: readonly string[]
  readonly status: SpeakerStatus
}

export type FromHeartbeats =
  | { readonly kind: 'evidence'; readonly evidence: ReadonlyMap<string, DirectEvidence> }
  | { readonly kind: 'refused'; readonly refused: readonly RefusedHeartbeats[] }
  | { readonly kind: 'left' }

export interface RefusedHeartbeats {
  readonly code: string
  readonly from: string
  readonly detail: string
  readonly times: number
}
