/** Quotes text as upstream does in events and errors. */
import { type Address, formatAddress } from '../ip/index.ts'
import { excerpt } from '../text/excerpt.ts'

const ESCAPES: Readonly<Record<string, string>> = {
  '"': '\\"',
  '\\': '\\\\',
  '\n': '\\n',
  '\r': '\\r',
  '\t': '\\t',
  '\x07': '\\a',
  '\b': '\\b',
  '\f': '\\f',
  '\v': '\\v',
}

/** `"text"`, with everything unprintable escaped. A long text is cut. */
export function quote(text: string): string {
  let quoted = ''
  for (const char of excerpt(text)) quoted += ESCAPES[char] ?? (printable(char) ? char : escaped(char.codePointAt(0)!))
  return `"${excerpt(quoted)}"` // escapes make it longer
}

function printable(char: string): boolean {
  return char === ' ' || !/[\p{C}\p{Z}]/u.test(char)
}

function escaped(code: number): string {
  if (code < 0x80) return `\\x${code.toString(16).padStart(2, '0')}`
  return code > 0xffff ? `\\U${code.toString(16).padStart(8, '0')}` : `\\u${code.toString(16).padStart(4, '0')}`
}

/** `["10.0.0.1" "fd00::1"]` */
export function quoteList(texts: readonly string[]): string {
  return `[${excerpt(texts.map(quote).join(' '))}]`
}

export function quoteAddresses(addresses: readonly Address[]): string {
  return quoteList(addresses.map(formatAddress))
}
