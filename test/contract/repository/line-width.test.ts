/** The formatter keeps code within its width, but cannot break comments, texts or the titles of tests. */
import assert from 'node:assert/strict'
import { globSync, readFileSync } from 'node:fs'
import { test } from 'node:test'

const { lineWidth } = JSON.parse(readFileSync('biome.json', 'utf8')).formatter

test(`no line of code is longer than ${lineWidth} columns`, () => {
  const files = globSync('{bench,bin,src,test,tools}/**/*.{js,ts,tsx}', { exclude: ['**/node_modules'] })
  assert.ok(files.length > 1000, `only ${files.length} files were found`)
  const tooLong = files.flatMap(file =>
    readFileSync(file, 'utf8')
      .split('\n')
      .flatMap((line, index) => (line.length > lineWidth ? `${file}:${index + 1}` : [])),
  )
  assert.deepEqual(tooLong, [])
})
