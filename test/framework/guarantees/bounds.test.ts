/**
 * The operators' guide quotes the checker's times as Markdown reference links, such as `[1 s][served-crash]`, and their
 * sums as in `[4.6 s][served-crash+pause-wait]`.
 */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { slug } from 'github-slugger'
import { boundMs } from './bounds.ts'

const BOUNDS = 'test/framework/guarantees/bounds.md'
const QUOTE = /\[([\d.]+) s\]\[([\w+-]+)\]/g

const guide = readFileSync('docs/reference/guarantees.md', 'utf8')
const quotes = [...guide.matchAll(QUOTE)]

test("the guide's bounds are those of the checker", () => {
  assert.ok(quotes.length > 0)
  const sumMs = (names: string) => names.split('+').reduce((sum, name) => sum + boundMs(name), 0)
  for (const [quote, seconds, names] of quotes) assert.equal(Math.round(1000 * Number(seconds)), sumMs(names!), quote)
})

test('the guide marks every other time as typical', () => {
  const rest = guide.replaceAll(QUOTE, '').replaceAll(/about [\d.]+ s/g, '')
  assert.deepEqual(rest.match(/[\d.]+ m?s\b/g), null)
})

test('each bound in the guide links to the section that defines it', () => {
  const sections = readFileSync(BOUNDS, 'utf8').split(/^## /m)
  const expected = quotes.map(([, , name]) => {
    const [first] = name!.split('+')
    const [heading] = sections.find(section => section.includes(`\n| \`${first}\` |`))!.split('\n')
    return `[${name}]: ../../${BOUNDS}#${slug(heading!)}`
  })
  assert.deepEqual(new Set(guide.match(/^\[[\w+-]+\]: .*/gm)), new Set(expected))
})
