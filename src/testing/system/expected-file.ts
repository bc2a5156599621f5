import assert from 'node:assert/strict'
import { readFileSync, writeFileSync } from 'node:fs'

/** Compares a text with a checked-in file. With UPDATE_EXPECTED=true the file is written first: review its diff. */
export function assertMatchesFile(text: string, file: URL | string): void {
  if (process.env.UPDATE_EXPECTED === 'true') writeFileSync(file, text)
  assert.equal(text, readFileSync(file, 'utf8'))
}
