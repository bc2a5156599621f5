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

/** The text of the wanted files, by name. The others count for the limits too. @throws UnreadableFile */
export async function unpack(path: string, isWanted: (name: string) => boolean): Promise<Map<string, LongText>> {
  // The first pass keeps nothing, so an archive beyond the limits does not fill the memory.
  await read(path, () => false)
  return read(path, isWanted)
}

async function read(path: string, isWanted: (name: string) => boolean): Promise<Map<string, LongText>> {
  const texts = new Map<string, LongText>()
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
      if (isWanted(header.name)) texts.set(header.name, await textIn(body, `${path}/${header.name}`))
      else await body.pipeTo(new WritableStream())
    }
    return texts
  } catch (error) {
    // Node wraps the errors of zlib in one without a message.
    throw error instanceof UnreadableFile ? error : unreadable(path, (error as Error).cause ?? error)
  } finally {
    archive.destroy()
  }
}

async function textIn(body: ReadableStream<Uint8Array>, name: string): Promise<LongText> {
  const decoder = new FileDecoder(name)
  for await (const chunk of body) decoder.add(chunk)
  return new LongText(decoder.end())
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
