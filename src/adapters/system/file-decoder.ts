import { UnreadableFile } from '../../ports/index.ts'

/** Decodes a file while it is read, so that its bytes and its text are never in memory together. */
export class FileDecoder {
  readonly #name: string
  readonly #parts: string[] = []
  #decoder: InstanceType<typeof TextDecoder> | undefined
  /** A CR at the end of a part, which waits for the character after it. */
  #held = ''

  constructor(name: string) {
    this.#name = name
  }

  /** The first bytes must be at least two, if the file has as many. @throws UnreadableFile */
  add(bytes: Uint8Array): void {
    if (this.#decoder === undefined && isGzip(bytes))
      throw new UnreadableFile(`${this.#name}: this is a compressed file: unpack it first`)
    this.#decode(bytes, true)
  }

  /** Returns the text in parts. @throws UnreadableFile */
  end(): string[] {
    this.#decode(new Uint8Array(), false)
    return this.#parts
  }

  #decode(bytes: Uint8Array, stream: boolean): void {
    this.#decoder ??= new TextDecoder(encodingOf(bytes), { fatal: true })
    let text = this.#held
    try {
      text += this.#decoder.decode(bytes, { stream })
    } catch (cause) {
      const message = `${this.#name}:${this.#lineOfError(bytes)}: this is not UTF-8: save the file in that encoding`
      throw new UnreadableFile(message, { cause })
    }
    this.#held = stream && text.endsWith('\r') ? '\r' : ''
    const part = text.slice(0, text.length - this.#held.length)
    // YAML allows a single CR as line end, but the library does not. `includes` is much faster than the pattern.
    this.#parts.push(part.includes('\r') ? part.replace(/\r(?!\n)/g, '\n') : part)
  }

  #lineOfError(bytes: Uint8Array): number {
    // Up to three bytes may be the end of a character of the part before.
    const start = this.#parts.length === 0 ? 0 : 3
    const text = new TextDecoder().decode(bytes)
    const before = text.slice(0, Math.max(text.indexOf('\ufffd', start), 0))
    let line = 1
    for (const part of [...this.#parts, before])
      for (let at = part.indexOf('\n'); at >= 0; at = part.indexOf('\n', at + 1)) line++
    return line
  }
}

/** The text of a small file, in UTF-8 or UTF-16. */
export function decodeText(bytes: Uint8Array): string {
  return new TextDecoder(encodingOf(bytes)).decode(bytes)
}

/** RFC 1952 section 2.3.1. */
function isGzip([first, second]: Uint8Array): boolean {
  return first === 0x1f && second === 0x8b
}

/** PowerShell's `>` writes UTF-16 with a byte-order mark. Without the mark, every other byte of ASCII text is zero. */
function encodingOf([first, second]: Uint8Array): string {
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return 'utf-16le'
  if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0)) return 'utf-16be'
  return 'utf-8'
}
