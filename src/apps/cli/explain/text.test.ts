import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sha256 } from '../../../adapters/system/hash.ts'
import { explainService } from '../../../inspect/explain/index.ts'
import type { ServiceView } from '../../../speaker-api/index.ts'
import { aCluster } from '../../../testing/inspect/diagnosis.ts'
import { explanationText } from './text.ts'

const REASON = { code: 'owner' as const, message: 'first of 2' }

function view(node: string, configuration: ServiceView['configuration'], announces = true): ServiceView {
  const row = { node, announces, reasons: [REASON] }
  return {
    node,
    configuration,
    speaker: { options: { ignoreExcludeLb: false, lbClass: '' }, held: [], interfaces: {} },
    verdict: {
      layer2: { ...row, interfaces: 'all', score: 0 },
      bgp: { ...row, warnings: [], prefixes: ['192.0.2.10/32'], peers: ['tor-a', 'tor-b', 'tor-c'] },
      announced: { bgp: [], layer2: [] },
    },
    sessions: [
      { peer: 'tor-a', state: 'established', notSent: [] },
      { peer: 'tor-b', state: 'active', why: 'connection refused', notSent: [] },
      { peer: 'tor-c', state: 'established', notSent: ['192.0.2.10/32: no IPv4 next hop'] },
    ],
  }
}

const problem = {
  kind: 'IPAddressPool',
  name: 'green',
  path: 'spec.addresses[0]',
  message: 'no range',
  severity: 'error',
} as const
const former = {
  since: '2026-07-01T08:00:00Z',
  refused: 'IPAddressPool green: no range',
  differs: ['IPAddressPool green added'],
}

test('with an invalid configuration the speakers report which one they use, and what they announce', () => {
  const views = [
    view('n1', { ...former, since: '2026-07-01T08:00:01Z' }), // each speaker has loaded it at its own time
    view('n2', former, false),
    view('n3', { differs: [], refused: 'node "n3" not found' }),
  ]
  const refused = 'configuration error: a\nb'
  const stale = [
    { process: 'controller', since: '2026-07-02T00:00:00Z', refused },
    { process: 'speaker-n4', since: '2026-07-02T00:00:01Z', refused },
  ]
  const text = explanationText({ kind: 'invalid configuration', problems: [problem], views, stale }, 'default/web')
  const bgp =
    'owner: first of 2; to tor-a, tor-b (session is active: ' +
    'connection refused), tor-c (192.0.2.10/32: no IPv4 next hop)'
  assert.deepEqual(text.trimEnd().split('\n'), [
    'Service default/web: the configuration is not valid, so the last valid one stays in force:',
    '  IPAddressPool green spec.addresses[0]: no range',
    '',
    'Configuration of speaker-n1, speaker-n2: the last valid one is of 2026-07-01T08:00:00Z',
    '  changed since: IPAddressPool green added',
    '  refused: IPAddressPool green: no range',
    '',
    'Configuration of speaker-n3: none is valid yet',
    '  refused: node "n3" not found',
    '',
    'Configuration of controller, speaker-n4: not the newest one, since 2026-07-02T00:00:00Z',
    '  refused: configuration error: a',
    '  refused: b',
    '',
    'Layer 2: announced from node n1, n3',
    '  n1  announces  owner: first of 2',
    '  n2  does not   owner: first of 2',
    '  n3  announces  owner: first of 2',
    '',
    'BGP: announced from node n1, n3',
    `  n1  announces  ${bgp}`,
    '  n2  does not   owner: first of 2',
    `  n3  announces  ${bgp}`,
  ])
})

test('without an answer of a speaker the announcements are not known', () => {
  const text = explanationText(
    { kind: 'invalid configuration', problems: [problem], views: [], stale: [] },
    'default/web',
  )
  assert.match(text, /\n\nNot known: what the speakers announce, because none answered\n$/)
})

test('without an established session the headline does not say that the Service is announced', () => {
  const down = view('n1', { differs: [] })
  const sessions = [{ peer: 'tor-a', state: 'active', notSent: [] }]
  const text = explanationText(
    { kind: 'invalid configuration', problems: [problem], views: [{ ...down, sessions }], stale: [] },
    'default/web',
  )
  assert.match(text, /\nBGP: not advertised to any BGP peer\n/)
})

test('a ServiceL2Status that the user may not list is not known, and not missing', () => {
  const textWithout = (...unread: string[]) =>
    explanationText(explainService(aCluster({ cluster: { unread } }), 'default/web', { hash: sha256 }), 'default/web')
  assert.match(textWithout('servicel2statuses'), /\n {2}ServiceL2Status: not known\n/)
  assert.match(textWithout(), /\n {2}ServiceL2Status: no node reports it\n/)
})

test('speakers with the same state and role are named together, and older ones not at all', () => {
  const explained = explainService(aCluster({}), 'default/web', { hash: sha256 })
  assert.ok(explained.kind === 'explained')
  const older = view('n4', { differs: [] })
  const views = (['Owner', 'Standby', 'Standby'] as const).map(
    (role, i): ServiceView => ({
      ...older,
      node: `n${i + 1}`,
      speaker: { ...older.speaker, state: 'Active' },
      verdict: { ...older.verdict!, role },
    }),
  )
  const text = explanationText({ ...explained, views: [...views, older] }, 'default/web')
  assert.match(text, /\n {2}Speakers: n1: Active, Owner; n2, n3: Active, Standby\n/)
})
