/** Asks git about the checkout. A folder that is no clone, or a machine without git, gives empty or false answers. */
import { spawnSync } from 'node:child_process'

/** The record of the tests' passes. It describes the code, and is no part of it. */
export const RECORD = 'test/passes.json'
/** Git's name for all files but the record. */
export const CODE = `:!${RECORD}`

export function git(...args: string[]): string {
  return spawnSync('git', args, { encoding: 'utf8' }).stdout?.trim() ?? ''
}

export function gitSucceeds(...args: string[]): boolean {
  return spawnSync('git', args).status === 0
}
