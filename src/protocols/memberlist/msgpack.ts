/**
 * MessagePack as Go's memberlist uses it. Output has Go's exact form: "raw" strings, keys in alphabetical order, signed
 * integers. Input may have any valid form. Lengths are checked against the input before anything is allocated.
 */
import { decodeUtf8, encodeUtf8 } from '../../core/text/utf8.ts'
import { DecodeError, type Reader, type Writer } from '../bytes/index.ts'
import { PacketError } from './errors.ts'

/** A decoded value. Strings and byte slices have the same encoding. */
export type Packed = null | boolean | number | bigint | Uint8Array | Packed[] | Map<string, Packed>

/** Writes the value of a field. */
export type Field = (to: Writer) => void

export const text = (value: string): Field => blob(encodeUtf8(value))

export function bool(value: boolean): Field {
  return to => to.u8(value ? 0xc3 : 0xc2)
}

/** Undefined is written as nil. */
export function blob(bytes: Uint8Array | undefined): Field {
  return to => {
    if (bytes === undefined) return to.u8(0xc0)
    if (bytes.length <= 31) return to.u8(0xa0 | bytes.length).put(bytes)
    if (bytes.length <= 0xffff) return to.u8(0xda).u16(bytes.length).put(bytes)
    return to.u8(0xdb).u32(bytes.length).put(bytes)
  }
}

/** Go's unsigned integer. */
export function uint(value: number): Field {
  if (value <= 0x7f) return to => to.u8(value)
  if (value <= 0xff) return to => to.u8(0xcc).u8(value)
  if (value <= 0xffff) return to => to.u8(0xcd).u16(value)
  return to => to.u8(0xce).u32(value)
}

/** Go's signed integer. Only for counts and states, which are never negative. */
export function int(value: number): Field {
  if (value <= 0x7f) return to => to.u8(value)
  if (value <= 0x7fff) return to => to.u8(0xd1).u16(value)
  return to => to.u8(0xd2).u32(value)
}

const MAX_DEPTH = 8
const MAX_ELEMENTS = 1024

/** Writes a struct of at most 15 fields. Undefined fields are left out. */
export function writeStruct(to: Writer, fields: Readonly<Record<string, Field | undefined>>): Writer {
  const names = Object.keys(fields).filter(name => fields[name] !== undefined)
  to.u8(0x80 | names.length)
  for (const name of names.sort()) {
    text(name)(to)
    fields[name]!(to)
  }
  return to
}

function readAny(from: Reader, depth: number): Packed {
  const tag = from.u8()
  if (tag <= 0x7f) return tag
  if (tag >= 0xe0) return tag - 0x100
  if (tag <= 0x8f) return readMap(from, tag & 0x0f, depth)
  if (tag <= 0x9f) return readArray(from, tag & 0x0f, depth)
  if (tag <= 0xbf) return from.take(tag & 0x1f)
  switch (tag) {
    case 0xc0:
      return null
    case 0xc2:
    case 0xc3:
      return tag === 0xc3
    case 0xc4: // bin 8, str 8
    case 0xd9:
      return from.take(from.u8())
    case 0xc5: // bin 16, raw 16
    case 0xda:
      return from.take(from.u16())
    case 0xc6: // bin 32, raw 32
    case 0xdb:
      return from.take(from.u32())
    case 0xdc:
      return readArray(from, from.u16(), depth)
    case 0xdd:
      return readArray(from, from.u32(), depth)
    case 0xde:
      return readMap(from, from.u16(), depth)
    case 0xdf:
      return readMap(from, from.u32(), depth)
    default:
      return readNumber(from, tag)
  }
}

function readNumber(from: Reader, tag: number): number | bigint {
  switch (tag) {
    case 0xca:
      return viewOf(from.take(4)).getFloat32(0)
    case 0xcb:
      return viewOf(from.take(8)).getFloat64(0)
    case 0xcc:
      return from.u8()
    case 0xcd:
      return from.u16()
    case 0xce:
      return from.u32()
    case 0xcf:
      return viewOf(from.take(8)).getBigUint64(0)
    case 0xd0:
      return viewOf(from.take(1)).getInt8(0)
    case 0xd1:
      return viewOf(from.take(2)).getInt16(0)
    case 0xd2:
      return viewOf(from.take(4)).getInt32(0)
    case 0xd3:
      return viewOf(from.take(8)).getBigInt64(0)
    default:
      throw new PacketError('MALFORMED', `invalid msgpack type 0x${tag.toString(16)}`)
  }
}

function readArray(from: Reader, length: number, depth: number): Packed[] {
  checkSize(length, depth)
  const items: Packed[] = []
  while (items.length < length) items.push(readAny(from, depth + 1))
  return items
}

function readMap(from: Reader, length: number, depth: number): Map<string, Packed> {
  checkSize(length, depth)
  const map = new Map<string, Packed>()
  for (let entry = 0; entry < length; entry++) {
    const key = readAny(from, depth + 1)
    if (!(key instanceof Uint8Array)) throw new PacketError('MALFORMED', 'a map key is not a string')
    map.set(latin1(key), readAny(from, depth + 1))
  }
  return map
}

function checkSize(length: number, depth: number): void {
  if (depth >= MAX_DEPTH) throw new PacketError('TOO_LARGE', `nested deeper than ${MAX_DEPTH}`)
  if (length > MAX_ELEMENTS) throw new PacketError('TOO_LARGE', `${length} elements`)
}

function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
}

/** Reads the fields of a decoded struct as Go does: a missing or nil field is zero, and a wrong type is an error. */
export class Fields {
  readonly #map: Map<string, Packed>

  constructor(value: Packed) {
    if (!(value instanceof Map)) throw new PacketError('MALFORMED', 'the body is not a map')
    this.#map = value
  }

  /** @throws PacketError */
  static read(from: Reader): Fields {
    try {
      return new Fields(readAny(from, 0))
    } catch (error) {
      if (error instanceof DecodeError) throw new PacketError('TRUNCATED', error.message)
      throw error
    }
  }

  /** Invalid UTF-8 becomes U+FFFD, which is not valid in names. */
  text(name: string): string {
    return decodeUtf8(this.bytes(name) ?? new Uint8Array())
  }

  /**
   * Returns a copy, so that the packet's memory can be freed. Go writes some byte arrays (Vsn) as arrays of numbers.
   */
  bytes(name: string): Uint8Array | undefined {
    const value = this.#map.get(name) ?? null
    if (value === null) return undefined
    if (value instanceof Uint8Array) return value.slice()
    if (Array.isArray(value) && value.every(item => typeof item === 'number' && item >= 0 && item <= 255))
      return Uint8Array.from(value as number[])
    throw new PacketError('MALFORMED', `${name} is not a byte string`)
  }

  /** An integer from 0 to `max`. */
  uint(name: string, max: number): number {
    const value = this.#map.get(name) ?? 0
    const number = typeof value === 'bigint' ? Number(value) : value
    if (typeof number !== 'number' || !Number.isInteger(number))
      throw new PacketError('MALFORMED', `${name} is not an integer`)
    if (number < 0 || number > max) throw new PacketError('MALFORMED', `${name} is ${number}, outside 0 to ${max}`)
    return number
  }

  bool(name: string): boolean {
    const value = this.#map.get(name) ?? false
    if (typeof value !== 'boolean') throw new PacketError('MALFORMED', `${name} is not a boolean`)
    return value
  }
}

/** Field names are ASCII. Other keys match no field. */
function latin1(bytes: Uint8Array): string {
  return String.fromCharCode(...bytes.subarray(0, 64))
}
