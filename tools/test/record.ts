/** The record of each part's last pass. It is committed, so that another machine can go on with it. */
import { spawnSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import type { Part } from './parts.ts'

export const RECORD = 'test/passes.json'
/** Git's name for all files but the record. */
export const CODE = `:!${RECORD}`

export interface Pass {
  readonly commit: string
  readonly minutes: number
}

const git = (...args: string[]) => spawnSync('git', args, { encoding: 'utf8' })

export function readRecord(): Record<string, Pass> {
  return JSON.parse(readFileSync(RECORD, 'utf8'))
}

/** Parts without a pass are left out. */
export function writeRecord(parts: readonly Part[], passes: Readonly<Record<string, Pass | undefined>>): void {
  const names = parts.map(({ name }) => name).sort()
  writeFileSync(RECORD, `${JSON.stringify(Object.fromEntries(names.map(name => [name, passes[name]])), null, 2)}\n`)
}

export function lastCommit(): string {
  return git('rev-parse', '--short=12', 'HEAD').stdout.trim()
}

/** True if the checkout has the files of this commit and no others, whatever the record says. */
export function hasCodeOf(commit: string): boolean {
  const untracked = git('ls-files', '--others', '--exclude-standard').stdout
  return untracked === '' && git('diff', '--quiet', commit, '--', CODE).status === 0
}

/** Undefined if the pass counts for a release of this checkout. */
export function whyMissing(part: Part, pass: Pass | undefined): string | undefined {
  if (pass === undefined) return 'no pass'
  if (part.needsOwnCode) return hasCodeOf(pass.commit) ? undefined : 'passed on other code'
  if (git('merge-base', '--is-ancestor', pass.commit, 'HEAD').status !== 0) return 'passed outside this history'
  const versionAt = (commit: string) => JSON.parse(git('show', `${commit}:package.json`).stdout).version
  return versionAt(pass.commit) === versionAt('HEAD') ? undefined : 'passed for another version'
}
