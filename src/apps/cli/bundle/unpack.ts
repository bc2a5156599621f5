/** Reads files from a compressed tar archive into memory. Nothing is written to the disk. */
import { createReadStream } from 'node:fs'
import { pipeline, Readable, Transform } from 'node:stream'
import { createGunzip } from 'node:zlib'
import { createTarDecoder } from 'modern-tar'
import { FileDecoder } from '../../../adapters/system/file-decoder.ts'
import { CHUNK_BYTES, unreadable } from '../../../adapters/system/text-file.ts'
import { LongText, MAX_INPUT_BYTES, MIB } from '../../../inspect/files/index.ts'
import { UnreadableFile } from '../../../ports/index.ts'

/** A bundle has about four files for each node. */
const MAX_FILES = 10_000

const REMEDY = 'if it is from a cluster of that size, unpack it with tar and name the folder'
const TOO_LARGE = `it unpacks to more than ${MAX_INPUT_BYTES / MIB} MiB, which is the limit: ${REMEDY}`
const TOO_MANY = `it has more than ${MAX_FILES.toLocaleString('en')} files, which is the limit: ${REMEDY}`

type Body = ReadableStream<Uint8Array>

/** Calls `read` for each file. What it does not read is skipped, but counts for the limits. @throws UnreadableFile */
export async function forEachFile(path: string, read: (name: string, body: Body) => Promise<void>): Promise<void> {
  let [files, bytes] = [0, 0]
  // An error of any stream reaches the reader of the last one.
  const archive = pipeline(createReadStream(path), createGunzip({ chunkSize: CHUNK_BYTES }), limited(), () => {})
  try {
    // Node's default counts each chunk as one byte, and so reads far ahead.
    const stream = Readable.toWeb(archive, { strategy: { highWaterMark: 1 } }) as ReadableStream<Uint8Array>
    for await (const { header, body } of stream.pipeThrough(createTarDecoder({ strict: true }))) {
      bytes += header.size
      if (bytes > MAX_INPUT_BYTES) throw new Error(TOO_LARGE)
      if (++files > MAX_FILES) throw new Error(TOO_MANY)
      await read(header.name, body)
      await body.pipeTo(new WritableStream())
    }
  } catch (error) {
    // Node wraps the errors of zlib in one without a message.
    throw error instanceof UnreadableFile ? error : unreadable(path, (error as Error).cause ?? error)
  } finally {
    archive.destroy()
  }
}

/** @throws UnreadableFile */
export async function textIn(body: Body, name: string): Promise<LongText> {
  const decoder = new FileDecoder(name)
  for await (const chunk of body) decoder.add(chunk)
  return new LongText(decoder.end())
}

/** A character for each byte, which is faster than decoding, and enough to look for ASCII. */
export async function* asciiIn(body: Body): AsyncGenerator<string> {
  for await (const { buffer, byteOffset, length } of body)
    yield Buffer.from(buffer, byteOffset, length).toString('latin1')
}

/** The sizes in the headers leave out long names, and whatever follows the last file. */
function limited(): Transform {
  let bytes = 0
  return new Transform({
    transform(chunk: Uint8Array, _, done) {
      bytes += chunk.length
      done(bytes > MAX_INPUT_BYTES ? new Error(TOO_LARGE) : null, chunk)
    },
  })
}
