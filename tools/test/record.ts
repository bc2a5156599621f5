/** The record of each part's last pass. It is committed, so that another machine can go on with it. */
import { readFileSync, writeFileSync } from 'node:fs'
import { CODE, git, gitSucceeds, RECORD } from '../git.ts'
import type { Part } from './parts.ts'

export interface Pass {
  readonly commit: string
  readonly minutes: number
}

export function readRecord(): Record<string, Pass> {
  return JSON.parse(readFileSync(RECORD, 'utf8'))
}

/** Parts without a pass are left out. */
export function writeRecord(parts: readonly Part[], passes: Readonly<Record<string, Pass | undefined>>): void {
  const names = parts.map(({ name }) => name).sort()
  writeFileSync(RECORD, `${JSON.stringify(Object.fromEntries(names.map(name => [name, passes[name]])), null, 2)}\n`)
}

export function lastCommit(): string {
  return git('rev-parse', '--short=12', 'HEAD')
}

/** True if the checkout has the files of this commit and no others, whatever the record says. */
export function hasCodeOf(commit: string): boolean {
  const untracked = git('ls-files', '--others', '--exclude-standard')
  return untracked === '' && gitSucceeds('diff', '--quiet', commit, '--', CODE)
}

/** Undefined if the pass counts for a release of this checkout. */
export function whyMissing(part: Part, pass: Pass | undefined): string | undefined {
  if (pass === undefined) return 'no pass'
  if (part.needsOwnCode) return hasCodeOf(pass.commit) ? undefined : 'passed on other code'
  if (!gitSucceeds('merge-base', '--is-ancestor', pass.commit, 'HEAD')) return 'passed outside this history'
  const versionAt = (commit: string) => JSON.parse(git('show', `${commit}:package.json`)).version
  return versionAt(pass.commit) === versionAt('HEAD') ? undefined : 'passed for another version'
}
