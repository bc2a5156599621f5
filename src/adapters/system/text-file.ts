/** Reads text files in the usual encodings, and replaces them. */

import {
  closeSync,
  fstatSync,
  mkdtempSync,
  openSync,
  readFileSync,
  readSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join } from 'node:path'
import { UnreadableFile } from '../../ports/index.ts'

/**
 * The text of a file, or of standard input for `-`. `check` gets the number of bytes as soon as it is known, and throws
 * if they are too many. @throws UnreadableFile
 */
export function textOf(file: string, check: (bytes: number) => void = () => {}): string {
  let bytes: Uint8Array
  try {
    bytes = bytesOf(file, check)
  } catch (error) {
    throw error instanceof UnreadableFile ? error : unreadable(file, error)
  }
  if (isGzip(bytes)) throw new UnreadableFile(`${nameOf(file)}: this is a compressed file: unpack it first`)
  try {
    const text = new TextDecoder(encodingOf(bytes), { fatal: true }).decode(bytes)
    return text.replace(/\r(?!\n)/g, '\n') // YAML allows a single CR as line end, but the library does not
  } catch (error) {
    const before = new TextDecoder().decode(bytes).split('\ufffd')[0]!
    const line = before.split('\n').length
    throw new UnreadableFile(`${nameOf(file)}:${line}: this is not UTF-8: save the file in that encoding`, {
      cause: error,
    })
  }
}

/** RFC 1952 section 2.3.1. */
function isGzip([first, second]: Uint8Array): boolean {
  return first === 0x1f && second === 0x8b
}

const CHUNK_BYTES = 2 ** 16

/** A pipe has no size, and may have no end. */
function bytesOf(file: string, check: (bytes: number) => void): Uint8Array {
  const descriptor = file === '-' ? 0 : openSync(file, 'r')
  try {
    const stats = fstatSync(descriptor)
    if (!stats.isFile()) return readToEnd(descriptor, check)
    check(stats.size)
    return readFileSync(descriptor)
  } finally {
    if (file !== '-') closeSync(descriptor)
  }
}

function readToEnd(descriptor: number, check: (bytes: number) => void): Uint8Array {
  const chunks: Uint8Array[] = []
  const buffer = new Uint8Array(CHUNK_BYTES)
  let size = 0
  for (let count = readSync(descriptor, buffer); count > 0; count = readSync(descriptor, buffer)) {
    size += count
    check(size)
    chunks.push(buffer.slice(0, count))
  }
  return Buffer.concat(chunks)
}

export function nameOf(file: string): string {
  return file === '-' ? 'standard input' : file
}

/** Replaces the file in one step: readers never see half a file, and a failure leaves the old one. */
export function writeAtomically(file: string, text: string): void {
  let directory: string | undefined
  try {
    directory = mkdtempSync(join(dirname(file), '.metallb-'))
    const temporary = join(directory, 'new')
    writeFileSync(temporary, text)
    renameSync(temporary, file)
  } catch (error) {
    throw unreadable(directory === undefined ? dirname(file) : file, error)
  } finally {
    if (directory !== undefined) rmSync(directory, { recursive: true, force: true })
  }
}

/** PowerShell's `>` writes UTF-16 with a byte-order mark. Without the mark, every other byte of ASCII text is zero. */
function encodingOf([first, second]: Uint8Array): string {
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return 'utf-16le'
  if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0)) return 'utf-16be'
  return 'utf-8'
}

const WORDS: Readonly<Record<string, string>> = {
  ENOENT: 'there is no such file or folder',
  ENOTDIR: 'there is no such file or folder',
  EACCES: 'permission denied',
  EPERM: 'permission denied',
  EROFS: 'this file system is read-only',
  EISDIR: 'this is a folder, not a file',
  ENOSPC: 'the disk is full',
}

/** Why a file could not be read or written, in plain words if the error is a common one. */
export function fileProblem(error: unknown): string {
  const { code = '', message } = error as NodeJS.ErrnoException
  return WORDS[code] ?? message
}

/** Describes an error of the operating system. */
export function unreadable(file: string, error: unknown): UnreadableFile {
  const url = /^https?:/.test(file) ? `: URLs are not fetched, pipe the file in: curl -fsS ${file} | … -f -` : ''
  return new UnreadableFile(`${nameOf(file)}: ${fileProblem(error)}${url}`, { cause: error })
}
