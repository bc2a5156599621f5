import { fnv1aOfText } from '../../core/collections/fnv.ts'
import { seriesOf } from './packet.ts'

/**
 * The live speakers in the order of their names. Every crash and every partition separates some speaker from the one
 * before it.
 */
export interface Ring {
  /** The node after this one. Undefined if this one is alone. */
  readonly successor: string | undefined
  readonly isFirst: boolean
  /** A hash of all names. */
  readonly hash: number
}

/** 2^32 divided by the golden ratio: a multiplication by it lets all bits affect the highest ones. */
const GOLDEN = 0x9e3779b1

export function ringOf(self: string, others: readonly string[]): Ring {
  const names = [self, ...others].sort()
  const place = names.indexOf(self)
  const successor = others.length === 0 ? undefined : names[(place + 1) % names.length]
  return { successor, isFirst: place === 0, hash: fnv1aOfText(names.join()) }
}

/**
 * 1 to 255, because a packet has one byte for it. It changes with each series of packets, so different rings that match
 * by chance do not match for long.
 */
export function ringChecksum({ hash }: Ring, sequence: number): number {
  return 1 + ((Math.imul(hash ^ Math.imul(seriesOf(sequence), GOLDEN), GOLDEN) >>> 8) % 255)
}
