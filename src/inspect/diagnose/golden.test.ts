/** A recorded cluster in, the text of `metallbctl diagnose` out. test/golden/README.md says how to add a case. */
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { test } from 'node:test'
import { stripVTControlCharacters } from 'node:util'
import { sha256 } from '../../adapters/system/hash.ts'
import { diagnosisText, type Layout } from '../../apps/cli/diagnose/text.ts'
import { caseNames, GOLDEN, type Recording, recordingOf } from '../../testing/inspect/recordings.ts'
import { assertMatchesFile } from '../../testing/system/expected-file.ts'
import {
  type Check,
  type Diagnosis,
  diagnoseConfig,
  diagnoseNode,
  diagnosePeer,
  diagnoseService,
  PROBLEMS,
} from './index.ts'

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

function linesOf(diagnosis: Diagnosis, layout: Layout): string[] {
  return stripVTControlCharacters(diagnosisText(diagnosis, layout)).trimEnd().split('\n')
}

const NAMES = caseNames()

const diagnoses = new Map<string, Diagnosis>()

function diagnosisOf(name: string): Diagnosis {
  if (!diagnoses.has(name)) diagnoses.set(name, diagnose(recordingOf(name)))
  return diagnoses.get(name)!
}

test('there are golden cases', () => assert.ok(NAMES.length > 0))

for (const name of NAMES)
  test(`golden case ${name}`, () => {
    const diagnosis = diagnosisOf(name)
    const [short, verbose] = [linesOf(diagnosis, {}), linesOf(diagnosis, { isVerbose: true })]
    const more = verbose.filter(line => !short.some(shown => shown.endsWith(line.trim())) && !line.startsWith('✓'))
    const text = [...short, '', '--- more with --verbose', ...more, '', '--- codes', codesOf(diagnosis), ''].join('\n')
    assertMatchesFile(text, join(GOLDEN, `${name}.txt`))
    assert.doesNotMatch(text, /metallbctl failed|undefined|\d\.\d{4,} ms/)
  })

test('every problem has a golden case', () => {
  const found = new Set<unknown>(NAMES.flatMap(name => diagnosisOf(name).checks.map(({ problem }) => problem)))
  const missing = [...PROBLEMS.values()].filter(({ code, check }) => check !== 'overview' && !found.has(code))
  assert.deepEqual(
    missing.map(({ code }) => code),
    [],
  )
})

test('no advice names a flag that the user has given', () => {
  const adviceOf = ({ verdict, checks }: Diagnosis) => [verdict, ...checks].map(({ fix }) => fix).join('\n')
  const captured = { answers: [], silent: [], seconds: 60 }
  const advising = NAMES.filter(name => /--(wait-for-)?client/.test(adviceOf(diagnosisOf(name))))
  assert.ok(advising.length > 0)
  for (const name of advising) {
    const recording = recordingOf(name)
    assert.doesNotMatch(adviceOf(diagnose({ captured, ...recording })), /--wait-for-client/, name)
    if (recording.client) assert.doesNotMatch(linesOf(diagnosisOf(name), {}).join(), /(with|try) --client/, name)
  }
})

test('no advice changes the labels of a node to fit a selector', () => {
  const advice = NAMES.flatMap(name => diagnosisOf(name).checks.map(({ fix = '' }) => fix))
  assert.deepEqual(
    advice.filter(fix => /kubectl label node|label the nodes|(or the|its) labels( of node|:| or)/.test(fix)),
    [],
  )
})

/** The recordings have shorter names than most clusters. */
function withLongNames(recording: Recording): Recording {
  const text = JSON.stringify(recording)
    .replace(/\bnode(\d)\b/g, 'prod-worker-rack-a$1')
    .replace(/\bdefault\b(?!-)/g, 'ingress-nginx')
    .replace(/\bweb\b/g, 'ingress-nginx-controller')
  return JSON.parse(text)
}

test('with long names a problem fits a screen, and a healthy answer has 12 lines and what was not tested', () => {
  const width = 100
  const tooLarge = NAMES.filter(name => {
    const diagnosis = diagnose(withLongNames(recordingOf(name)))
    const lines = linesOf(diagnosis, { width })
    const phasesEnd = diagnosis.verdict.outside ? lines.lastIndexOf('') : lines.length
    const isLong = phasesEnd > (diagnosis.verdict.status === 'pass' ? 12 : 24) || lines.length - phasesEnd > 16
    return isLong || lines.some(line => line.length > width)
  })
  assert.deepEqual(tooLarge, [])
})
