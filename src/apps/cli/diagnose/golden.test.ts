/** A recorded cluster in, the text of `metallbctl diagnose` out. test/golden/README.md says how to add a case. */
import assert from 'node:assert/strict'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { stripVTControlCharacters } from 'node:util'
import { sha256 } from '../../../adapters/system/hash.ts'
import {
  type Diagnosis,
  diagnoseConfig,
  diagnoseNode,
  diagnosePeer,
  diagnoseService,
} from '../../../inspect/diagnose/index.ts'
import { caseNames, GOLDEN, type Recording, recordingOf } from '../../../testing/recordings.ts'
import { diagnosisText } from './text.ts'

function diagnose(recording: Recording): Diagnosis {
  const { about, cluster, clues, states, probes } = recording
  const [topic, name = ''] = about.split(' ')
  if (topic === 'config')
    return diagnoseConfig({
      cluster,
      speakers: states.map(({ node, configuration }) => ({ node, status: configuration })),
    })
  if (topic === 'peer')
    return diagnosePeer({ name, cluster, nodes: states.map(({ node, bgp }) => ({ node, neighbors: bgp.neighbors })) })
  if (topic === 'node') {
    const isOwn = ({ node }: { node: string }) => node === name
    return diagnoseNode({ name, cluster, clues, state: states.find(isOwn), facts: probes?.answers.find(isOwn) })
  }
  const diagnosis = diagnoseService(recording, name, { hash: sha256 })
  assert.ok('verdict' in diagnosis, `there is no Service ${name}`)
  return diagnosis
}

const CASES = caseNames().map(name => ({ name, recording: recordingOf(name), file: join(GOLDEN, `${name}.txt`) }))

test('there are golden cases', () => assert.ok(CASES.length > 0))

for (const { name, recording, file } of CASES)
  test(`golden case ${name}`, () => {
    const diagnosis = diagnose(recording)
    const { status, problem } = diagnosis.verdict
    const text = stripVTControlCharacters(diagnosisText(diagnosis))
    const printed = `${text}\n(verdict: ${[status, problem ?? []].flat().join(', ')})\n`
    if (process.env.UPDATE_GOLDEN === 'true') writeFileSync(file, printed)
    assert.equal(printed, readFileSync(file, 'utf8'))
    assert.ok(text.indexOf('\n') <= 2 * 120, 'the headline fits into two lines')
  })
