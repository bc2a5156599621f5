/** A cluster and a change from testdata, and the files with what is to come of them. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { stringify } from 'yaml'
import { pool } from '../../testing/kubernetes/cluster-objects.ts'
import { assertMatchesFile } from '../../testing/system/expected-file.ts'
import { parseObjects } from '../files/index.ts'
import { type CheckOptions, checkCluster, configJson, difference } from './index.ts'

const OPTIONS: CheckOptions = { namespace: 'lb', mode: 'native' }

const file = (name: string) => new URL(`testdata/${name}`, import.meta.url)
const read = (name: string) => parseObjects(readFileSync(file(name), 'utf8'), name)
const LIVE = { objects: read('cluster.yaml').map(({ object }) => object), unread: [] }
const CHANGE = read('change.yaml')

test('the resolved configuration is JSON, without passwords and keys', () => {
  const json = JSON.stringify(configJson(checkCluster(LIVE, OPTIONS).config!))
  assertMatchesFile(stringify(JSON.parse(json)), file('cluster.expected.yaml'))
})

test('only what differs is a change, and secrets only show that they differ', () => {
  const { changes, config } = difference(LIVE, CHANGE, OPTIONS)
  const objects = changes.flatMap(({ action, kind, namespace, name, diff }) => [
    `# ${action} ${kind} ${namespace}/${name}`,
    ...diff,
  ])
  assertMatchesFile([...objects, '# the configuration', ...config, ''].join('\n'), file('change.expected.diff'))
})

test('a change that conflicts with the cluster has no configuration to compare', () => {
  const overlapping = parseObjects(JSON.stringify(pool('red', ['192.0.2.0/25'])), 'red.json')
  const { before, after, changes, config } = difference(LIVE, overlapping, OPTIONS)
  assert.deepEqual([before.valid, after.valid, changes.length, config], [true, false, 1, []])
})

test('what could not be read is not checked after the change either', () => {
  assert.match(
    difference({ ...LIVE, unread: ['Community'] }, [], OPTIONS).after.notes.join(),
    /^Community objects could not/,
  )
})
