/** Project references keep the layers apart. This test does it within `src/core`, which is one project. */
import assert from 'node:assert/strict'
import { globSync, readFileSync } from 'node:fs'
import { test } from 'node:test'

/** "release" and the prefixes of CIDRs and of annotations are other things. */
const FEATURE_WORDS = /dhcp|(?<!re)lease|link.?prefix|prefix.?(change|unknown)|(changing|old|new) prefix|host.?part/i

test('no file of the allocator imports or names DHCP or changing prefixes', () => {
  const files = globSync('src/core/allocator/**/*.*')
  assert.ok(files.includes('src/core/allocator/allocator.ts'))
  const lines = files.flatMap(file =>
    readFileSync(file, 'utf8')
      .split('\n')
      .map(line => `${file}: ${line}`),
  )
  assert.deepEqual(
    lines.filter(line => FEATURE_WORDS.test(line)),
    [],
  )
})
