/** Attributes that we never send, and whose values we do not use. Only their flags and lengths are checked. */
import type { Wire } from '../wire.ts'
import { type AttributeCodec, exactly, OPTIONAL, OPTIONAL_TRANSITIVE, pieces, WELL_KNOWN } from './kind.ts'

export interface AttributeCheck extends Omit<AttributeCodec<never>, 'decode' | 'encode'> {
  /** @throws BgpError */
  check(value: Uint8Array, wire: Wire): void
}

/** RFC 4271 section 5.1.6 */
export const atomicAggregate: AttributeCheck = {
  type: 6,
  flags: WELL_KNOWN,
  onFault: 'attribute discard', // RFC 7606 section 7.6
  check: value => exactly(0, value),
}

/** RFC 4271 section 5.1.7: an AS number and an identifier. */
export const aggregator: AttributeCheck = {
  type: 7,
  flags: OPTIONAL_TRANSITIVE,
  onFault: 'attribute discard', // RFC 7606 section 7.7
  check: (value, { asnBytes }) => exactly(asnBytes + 4, value),
}

/** RFC 6793 section 3 */
export const as4Aggregator: AttributeCheck = {
  type: 18,
  flags: OPTIONAL_TRANSITIVE,
  onFault: 'attribute discard', // RFC 6793 section 6
  check: value => exactly(8, value),
}

/** RFC 4456 section 8: the router that originated the route in the AS. */
export const originatorId: AttributeCheck = {
  type: 9,
  flags: OPTIONAL,
  onFault: 'treat as withdraw', // RFC 7606 section 7.9
  check: value => exactly(4, value),
}

/** RFC 4456 section 8: the clusters that have reflected the route. */
export const clusterList: AttributeCheck = {
  type: 10,
  flags: OPTIONAL,
  onFault: 'treat as withdraw', // RFC 7606 section 7.10
  check: value => pieces(4, value, reader => reader.u32()),
}
