/** Makes a release as its guide says. That needs npm and apt, so it cannot happen inside a cluster's network. */
import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { must } from '../../../../src/lab/index.ts'
import { VERSION } from '../../../../tools/manifests/version.ts'
import { startRegistry } from '../../registry.ts'

const DIR = resolve('build/published')
const RECORD = join(DIR, 'release.json')
/** Where the release was made. Its printed paths count from here. */
export const CLONE = join(DIR, 'clone')
/** The contents of the registry. */
export const STORAGE = join(DIR, 'registry')

const AUTHOR = {
  GIT_AUTHOR_NAME: 'test',
  GIT_AUTHOR_EMAIL: 'test@example.com',
  GIT_COMMITTER_NAME: 'test',
  GIT_COMMITTER_EMAIL: 'test@example.com',
}

export interface PublishedRelease {
  /** The names of the images have this port, on the loopback address. */
  readonly port: number
  /** The folder of its files. */
  readonly folder: string
  /** What `npm run release` has printed. */
  readonly output: string
}

export const readPublished = (): PublishedRelease => JSON.parse(readFileSync(RECORD, 'utf8'))

/** The command for this program that the release has printed. Its paths count from the clone. */
export function printedLine({ output }: PublishedRelease, program: string): string {
  return output.match(new RegExp(`(?<=^  )${program} .*`, 'm'))![0]
}

/** Publishes the version of this checkout. Afterwards the clone has the next version. */
export async function publishRelease(): Promise<void> {
  rmSync(DIR, { recursive: true, force: true })
  await cloneWorkingTree()
  const registry = await startRegistry(STORAGE)
  try {
    const out = `build/${VERSION}`
    const output = await inClone(`npm run release -- --registry ${registry.host}/lb --plain-http --out ${out}`)
    const release: PublishedRelease = { port: Number(registry.host.split(':')[1]), folder: join(CLONE, out), output }
    writeFileSync(RECORD, JSON.stringify(release))
  } finally {
    await registry.stop()
  }
  await inClone('npm version patch')
}

/** Unlike `git clone`, this includes changes that are not committed. */
async function cloneWorkingTree(): Promise<void> {
  const files = (await must(['git', 'ls-files', '--cached', '--others', '--exclude-standard'])).trim().split('\n')
  for (const file of files.filter(existsSync)) cpSync(file, join(CLONE, file))
  await inClone('git init --quiet && git add --all && git commit --quiet --message=first')
}

function inClone(script: string): Promise<string> {
  return must(['env', `--chdir=${CLONE}`, 'sh', '-ec', script], { env: AUTHOR, timeoutMs: 1_200_000 })
}
