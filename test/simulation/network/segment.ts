/** The Ethernet segment, for ARP and NDP. */
import { type Family, macBytes } from '../../../src/core/ip/index.ts'
import type { Scheduler } from '../../../src/testing/system/scheduler.ts'
import { macOf } from './plan.ts'

const DELAY_MS = 0.2

export interface Frame {
  readonly from: string
  readonly family: Family
  readonly bytes: Uint8Array
}

/** The lowest bit of the first byte marks broadcast and multicast (IEEE 802.3 section 3.2.3). */
export const isToAll = ({ bytes }: Frame): boolean => (bytes[0]! & 1) === 1

export class Segment {
  readonly #scheduler: Scheduler
  readonly #passes: (from: string, to: string) => boolean
  readonly #ports: { machine: string; lastMacByte: number; receive: (frame: Frame) => void }[] = []
  readonly #inFlight: Frame[] = []

  constructor(scheduler: Scheduler, passes: (from: string, to: string) => boolean) {
    this.#scheduler = scheduler
    this.#passes = passes
  }

  attach(machine: string, receive: (frame: Frame) => void): void {
    this.#ports.push({ machine, lastMacByte: macBytes(macOf(machine))[5]!, receive })
  }

  send(from: string, family: Family, bytes: Uint8Array): void {
    if (this.#inFlight.length === 0) this.#scheduler.after(DELAY_MS, () => this.#deliver())
    this.#inFlight.push({ from, family, bytes: bytes.slice() })
  }

  #deliver(): void {
    for (const frame of this.#inFlight.splice(0))
      for (const { machine, lastMacByte, receive } of this.#ports) {
        const isAddressed = isToAll(frame) ? machine !== frame.from : frame.bytes[5] === lastMacByte
        if (isAddressed && this.#passes(frame.from, machine)) receive(frame)
      }
  }
}
