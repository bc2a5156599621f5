/**
 * What upstream installs, from the folder UPSTREAM_MANIFESTS: its manifests, and its charts as they render by default.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { resolve } from 'node:path'

const pathOf = (file: string) => resolve(process.env.UPSTREAM_MANIFESTS ?? '.', file)

export const hasUpstream = existsSync(pathOf('helm'))

/** The options of a test that reads the folder. */
export const NEEDS_UPSTREAM = {
  skip:
    !hasUpstream &&
    "this clone lacks upstream's manifests and charts: set UPSTREAM_MANIFESTS to their folder (see CONTRIBUTING.md)",
}

/** The objects that upstream's operator creates in frr-k8s mode. */
export const INSTALLED_BY_OPERATOR = 'operator/2026-08-installed-frr-k8s.yaml'

export const readUpstream = (file: string) => readFileSync(pathOf(file), 'utf8')

/** The newest release whose chart is there, such as `0.16.2`. */
export function newestUpstream(): string {
  const versions = readdirSync(pathOf('helm')).flatMap(file => /^v(.+)-rendered\.yaml$/.exec(file)?.[1] ?? [])
  return versions.sort(new Intl.Collator('en', { numeric: true }).compare).at(-1)!
}
