/** How the headline is chosen among the problems of the table. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Status } from '../finding.ts'
import { PROBLEMS, type ProblemCode } from '../problems/table.ts'
import { type Check, verdictOf } from './rank.ts'

/** `fail noAddress`, `warn speakerDown n1`, `fail notAnnounced n1,n2`. The code is also the sentence. */
function checkOf(text: string): Check {
  const [status, problem, on] = text.split(' ') as [Status, ProblemCode, string?]
  const { phase, check } = PROBLEMS.get(problem)!
  const where = on?.includes(',') ? { nodes: on.split(',') } : { node: on }
  return { phase, check, status, problem, statement: problem, summary: problem, ...where }
}

const cases: [name: string, checks: string[], cause: string, effects?: string[], others?: string[]][] = [
  ['a warning explains a failure', ['warn speakerDown n1', 'fail notAnnounced n1'], 'speakerDown', ['notAnnounced']],
  ['but not one on another node', ['warn speakerDown n2', 'fail notAnnounced n1'], 'notAnnounced'],
  ['nor one that more nodes show', ['warn frrDown n1', 'fail sessionDown n1,n2'], 'sessionDown'],
  ['unless each has it', ['warn frrDown n1', 'warn frrDown n2', 'fail sessionDown n1,n2'], 'frrDown', ['sessionDown']],
  [
    'nor one without a node',
    ['fail forwardingOff n1', 'fail endpointUnreachable'],
    'forwardingOff',
    undefined,
    ['endpointUnreachable'],
  ],
  [
    'a cause on another node is no root',
    ['warn speakerDown n2', 'warn speakerMissing n1', 'fail notAnnounced n1'],
    'speakerMissing',
    ['notAnnounced'],
  ],
  [
    'a lost ping follows from an unanswered ARP or NDP request',
    ['fail addressNotReached', 'fail arpRepliesLost n1'],
    'arpRepliesLost',
    ['addressNotReached'],
  ],
  [
    'an aggregate explains where the router sends packets',
    ['fail routerSendsElsewhere', 'fail aggregateWithLocalPolicy'],
    'aggregateWithLocalPolicy',
    ['routerSendsElsewhere'],
  ],
  [
    'causes are followed to the first',
    ['fail twoOwners', 'warn memberlistKeysDiffer', 'fail addressConflict', 'fail firewallOnNode n1'],
    'memberlistKeysDiffer',
    ['twoOwners', 'addressConflict', 'firewallOnNode'],
  ],
  [
    'what explains more comes before what is first on the path',
    ['fail arpRepliesLost n2', 'fail arpRepliesLost n3', 'fail forwardingOff n1', 'fail endpointUnreachable n1'],
    'forwardingOff',
    ['endpointUnreachable'],
    ['arpRepliesLost'],
  ],
  [
    'among equals the first on the path',
    ['fail noAddress', 'fail endpointClosed n1', 'fail endpointClosed n2'],
    'noAddress',
    undefined,
    ['endpointClosed'],
  ],
  [
    'what spares the traffic comes last',
    ['fail webhookUnreachable', 'fail endpointClosed n1'],
    'endpointClosed',
    undefined,
    ['webhookUnreachable'],
  ],
  [
    'unless it explains the rest',
    ['fail controllerDown', 'fail addressNotAssigned'],
    'controllerDown',
    ['addressNotAssigned'],
  ],
  ['among warnings the first', ['warn statusDiffers', 'warn mtusDiffer'], 'statusDiffers'],
  [
    'what passes explains nothing',
    ['pass noSpeaker', 'skipped crdsMissing', 'fail notAnnounced', 'fail endpointClosed'],
    'notAnnounced',
    undefined,
    ['endpointClosed'],
  ],
  ['an earlier phase explains a later symptom', ['fail noAddress', 'fail notAnnounced'], 'noAddress', ['notAnnounced']],
  [
    'but no problem with a cause of its own',
    ['fail noAddress', 'fail podsNotReady'],
    'noAddress',
    undefined,
    ['podsNotReady'],
  ],
  ['layer 2 does not explain BGP', ['fail arpFiltered', 'fail sessionDown'], 'arpFiltered', undefined, ['sessionDown']],
  ['an aggregate ends no session', ['warn aggregateWithLocalPolicy', 'fail sessionDown'], 'sessionDown'],
  [
    'a key stops no speaker',
    ['warn memberlistKeysDiffer', 'warn speakerDown n1', 'fail notAnnounced n1'],
    'speakerDown',
    ['notAnnounced'],
  ],
  [
    'FRR that is down explains any session',
    ['warn frrDown n1', 'fail sessionNotStarted n1'],
    'frrDown',
    ['sessionNotStarted'],
  ],
  [
    'a warning that breaks clients comes before a failure that spares them',
    ['fail webhookUnreachable', 'warn onlyRouted'],
    'onlyRouted',
    undefined,
    ['webhookUnreachable'],
  ],
  ['and before other warnings', ['warn speakerDown n2', 'warn dnsUnanswered n1'], 'dnsUnanswered'],
  ['and before what is not known', ['unknown clientNotSeen', 'warn udpNotExposed'], 'udpNotExposed'],
  ['a slow API server comes after other warnings', ['warn apiServerSlow', 'warn bfdDown n1'], 'bfdDown'],
  ['a test that has timed out is never the headline', ['unknown testUnfinished', 'warn bfdDown n1'], 'bfdDown'],
  ['a warning explains nothing by default', ['warn versionsDiffer', 'fail notAnnounced'], 'notAnnounced'],
]
for (const [name, checks, cause, effects, others] of cases)
  test(`headline: ${name}`, () => {
    const verdict = verdictOf(checks.map(checkOf))
    assert.deepEqual([verdict.problem, verdict.effects, verdict.others], [cause, effects, others])
    assert.equal(verdict.phase, PROBLEMS.get(cause)!.phase)
  })

test('a complaint about a node outranks only guesses, and only those about that node', () => {
  const known = checkOf('warn speakerSilent n1')
  const guess = (text: string) => ({ ...checkOf(text), candidates: [{ cause: 'a filter', test: 'it has a rule' }] })
  const headlineWith = (failure: Check) => verdictOf([known, failure]).problem
  assert.equal(headlineWith(guess('fail silentNodeDrops n1')), 'speakerSilent')
  assert.equal(headlineWith(guess('fail silentNodeDrops n2')), 'silentNodeDrops')
  assert.equal(headlineWith(guess('fail endpointClosed n1')), 'endpointClosed')
  assert.equal(headlineWith(checkOf('fail arpFiltered n1')), 'arpFiltered')
})
