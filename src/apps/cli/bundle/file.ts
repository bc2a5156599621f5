/** The file that `metallbctl bundle` writes, and that `explain` and `diagnose` open: a compressed tar archive. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { createGunzip, gzipSync } from 'node:zlib'
import { packTar, unpackTar } from 'modern-tar'
import { fileProblem, textOf, unreadable } from '../../../adapters/system/text-file.ts'
import { BUNDLE_FILE, type BundleFacts, recordedIn } from '../../../inspect/bundle/index.ts'
import { Failed } from '../../../inspect/failed.ts'
import { parseObjects } from '../../../inspect/files/index.ts'
import { UnreadableFile } from '../../../ports/index.ts'
import { readProbeAnswer } from '../../../speaker-api/read.ts'
import { readObjectFiles, usableObjects } from '../files.ts'

const ROOT = 'metallb-bundle'

/** Not the files `._NAME` that tar adds on macOS. */
const OBJECTS = /^objects\/[^.].*\.yaml$/

/** Readable by the user alone. @throws Failed */
export async function writeBundle(file: string, files: ReadonlyMap<string, string>): Promise<void> {
  const entries = [...files].map(([name, body]) => ({
    header: { name: `${ROOT}/${name}`, size: Buffer.byteLength(body), mode: 0o600 },
    body,
  }))
  try {
    writeFileSync(file, gzipSync(await packTar(entries)), { mode: 0o600 })
  } catch (error) {
    throw new Failed(`${file} cannot be written: ${fileProblem(error)}`)
  }
}

/** Opens the archive, or the folder that it unpacks to. Undefined if the path is neither. @throws UnreadableFile */
export async function openBundle(path: string, key: string): Promise<ReturnType<typeof recordedIn> | undefined> {
  if (existsSync(join(path, BUNDLE_FILE)))
    return recordedIn(readObjectFiles([join(path, 'objects')]), factsIn(textOf(join(path, BUNDLE_FILE)), path), key)
  if (!/\.(tgz|tar\.gz)$/.test(path)) return undefined
  const files = await unpack(path)
  const facts = files.find(({ name }) => name === BUNDLE_FILE)
  if (facts === undefined) throw new UnreadableFile(`${path}: not written by metallbctl bundle`)
  const written = files.flatMap(({ name, text }) => (OBJECTS.test(name) ? parseObjects(text, join(path, name)) : []))
  return recordedIn(usableObjects(written), factsIn(facts.text, path), key)
}

/** Only the objects and the facts: the logs, which are most of a bundle, are not kept in memory. */
async function unpack(path: string): Promise<{ name: string; text: string }[]> {
  const inRoot = (name: string) => name.replace(new RegExp(`^(\\./)?${ROOT}/`), '')
  const filter = ({ name }: { name: string }) => inRoot(name) === BUNDLE_FILE || OBJECTS.test(inRoot(name))
  try {
    const archive = Readable.toWeb(createGunzip().end(readFileSync(path))) as ReadableStream<Uint8Array>
    const entries = await unpackTar(archive, { strict: true, filter })
    return entries.map(({ header, data }) => ({ name: inRoot(header.name), text: new TextDecoder().decode(data) }))
  } catch (error) {
    // Node wraps the errors of zlib in one without a message.
    throw unreadable(path, (error as Error).cause ?? error)
  }
}

/** Probes are read as if they came from the speakers, because earlier releases have other names for some fields. */
function factsIn(text: string, path: string): BundleFacts {
  try {
    const { probes, ...facts } = JSON.parse(text) as BundleFacts
    return { ...facts, ...(probes && { probes: { ...probes, answers: probes.answers.map(readProbeAnswer) } }) }
  } catch (error) {
    throw unreadable(join(path, BUNDLE_FILE), error)
  }
}
