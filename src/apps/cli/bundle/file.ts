/** The file that `metallbctl bundle` writes, and that `-f` opens: a compressed tar archive. */
import { existsSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { packTar } from 'modern-tar'
import { fileProblem, unreadable } from '../../../adapters/system/text-file.ts'
import type { KubeObject } from '../../../core/kubernetes/object.ts'
import { BUNDLE_FILE, type BundleFacts, readBundleFacts, scanBundleFacts } from '../../../inspect/bundle/index.ts'
import { Failed } from '../../../inspect/failed.ts'
import { cutFile, type LongText, MAX_OBJECT_LENGTH, MIB, objectsOf } from '../../../inspect/files/index.ts'
import { UnreadableFile } from '../../../ports/index.ts'
import { usableObjects } from '../files.ts'
import { InputSize, keepHeapSmall, prepareToParse } from '../input-size.ts'
import { asciiIn, forEachFile, textIn } from './unpack.ts'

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
export async function openBundle(path: string): Promise<{ objects: KubeObject[]; facts: BundleFacts } | undefined> {
  const factsFile = join(path, BUNDLE_FILE)
  const isFolder = existsSync(factsFile)
  if (!isFolder && !/\.(tgz|tar\.gz)$/.test(path)) return undefined
  keepHeapSmall()
  const files = isFolder ? await filesOfFolder(path) : await filesOfArchive(path)
  const text = files.find(({ name }) => name === BUNDLE_FILE)?.text
  if (text === undefined) throw new UnreadableFile(`${path}: not written by metallbctl bundle`)
  const facts = readBundleFacts(text.whole(), factsFile)
  const cut = files.filter(({ name }) => name !== BUNDLE_FILE).map(({ name, text }) => cutFile(text, join(path, name)))
  prepareToParse(cut.map(file => file.text))
  // Bundles of builds before 0.1.0 are YAML 1.2: they have labels such as `yes` without quotes.
  const written = cut.flatMap(file => objectsOf(file, { version: '1.2' }))
  return { objects: usableObjects(written), facts }
}

interface BundleFile {
  readonly name: string
  readonly text: LongText
}

/** Only the objects and the facts: the logs, which are most of a bundle, are not kept in memory. */
function isNeeded(name: string): boolean {
  return name === BUNDLE_FILE || OBJECTS.test(name)
}

async function filesOfArchive(path: string): Promise<BundleFile[]> {
  const inRoot = (name: string) => name.replace(new RegExp(`^(\\./)?${ROOT}/`), '')
  // The first pass keeps nothing, so an archive beyond the limits does not fill the memory.
  await forEachFile(path, async (entry, body) => {
    const name = inRoot(entry)
    if (name === BUNDLE_FILE) await scanBundleFacts(asciiIn(body), join(path, name))
    if (OBJECTS.test(name)) await checkLengths(asciiIn(body), join(path, name))
  })
  const texts = new Map<string, LongText>()
  await forEachFile(path, async (entry, body) => {
    const name = inRoot(entry)
    if (isNeeded(name)) texts.set(name, await textIn(body, join(path, name)))
  })
  return [...texts].map(([name, text]) => ({ name, text }))
}

/** Every object has a `kind`, so the next one is at most two objects away. @throws UnreadableFile */
async function checkLengths(parts: AsyncIterable<string>, file: string): Promise<void> {
  let sinceKind = 0
  for await (const part of parts) {
    sinceKind = part.includes('kind') ? 0 : sinceKind + part.length
    if (sinceKind <= 2 * MAX_OBJECT_LENGTH) continue
    throw new UnreadableFile(
      `${file}: an object is longer than ${MAX_OBJECT_LENGTH / MIB} MiB, which is the limit for one`,
    )
  }
}

async function filesOfFolder(path: string): Promise<BundleFile[]> {
  const size = new InputSize()
  const names = [BUNDLE_FILE, ...namesIn(join(path, 'objects')).map(name => `objects/${name}`)]
  const files = names.filter(isNeeded).map(name => ({ name, text: size.textOf(join(path, name)) }))
  await scanBundleFacts(files[0]!.text.parts, join(path, BUNDLE_FILE))
  return files
}

function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder).sort()
  } catch (error) {
    throw unreadable(folder, error)
  }
}
