/**
 * What upstream installs, from the folder UPSTREAM_MANIFESTS: its manifests, and its charts as they render by default.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { resolve } from 'node:path'

const pathOf = (file: string) => resolve(process.env.UPSTREAM_MANIFESTS ?? '.', file)

export const hasUpstream = existsSync(pathOf('helm'))

/**
 * Returns whether the data is there, and says what is not tested without it. It is no part of a checkout, so CI may
 * lack it too.
 */
export function canTestUpstream(what: string): boolean {
  if (!hasUpstream)
    console.log(`not tested: ${what}. Set UPSTREAM_MANIFESTS to a folder with upstream's manifests and charts`)
  return hasUpstream
}

export const readUpstream = (file: string) => readFileSync(pathOf(file), 'utf8')

/** The newest release whose chart is there, such as `0.16.2`. */
export function newestUpstream(): string {
  const versions = readdirSync(pathOf('helm')).flatMap(file => /^v(.+)-rendered\.yaml$/.exec(file)?.[1] ?? [])
  return versions.sort(new Intl.Collator('en', { numeric: true }).compare).at(-1)!
}
