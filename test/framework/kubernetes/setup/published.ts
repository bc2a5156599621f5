/** Makes releases as their guide says. That needs npm and apt, so it cannot happen inside a cluster's network. */
import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { must } from '../../../../src/lab/index.ts'
import { startRegistry } from '../../registry.ts'

const DIR = resolve('build/published')
const RECORD = join(DIR, 'releases.json')
/** Where the releases were made. Their printed paths count from here. */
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
  readonly version: string
  /** The folder of its files. */
  readonly folder: string
  /** What `npm run release` has printed. */
  readonly output: string
}

export interface Published {
  /** The names of the images have this port, on the loopback address. */
  readonly port: number
  /** The first has the version of this checkout. */
  readonly releases: readonly PublishedRelease[]
}

export const readPublished = (): Published => JSON.parse(readFileSync(RECORD, 'utf8'))

/** The command for this program that the release has printed. Its paths count from the clone. */
export function printedLine({ output }: PublishedRelease, program: string): string {
  return output.match(new RegExp(`(?<=^  )${program} .*`, 'm'))![0]
}

export async function publishReleases(count: number): Promise<void> {
  rmSync(DIR, { recursive: true, force: true })
  await cloneWorkingTree()
  const registry = await startRegistry(STORAGE)
  try {
    const releases = [await release(registry.host)]
    while (releases.length < count) {
      await inClone('npm version patch')
      releases.push(await release(registry.host))
    }
    const published: Published = { port: Number(registry.host.split(':')[1]), releases }
    writeFileSync(RECORD, JSON.stringify(published))
  } finally {
    await registry.stop()
  }
}

/** Unlike `git clone`, this includes changes that are not committed. */
async function cloneWorkingTree(): Promise<void> {
  const files = (await must(['git', 'ls-files', '--cached', '--others', '--exclude-standard'])).trim().split('\n')
  for (const file of files.filter(existsSync)) cpSync(file, join(CLONE, file))
  await inClone('git init --quiet && git add --all && git commit --quiet --message=first')
}

async function release(host: string): Promise<PublishedRelease> {
  const { version } = JSON.parse(readFileSync(join(CLONE, 'package.json'), 'utf8'))
  const folder = join(CLONE, 'build', version)
  const output = await inClone(`npm run release -- --registry ${host}/lb --plain-http --out build/${version}`)
  return { version, folder, output }
}

function inClone(script: string): Promise<string> {
  return must(['env', `--chdir=${CLONE}`, 'sh', '-ec', script], { env: AUTHOR, timeoutMs: 1_200_000 })
}
