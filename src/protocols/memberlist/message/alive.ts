import { blob, type Field, type Fields, text, uint } from '../msgpack.ts'
import { U16, U32 } from './kind.ts'

/** A node is alive at this address. The message comes from the node itself and is passed on by others. */
export interface Alive extends NodeRecord {
  readonly kind: 'alive'
  readonly node: string
}

/** What a node says about itself. A push/pull has the same fields for each node. */
export interface NodeRecord {
  readonly incarnation: number
  /** 4 or 16 bytes. */
  readonly addr: Uint8Array
  /** 0 stands for the receiver's own port. */
  readonly port: number
  readonly meta?: Uint8Array
  /** [PMin, PMax, PCur, DMin, DMax, DCur] */
  readonly vsn: Uint8Array
}

export const aliveFields = (alive: Alive): Record<string, Field> => ({ Node: text(alive.node), ...recordFields(alive) })
export const readAlive = (fields: Fields): Alive => ({
  kind: 'alive',
  node: fields.text('Node'),
  ...readRecord(fields),
})

export function recordFields({ incarnation, addr, port, meta, vsn }: NodeRecord): Record<string, Field> {
  return { Incarnation: uint(incarnation), Addr: blob(addr), Port: uint(port), Meta: blob(meta), Vsn: blob(vsn) }
}

export function readRecord(fields: Fields): NodeRecord {
  const meta = fields.bytes('Meta')
  return {
    incarnation: fields.uint('Incarnation', U32),
    addr: fields.bytes('Addr') ?? new Uint8Array(),
    port: fields.uint('Port', U16),
    ...(meta?.length ? { meta } : {}),
    vsn: fields.bytes('Vsn') ?? new Uint8Array(),
  }
}
