/** Reads files from a compressed tar archive into memory. Nothing is written to the disk. */
import { gunzipSync } from 'node:zlib'
import { type TarHeader, unpackTar } from 'modern-tar'
import { bytesOf, unreadable } from '../../../adapters/system/text-file.ts'
import { MAX_INPUT_BYTES, MIB } from '../../../inspect/files/index.ts'

/** A bundle has about four files for each node. */
const MAX_FILES = 10_000

const REMEDY = 'if it is from a cluster of that size, unpack it with tar and name the folder'
const TOO_LARGE = `it unpacks to more than ${MAX_INPUT_BYTES / MIB} MiB, which is the limit: ${REMEDY}`
const TOO_MANY = `it has more than ${MAX_FILES.toLocaleString('en')} files, which is the limit: ${REMEDY}`

/** The files that are wanted, by their names. The others count for the limits too. @throws UnreadableFile */
export async function unpack(path: string, isWanted: (name: string) => boolean): Promise<Map<string, Uint8Array>> {
  const compressed = bytesOf(path, MAX_INPUT_BYTES, TOO_LARGE)
  let files = 0
  const filter = ({ name }: TarHeader) => {
    if (++files > MAX_FILES) throw new Error(TOO_MANY)
    return isWanted(name)
  }
  try {
    const archive = gunzipSync(compressed, { maxOutputLength: MAX_INPUT_BYTES })
    const entries = await unpackTar(archive, { strict: true, filter })
    return new Map(entries.map(({ header, data = new Uint8Array() }) => [header.name, data]))
  } catch (error) {
    const isTooLarge = (error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE'
    throw unreadable(path, isTooLarge ? new Error(TOO_LARGE) : error)
  }
}
