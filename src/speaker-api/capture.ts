/** The answer to `/debug/v1/probe?capture=NAMESPACE/NAME`: what the node has seen of the clients of one Service. */
import * as z from 'zod/mini'
import { count, fields, flag, type TypeOf, text, word } from './fields.ts'

const exchange = {
  /** The Service's address. */
  ip: text,
  /** The address of the other host. */
  from: text,
  /** Since its first packet. */
  ageMs: count,
  /** The interface by which the request came. Absent if only the answer passed this node. */
  arrivedOn: z.optional(text),
  /** Absent if no answer left. */
  answeredOn: z.optional(text),
}

/** A host has asked by ARP or NDP who has the address. */
const neighborExchange = fields({ ...exchange, mac: text })
export type NeighborExchange = TypeOf<typeof neighborExchange>

/** A TCP handshake, or UDP datagrams between two ports. */
const clientExchange = fields({
  ...exchange,
  protocol: word<'TCP' | 'UDP'>(),
  port: count,
  fromPort: count,
  /** TCP repeats its answer until the client acknowledges it. */
  answers: count,
  /** The first answer was a reset. */
  isRefused: z.optional(flag),
})
export type ClientExchange = TypeOf<typeof clientExchange>

export const captureAnswer = fields({
  node: text,
  neighbors: z.array(neighborExchange),
  clients: z.array(clientExchange),
  /** There were more packets, hosts or ports than a capture takes. */
  isIncomplete: z.optional(flag),
})
export type CaptureAnswer = TypeOf<typeof captureAnswer>
