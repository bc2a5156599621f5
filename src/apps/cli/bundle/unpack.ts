/** Reads files from a compressed tar archive into memory. Nothing is written to the disk. */
import { createReadStream } from 'node:fs'
import { pipeline, Readable, Transform } from 'node:stream'
import { createGunzip } from 'node:zlib'
import { type TarHeader, unpackTar } from 'modern-tar'
import { unreadable } from '../../../adapters/system/text-file.ts'
import { MAX_INPUT_BYTES, MIB } from '../../../inspect/files/index.ts'

/** A bundle has about four files for each node. */
const MAX_FILES = 10_000

const REMEDY = 'if it is from a cluster of that size, unpack it with tar and name the folder'
const TOO_LARGE = `it unpacks to more than ${MAX_INPUT_BYTES / MIB} MiB, which is the limit: ${REMEDY}`
const TOO_MANY = `it has more than ${MAX_FILES.toLocaleString('en')} files, which is the limit: ${REMEDY}`

/** The text of the wanted files, by name. The others count for the limits too. @throws UnreadableFile */
export async function unpack(path: string, isWanted: (name: string) => boolean): Promise<Map<string, string>> {
  // The first pass keeps nothing, so an archive beyond the limits does not fill the memory.
  await read(path, () => false)
  return read(path, isWanted)
}

async function read(path: string, isWanted: (name: string) => boolean): Promise<Map<string, string>> {
  let [files, bytes] = [0, 0]
  const filter = ({ name, size }: TarHeader) => {
    bytes += size
    if (bytes > MAX_INPUT_BYTES) throw new Error(TOO_LARGE)
    if (++files > MAX_FILES) throw new Error(TOO_MANY)
    return isWanted(name)
  }
  // An error of any stream reaches the reader of the last one.
  const archive = pipeline(createReadStream(path), createGunzip({ chunkSize: MIB }), limited(), () => {})
  try {
    const entries = await unpackTar(Readable.toWeb(archive) as ReadableStream<Uint8Array>, { strict: true, filter })
    return new Map(entries.map(({ header, data }) => [header.name, new TextDecoder().decode(data)]))
  } catch (error) {
    // Node wraps the errors of zlib in one without a message.
    throw unreadable(path, (error as Error).cause ?? error)
  } finally {
    archive.destroy()
  }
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
