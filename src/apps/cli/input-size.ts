import { setFlagsFromString } from 'node:v8'
import { printError } from '../../adapters/system/terminal.ts'
import { nameOf, textInParts, textOf } from '../../adapters/system/text-file.ts'
import { LongText, MAX_INPUT_BYTES, MAX_OBJECT_LENGTH, MIB } from '../../inspect/files/index.ts'
import { UnreadableFile } from '../../ports/index.ts'

/** While a long text is read or a large object parsed, V8 would enlarge its space for young objects by about 100 MB. */
export function keepHeapSmall(): void {
  setFlagsFromString('--semi-space-growth-factor=1')
}

/** Reads files as long as they stay within the limit for all of them together. */
export class InputSize {
  #bytes = 0

  /** @throws UnreadableFile */
  textOf(file: string): LongText {
    const before = this.#bytes
    const check = (bytes: number) => {
      this.#bytes = before + bytes
      if (this.#bytes > MAX_INPUT_BYTES) throw tooLarge(file, MAX_INPUT_BYTES, 'all files together')
    }
    keepHeapSmall()
    return new LongText(textInParts(file, check))
  }
}

/** For a file that is parsed at once. @throws UnreadableFile */
export function textOfOneObject(file: string): string {
  return textOf(file, bytes => {
    if (bytes > MAX_OBJECT_LENGTH) throw tooLarge(file, MAX_OBJECT_LENGTH, 'one object')
  })
}

function tooLarge(file: string, limit: number, what: string): UnreadableFile {
  return new UnreadableFile(
    `${nameOf(file)}: the input is larger than ${limit / MIB} MiB, which is the limit for ${what}`,
  )
}

/** A mebibyte of YAML takes about a second. */
const SLOW_LENGTH = 10 * MIB

/** Before a long wait, tells the user, and lets the heap grow again, which saves a sixth of the time. */
export function prepareToParse(texts: readonly LongText[]): void {
  if (lengthOf(texts) < SLOW_LENGTH) return
  setFlagsFromString('--semi-space-growth-factor=2')
  const length = lengthOf(texts.filter(text => text.firstMatch(/\S/)?.[0] !== '{'))
  if (length < SLOW_LENGTH) return
  printError(`note: reading ${Math.round(length / MIB)} MiB of YAML, which takes a while; JSON is faster\n`)
}

function lengthOf(texts: readonly LongText[]): number {
  return texts.reduce((sum, text) => sum + text.length, 0)
}
