import assert from 'node:assert/strict'
import { globSync, readFileSync } from 'node:fs'
import { test } from 'node:test'

test('every BGPPeer of the examples and guides has BFD, or a short hold time with its reason', () => {
  const peers = globSync(['examples/**/*.yaml', 'docs/guide/*.md', 'README.md']).flatMap(file =>
    readFileSync(file, 'utf8')
      .split(/^(?:---|```)/m)
      .filter(text => /\bmyASN: \d/.test(text))
      .map(text => ({ file, text })),
  )
  assert.ok(peers.length > 0)
  const slow = peers.filter(({ text }) => !/bfdProfile: |holdTime: 9s # /.test(text)).map(({ file }) => file)
  assert.deepEqual(slow, [])
})
