/** The npm packages that bundles contain, and their licences: each asks for its text in every copy. */
import { globSync, readFileSync } from 'node:fs'
import type { Metafile } from 'esbuild'

export interface NpmPackage {
  readonly name: string
  readonly version: string
  readonly license: string
}

export function packagesOf(bundles: readonly Metafile[]): NpmPackage[] {
  return foldersOf(bundles).map(packageIn)
}

export function licensesOf(bundles: readonly Metafile[]): string {
  return foldersOf(bundles)
    .map(licenseOf)
    .join(`\n${'-'.repeat(80)}\n\n`)
}

function foldersOf(bundles: readonly Metafile[]): string[] {
  const files = bundles.flatMap(({ inputs }) => Object.keys(inputs))
  return [...new Set(files.flatMap(file => file.match(/^.*node_modules\/(@[^/]+\/)?[^/]+/)?.[0] ?? []))].sort()
}

function packageIn(folder: string): NpmPackage {
  const { name, version, license } = JSON.parse(readFileSync(`${folder}/package.json`, 'utf8'))
  return { name, version, license }
}

function licenseOf(folder: string): string {
  const { name, version, license } = packageIn(folder)
  const texts = globSync(`${folder}/{LICENSE,license,NOTICE}*`).map(file => readFileSync(file, 'utf8').trim())
  return `${[`${name} ${version}, ${license}`, ...texts].join('\n\n')}\n`
}
