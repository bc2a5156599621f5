import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { PodResource } from '../../api/index.ts'
import { pod } from '../../testing/kubernetes/cluster-objects.ts'
import { lbClassOf, metricsPortOf, speakerOptions } from './pods.ts'

/** With another container in front, whose flags do not count. */
function speaker(container: object): PodResource {
  const sidecar = { name: 'frr-metrics', args: ['--port=9121', '--lb-class=other'] }
  return pod('speaker', 'speaker-1', undefined, { containers: [sidecar, { name: 'speaker', ...container }] })
}

const OFF = { lbClass: '', ignoreExcludeLb: false, balanced: false, drainCordoned: false }
const DRAINS = { name: 'METALLB_DRAIN_CORDONED', value: 'true' }

const CASES: [name: string, container: object, options: object][] = [
  ['no flags', {}, {}],
  ['a value after =', { args: ['--lb-class=edge'] }, { lbClass: 'edge' }],
  ['one dash, and the value as the next argument', { args: ['-lb-class', 'edge'] }, { lbClass: 'edge' }],
  ['flags in the command', { command: ['/speaker', '--balanced-placement'] }, { balanced: true }],
  ['a switch takes no argument', { args: ['--ignore-exclude-lb', '--port=1'] }, { ignoreExcludeLb: true }],
  ['the last one counts', { args: ['--ignore-exclude-lb', '--ignore-exclude-lb=false'] }, {}],
  ['a longer name is another flag', { args: ['--lb-classes=edge'] }, {}],
  ['a variable', { env: [DRAINS] }, { drainCordoned: true }],
  ['a flag overrides its variable', { args: ['--drain-cordoned=0'], env: [DRAINS] }, {}],
  [
    'a variable in a flag',
    { args: ['--lb-class=$(CLASS)'], env: [{ name: 'CLASS', value: 'edge' }] },
    { lbClass: 'edge' },
  ],
]
for (const [name, container, options] of CASES)
  test(`the options of speakers: ${name}`, () => {
    assert.deepEqual(speakerOptions([speaker(container)]), { ...OFF, ...options })
  })

test('a flag that is given wins, even an empty class', () => {
  const pods = [speaker({ args: ['--lb-class=edge', '--balanced-placement'] })]
  assert.deepEqual(speakerOptions(pods, { lbClass: '', drainCordoned: true }), {
    ...OFF,
    balanced: true,
    drainCordoned: true,
  })
})

test('without Pods the class is not known, and the flags are off', () => {
  assert.deepEqual([lbClassOf('controller', [speaker({})]), speakerOptions(undefined)], [undefined, OFF])
})

test('the metrics port', () => {
  assert.deepEqual([metricsPortOf(speaker({ args: ['--port=7472'] })), metricsPortOf(speaker({}))], [7472, 9120])
})
