/** Keeps the output that the guides show true. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { VERSION } from '../../../tools/manifests/version.ts'

/** The guides show a home network, and a context with the name `lan`. */
const inGuideNetwork = (text: string) =>
  text.replaceAll('192.168.10.', '192.168.1.').replaceAll('context testbed', 'context lan')
const withoutTimes = (text: string) => text.replace(/\b[\d.]+ s\b/g, 'N s')

/**
 * The page has a block marked `console cluster` that begins with this command. Its lines must stand in the output,
 * with nothing between them but where it has a line `…`.
 */
export function assertPageShows(page: string, command: string, output: string): void {
  const [, rest] = readFileSync(page, 'utf8').split(`\`\`\`console cluster\n$ ${command}\n`)
  assert.ok(rest, `${page} does not show the output of ${command}`)
  const excerpts = withoutTimes(rest.slice(0, rest.indexOf('```'))).split(/^…\n/m)
  let unread = withoutTimes(inGuideNetwork(`\n${output}\n`)).replaceAll(` ${VERSION}:`, ' VERSION:')
  for (const excerpt of excerpts.filter(Boolean)) {
    const start = unread.indexOf(`\n${excerpt}`)
    assert.ok(start >= 0, `${page} shows:\n${excerpt}\nThe command has printed:\n${output}`)
    unread = unread.slice(start + excerpt.length)
  }
}
