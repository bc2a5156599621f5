import assert from 'node:assert/strict'
import { test } from 'node:test'
import { manualCommand, sectionsOf } from './manual.ts'

test('a link becomes a command, in which a guide needs no folder', () => {
  assert.equal(
    manualCommand('docs/guide/bgp.md#one-bgppeer-for-all-racks'),
    'metallbctl docs bgp one-bgppeer-for-all-racks',
  )
  assert.equal(manualCommand('docs/reference/bgp.md'), 'metallbctl docs reference/bgp')
})

test('a section has its subsections and its code, and ends before the next one of its level', () => {
  const first = "## 1. A node's `--flag`\n```sh\n# a comment\n```\n### Details\ntext"
  const sections = sectionsOf(`# Title\n\n${first}\n\n## Second\nend\n`)
  assert.deepEqual(
    sections.map(({ anchor }) => anchor),
    ['title', '1-a-nodes---flag', 'details', 'second'],
  )
  assert.equal(sections[1]!.text, first)
  assert.equal(sections[3]!.text, '## Second\nend')
})
