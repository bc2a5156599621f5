import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sectionsOf } from './sections.ts'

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
