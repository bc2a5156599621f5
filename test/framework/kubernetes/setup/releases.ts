/** Our last release, built from this repository's history once and kept in build/releases. */
import { cpSync, existsSync, mkdirSync, renameSync, rmSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { PREVIOUS_RELEASE } from '../../../../src/install/plan/difference/version.ts'
import { must } from '../../../../src/lab/index.ts'
import { gitSucceeds } from '../../../../tools/git.ts'
import { OWN_ARCHITECTURE } from '../../../../tools/image/layers.ts'

export interface Release {
  readonly commit: string
  /** The tag of its images in its own chart. */
  readonly version: string
  /** Where its build puts the daemons. */
  readonly bundle: string
}

/** This release can have the version of the checkout, so tests tell their images apart by the commit. */
export const LAST_RELEASE: Release = {
  commit: '921f1bc9',
  version: PREVIOUS_RELEASE,
  bundle: 'dist/daemons/metallb.js',
}

/** Releases of upstream whose programs are tested beside ours. These two differ in the key of memberlist. */
export const UPSTREAM_VERSIONS: readonly string[] = ['0.15.2', '0.16.2']
export const NEWEST_UPSTREAM: string = UPSTREAM_VERSIONS.at(-1)!

/** What a build needs; a configuration of the linter, for one, would count for this checkout as well. */
const SOURCES = ['deploy', 'docs', 'src', 'tools', 'package.json', 'package-lock.json', 'CHANGELOG.md']
/** What the daemons need to run. */
const PRODUCTS = ['dist', 'package.json', 'node_modules/koffi', 'node_modules/@koromix']
const INSTALL = ['npm', 'ci', '--ignore-scripts', '--no-audit', '--no-fund', '--loglevel=error', '--prefer-offline']
const INSTALL_MS = 400_000

function isInClone({ commit }: Release): boolean {
  return gitSucceeds('cat-file', '-e', `${commit}^{commit}`)
}

/** The options of a test that runs this release. */
export function needs(release: Release): { skip: string | false } {
  return { skip: !isInClone(release) && `this clone lacks the commit ${release.commit}: git fetch --unshallow` }
}

/** The folder with its sources. It does not exist if the clone lacks the commit. */
export function folderOf({ commit }: Release): string {
  return resolve('build/releases', commit)
}

/** Returns the folder with the files for its images; undefined where the clone has no such commit. */
export async function buildRelease(release: Release): Promise<string | undefined> {
  const { commit } = release
  if (!isInClone(release)) return undefined
  const folder = folderOf(release)
  if (existsSync(join(folder, 'image'))) return join(folder, 'image')
  const unfinished = `${folder}.unfinished`
  for (const old of [folder, unfinished]) rmSync(old, { recursive: true, force: true })
  mkdirSync(unfinished, { recursive: true })
  await must(['sh', '-c', 'git archive "$0" -- $2 | tar -x -C "$1"', commit, unfinished, SOURCES.join(' ')])
  await must([...INSTALL, '--prefix', unfinished], { timeoutMs: INSTALL_MS })
  await must(['env', `--chdir=${unfinished}`, process.execPath, 'tools/build.ts'])
  for (const path of PRODUCTS) cpSync(join(unfinished, path), join(unfinished, 'image', path), { recursive: true })
  renameSync(unfinished, folder)
  return join(folder, 'image')
}

/** The folder that `cloneRelease` fills. */
export function cloneOf(release: Release): string {
  return `${folderOf(release)}.clone`
}

/** Clones the release and builds its images, because its `npm run deploy` cannot download in a cluster's network. */
export async function cloneRelease(release: Release): Promise<void> {
  const clone = cloneOf(release)
  if (!isInClone(release) || existsSync(join(clone, 'build/images/index.json'))) return
  rmSync(clone, { recursive: true, force: true })
  await must(['git', 'clone', '--quiet', '--no-checkout', '.', clone])
  const inClone = (...argv: string[]) => must(['env', `--chdir=${clone}`, ...argv], { timeoutMs: 900_000 })
  // The linter would read this configuration too.
  await inClone('git', 'sparse-checkout', 'set', '--no-cone', '/*', '!/biome.*')
  await inClone('git', 'checkout', '--quiet', release.commit)
  await inClone('npm', 'run', 'image', '--', `--arch=${OWN_ARCHITECTURE}`)
}
