import { nameOf, textOf } from '../../adapters/system/text-file.ts'
import { MAX_INPUT_BYTES, MIB } from '../../inspect/files/index.ts'
import { UnreadableFile } from '../../ports/index.ts'

/** Reads files as long as they stay within the limit for all of them together. */
export class InputSize {
  #bytes = 0

  /** @throws UnreadableFile */
  textOf(file: string): string {
    const before = this.#bytes
    return textOf(file, bytes => this.add(nameOf(file), before + bytes - this.#bytes))
  }

  /** Counts bytes that are about to be read. @throws UnreadableFile */
  add(name: string, bytes: number): void {
    this.#bytes += bytes
    if (this.#bytes <= MAX_INPUT_BYTES) return
    const limit = `${MAX_INPUT_BYTES / MIB} MiB, which is the limit for all files together`
    throw new UnreadableFile(`${name}: the input is larger than ${limit}`)
  }
}
