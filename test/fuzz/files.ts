// Fuzz test: arbitrary text, and YAML with arbitrary parts, for `parseObjects` and `metallbctl validate`.

import assert from 'node:assert/strict'
import { stripVTControlCharacters } from 'node:util'
import * as fc from 'fast-check'
import { verdictJson, verdictText } from '../../src/apps/cli/validate/print.ts'
import { parseObjects } from '../../src/inspect/files/index.ts'
import { check } from '../../src/inspect/validate/index.ts'
import { UnreadableFile } from '../../src/ports/index.ts'

const token = fc.constantFrom(
  ...[
    'kind: IPAddressPool\n',
    'apiVersion: metallb.io/v1beta1\n',
    'metadata: {name: a}\n',
    'spec:\n',
    '  addresses:\n',
  ],
  ...[
    '  - 10.0.0.1\n',
    '---\n',
    '&a ',
    '*a',
    '<<: ',
    '!!binary ',
    '!!set ',
    '[',
    ']',
    '{',
    '}',
    ': ',
    '- ',
    '\n',
    '  ',
    '? ',
  ],
  ...[
    '"',
    "'",
    '|\n',
    '%YAML 1.2\n',
    '64512:10',
    '2026-01-02',
    '\u0000',
    '\ud800',
    '\t',
    '#',
    'items: [null]\n',
    '__proto__: ',
  ],
)
const fragments = fc.array(token, { maxLength: 20 }).map(tokens => tokens.join(''))

/** Fragments alone hardly ever form an object, and so would not reach the check. */
const POOL = 'apiVersion: metallb.io/v1beta1\nkind: IPAddressPool\nmetadata: {name: a}\nspec:\n  addresses:\n  - '
const pool = fc.tuple(fc.constantFrom('', '10.0.0.0/24\n'), fragments).map(parts => POOL + parts.join(''))

const text = fc.oneof(fc.string(), fragments, pool)

/** Fails if parsing throws another error than UnreadableFile, if the check throws, or if its text and JSON disagree. */
export const property = fc.property(text, given => {
  let written: ReturnType<typeof parseObjects>
  try {
    written = parseObjects(given, 'x.yaml')
  } catch (error) {
    assert.ok(error instanceof UnreadableFile, String((error as Error).stack))
    return
  }
  const verdict = check(written, { namespace: 'metallb-system', mode: 'native' })
  const { valid, problems } = verdictJson(verdict)
  const errors = problems.filter(({ severity }) => severity === 'error').length
  const summary = stripVTControlCharacters(verdictText(verdict)).trimEnd().split('\n').at(-1)!
  assert.equal(valid, errors === 0)
  assert.match(summary, valid ? /^valid: .* 0 errors,/ : new RegExp(`^invalid: ${errors} errors?,`))
  for (const { place } of verdict.problems)
    if (place) assert.ok(place.line >= 1 && place.column >= 1 && place.column <= place.text.length + 1)
})

if (import.meta.main) {
  const seconds = Number(process.argv[2] ?? 60)
  await fc.assert(property, {
    numRuns: Number.MAX_SAFE_INTEGER,
    plugins: [fc.interruptAfterTimeLimit(seconds * 1000)],
    verbose: true,
  })
  console.log(`files: no failure in ${seconds} seconds`)
}
