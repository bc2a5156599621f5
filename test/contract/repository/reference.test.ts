/** Compares docs/reference, and the tables that it is generated from, with the code. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { globSync, readFileSync } from 'node:fs'
import { test } from 'node:test'
import { groupObjects, parseConfig, USER_ANNOTATIONS, WRITTEN_ANNOTATIONS } from '../../../src/api/index.ts'
import { addressesPerFamily } from '../../../src/core/allocator/request.ts'
import type { Service } from '../../../src/core/kubernetes/service.ts'
import * as metricTables from '../../../src/ports/metric-table.ts'
import { UPSTREAM } from '../../../tools/reference/upstream.ts'

const TABLES = ['src/api/annotations.ts', 'src/ports/metric-table.ts']
const sources = globSync('src/**/*.ts', { exclude: ['**/*.test.ts', 'src/testing/**', 'src/lab/**', ...TABLES] })
  .map(path => readFileSync(path, 'utf8'))
  .join('\n')

test('docs/reference is up to date', () => {
  const { status, stderr } = spawnSync(process.execPath, ['tools/generate/reference.ts', '--check'])
  assert.deepEqual([String(stderr), status], ['', 0])
})

test("upstream's flags, annotations and metrics all exist", () => {
  for (const [page, names] of Object.entries(UPSTREAM)) {
    const text = readFileSync(`docs/reference/${page}.md`, 'utf8')
    for (const name of names) assert.ok(text.includes(`\n| \`${name}\` |`), name)
  }
})

test('the table of annotations has exactly the keys of the sources', () => {
  const keys = /(?<=['`[](?:controller\.)?metallb\.io\/|annotationOf\(service, ')[A-Za-z][A-Za-z0-9-]*(?=['`\]])/g
  // The others are versions of the API, and the type of a Secret.
  const used = new Set(sources.match(keys)!.filter(name => !/^v1beta\d$|^tcp-ao$/.test(name)))
  const listed = [...USER_ANNOTATIONS, ...WRITTEN_ANNOTATIONS].map(({ name }) => name)
  assert.deepEqual(listed.sort(), [...used].sort())
})

for (const { name, on, value } of USER_ANNOTATIONS) {
  if (typeof value === 'string') continue
  const [least, most] = value
  test(`metallb.io/${name} takes ${least} to ${most}`, () => {
    const taken = [least - 1, least, most, most + 1].filter(number => takes(on, `metallb.io/${name}`, number))
    assert.deepEqual(taken, [least, most])
  })
}

test('every metric of the table is used, and the sources describe no other', () => {
  for (const [table, metrics] of Object.entries(metricTables)) {
    const isIndexed = sources.includes(`${table}[`)
    for (const key of Object.keys(metrics))
      assert.ok(isIndexed || new RegExp(`\\b${table}\\.${key}\\b`).test(sources), `${table}.${key}`)
  }
  assert.deepEqual(sources.match(/\.(gauge|counter|histogram)\(\s*\{.*/g), null)
})

function takes(kind: string, key: string, number: number): boolean {
  const annotations = { [key]: String(number) }
  if (kind === 'Service') return addressesPerFamily({ annotations, loadBalancerIP: '' } as Service) === number
  const peer = { myASN: 64512, peerASN: 64513, peerAddress: '192.0.2.1', enableGracefulRestart: true }
  const object = {
    apiVersion: kind === 'BGPPeer' ? 'metallb.io/v1beta2' : 'metallb.io/v1beta1',
    kind,
    metadata: { name: 'one', namespace: 'metallb-system', annotations },
    spec: kind === 'BGPPeer' ? peer : {},
  }
  return 'config' in parseConfig(groupObjects([object]))
}
