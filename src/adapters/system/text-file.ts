/** Reads text files in the usual encodings, and replaces them. */

import { closeSync, fstatSync, mkdtempSync, openSync, readSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { UnreadableFile } from '../../ports/index.ts'
import { FileDecoder } from './file-decoder.ts'

/** Gets the number of bytes as soon as it is known, and throws if they are too many. */
type SizeCheck = (bytes: number) => void

/** The text of a file, or of standard input for `-`. @throws UnreadableFile */
export function textOf(file: string, check: SizeCheck = () => {}): string {
  return textInParts(file, check).join('')
}

/** The same, for a text that may be very long. @throws UnreadableFile */
export function textInParts(file: string, check: SizeCheck): string[] {
  const decoder = new FileDecoder(nameOf(file))
  try {
    for (const chunk of chunksOf(file, check)) decoder.add(chunk)
    return decoder.end()
  } catch (error) {
    throw error instanceof UnreadableFile ? error : unreadable(file, error)
  }
}

/** V8 copies shorter strings when it collects garbage, and Node keeps much longer ones with two bytes a character. */
export const CHUNK_BYTES = 2 ** 18

/** Each chunk overwrites the one before. */
function* chunksOf(file: string, check: SizeCheck): Generator<Uint8Array> {
  const descriptor = file === '-' ? 0 : openSync(file, 'r')
  try {
    // A pipe has no size, and may have no end.
    const { size } = fstatSync(descriptor)
    check(size)
    const buffer = new Uint8Array(CHUNK_BYTES)
    let total = 0
    let count: number
    do {
      count = fill(buffer, descriptor)
      total += count
      if (total > size) check(total)
      yield buffer.subarray(0, count)
    } while (count === CHUNK_BYTES)
  } finally {
    if (file !== '-') closeSync(descriptor)
  }
}

/** Reads until the buffer is full or the file ends. Returns the number of bytes. */
function fill(buffer: Uint8Array, descriptor: number): number {
  let filled = 0
  while (filled < buffer.length) {
    const count = readSync(descriptor, buffer.subarray(filled))
    if (count === 0) break
    filled += count
  }
  return filled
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
