/** A recorded cluster in, the text of `metallbctl diagnose` out. test/golden/README.md says how to add a case. */
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { test } from 'node:test'
import { stripVTControlCharacters } from 'node:util'
import { sha256 } from '../../adapters/system/hash.ts'
import { diagnosisText } from '../../apps/cli/diagnose/text.ts'
import { assertMatchesFile } from '../../testing/expected-file.ts'
import { caseNames, GOLDEN, type Recording, recordingOf } from '../../testing/recordings.ts'
import { type Check, type Diagnosis, diagnoseConfig, diagnoseNode, diagnosePeer, diagnoseService } from './index.ts'

function diagnose(recording: Recording): Diagnosis {
  const { about, cluster, clues, states, probes } = recording
  const [topic, name = ''] = about.split(' ')
  if (topic === 'config')
    return diagnoseConfig({
      cluster,
      speakers: states.map(({ node, configuration }) => ({ node, status: configuration })),
    })
  if (topic === 'peer')
    return diagnosePeer({
      name,
      cluster,
      clues,
      nodes: states.map(({ node, bgp }) => ({ node, neighbors: bgp.neighbors })),
    })
  if (topic === 'node') {
    const isOwn = ({ node }: { node: string }) => node === name
    return diagnoseNode({ name, cluster, clues, state: states.find(isOwn), facts: probes?.answers.find(isOwn) })
  }
  const diagnosis = diagnoseService(recording, name, { hash: sha256 })
  assert.ok('verdict' in diagnosis, `there is no Service ${name}`)
  return diagnosis
}

/** What `-o json` has besides the sentences. Checks that pass have only their names. */
function codesOf({ verdict: { status, problem }, checks }: Diagnosis): string {
  const isQuiet = (check: Check) => check.status === 'pass' || check.status === 'skipped'
  const found = checks
    .filter(check => !isQuiet(check))
    .map(({ status, check, problem, node, reason }) => [status, check, problem, node, reason].filter(Boolean).join(' '))
  const quiet = new Set(checks.filter(isQuiet).map(({ check }) => check))
  return [`verdict: ${status} ${problem ?? '-'}`, ...found, `others: ${[...quiet].join(' ')}`].join('\n')
}

const NAMES = caseNames()

test('there are golden cases', () => assert.ok(NAMES.length > 0))

for (const name of NAMES)
  test(`golden case ${name}`, () => {
    const diagnosis = diagnose(recordingOf(name))
    const text = stripVTControlCharacters(diagnosisText(diagnosis))
    assertMatchesFile(`${text}\n--- codes\n${codesOf(diagnosis)}\n`, join(GOLDEN, `${name}.txt`))
    assert.doesNotMatch(text, /metallbctl failed|undefined/)
    const { summary } = diagnosis.verdict
    assert.doesNotMatch(summary, /…/)
    assert.ok(summary.split(/: |\bbecause /).length <= 2, `the headline has at most one reason: ${summary}`)
  })

/** The recordings have shorter names than most clusters. */
function withLongNames(recording: Recording): Recording {
  const text = JSON.stringify(recording)
    .replace(/\bnode(\d)\b/g, 'prod-worker-rack-a$1')
    .replace(/\bdefault\b(?!-)/g, 'ingress-nginx')
    .replace(/\bweb\b/g, 'ingress-nginx-controller')
  return JSON.parse(text)
}

test('no headline is cut if nodes, Pods and Services have long names', () => {
  const texts = NAMES.map(name => stripVTControlCharacters(diagnosisText(diagnose(withLongNames(recordingOf(name))))))
  const headlines = texts.map(text => /^.*?[^:]$/ms.exec(text)![0])
  const isTooLong = (headline: string) => headline.split('\n').some(line => line.length > 240 || line.includes('…'))
  assert.deepEqual(headlines.filter(isTooLong), [])
})
