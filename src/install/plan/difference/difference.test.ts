import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { KubeObject } from '../../../core/kubernetes/object.ts'
import type { Running } from '../../running.ts'
import { unmetFields } from './fields.ts'
import { objectChanges } from './objects.ts'
import { valueChanges } from './values.ts'
import { checkDowngrade, checkSkippedRelease, noteUpgradeSteps, PREVIOUS_RELEASE, runningImages } from './version.ts'

const withSpec = (spec: object, more = {}) =>
  ({ kind: 'Service', metadata: { name: 'web' }, spec, ...more }) as KubeObject
const mounts = (...paths: string[]) => ({ mounts: paths.map(mountPath => ({ name: 'frr', mountPath })) })

const FIELDS: Record<string, [wanted: object, actual: object, unmet: string[]]> = {
  'a default of the server': [{ a: 1 }, { a: 1, b: 2 }, []],
  'values that the server drops': [{ a: false, b: '', c: [], d: { e: {} }, f: null }, { f: 1 }, []],
  'a missing and a different field': [{ a: { b: 1 }, c: 1 }, { c: '1' }, ['spec.a', 'spec.c']],
  'a rewritten quantity': [{ limits: { cpu: 0.1, memory: '1024Mi' } }, { limits: { cpu: '100m', memory: '1Gi' } }, []],
  'another quantity': [{ requests: { cpu: '25m' } }, { requests: { cpu: '100m' } }, ['spec.requests.cpu']],
  'a further flag': [{ args: ['-a'] }, { args: ['-a', '-b'] }, ['spec.args']],
  'another flag': [{ args: ['-a', '-b'] }, { args: ['-a', '-c'] }, ['spec.args']],
  'an injected container': [{ pods: [{ name: 'a' }] }, { pods: [{ name: 'proxy' }, { name: 'a' }] }, []],
  'a missing container': [{ pods: [{ name: 'a' }] }, { pods: [{ name: 'b' }] }, ['spec.pods[a]']],
  'one volume in two places': [mounts('/a', '/b'), mounts('/a', '/b'), []],
  'a moved volume': [mounts('/a'), mounts('/b'), ['spec.mounts[frr].mountPath']],
}
for (const [what, [wanted, actual, expected]] of Object.entries(FIELDS))
  test(`the comparison of fields: ${what}`, () => {
    const paths = unmetFields(withSpec(wanted), withSpec(actual)).map(({ path }) => path)
    assert.deepEqual(paths, expected)
  })

test('a field is blamed on the programs that have written it, and not on those of other fields', () => {
  const spec = (image: string) => ({
    pods: [
      { name: 'a', image },
      { name: 'b', image },
    ],
    selector: { app: image },
  })
  const writer = (manager: string, fields: object) => ({ manager, fieldsV1: { 'f:spec': fields } })
  const managedFields = [
    writer('set', { 'f:pods': { 'k:{"name":"b"}': { 'f:image': {} } } }),
    writer('edit', { 'f:selector': {} }),
    writer('scale', { 'f:replicas': {} }),
  ]
  const fields = unmetFields(withSpec(spec('new')), withSpec(spec('old'), { metadata: { name: 'web', managedFields } }))
  assert.deepEqual(
    fields.map(({ path, writers }) => `${path}: ${writers}`),
    ['spec.pods[a].image: ', 'spec.pods[b].image: set', 'spec.selector.app: edit'],
  )
})

function changesOf(wanted: KubeObject[], live: KubeObject[], former: KubeObject[]): string[] {
  const changes = objectChanges({ objects: wanted, live, former, ignoredValues: [], pods: [] })
  return Object.entries(changes).flatMap(([name, objects]) => (objects.length > 0 ? name : []))
}

test('a field or an object that only the former manifest has is a change, unless the field is gone already', () => {
  const [without, withField] = [[withSpec({})], [withSpec({ a: 1 })]]
  assert.deepEqual(changesOf(without, withField, withField), ['updated'])
  assert.deepEqual(changesOf(without, without, withField), [])
  assert.deepEqual(changesOf(without, withField, without), [])
  assert.deepEqual(changesOf([], withField, withField), ['deleted'])
})

test('a rollout has ended when all Pods are new and available', () => {
  const changesWith = (status: object, spec = {}) => {
    const wanted = withSpec({ replicas: 2, ...spec }, { kind: 'Deployment', metadata: { name: 'web', generation: 3 } })
    const done = { observedGeneration: 3, replicas: 2, updatedReplicas: 2, availableReplicas: 2 }
    return changesOf([wanted], [{ ...wanted, status: { ...done, ...status } } as KubeObject], [wanted])
  }
  assert.deepEqual(changesWith({}), [])
  for (const status of [{ observedGeneration: 2 }, { replicas: 3 }, { updatedReplicas: 1 }, { availableReplicas: 1 }])
    assert.deepEqual(changesWith(status), ['unfinished'], JSON.stringify(status))
  assert.deepEqual(changesWith({ replicas: 3 }, { updateStrategy: { type: 'OnDelete' } }), [])
})

test('values are shown as text, but not where a password can be', () => {
  const effective = { level: 'info', hosts: ['a'], gone: 1, peer: { password: 'old' }, sidecars: [{ args: ['old'] }] }
  const wanted = {
    level: 'de\u001bbug',
    hosts: ['a', ''],
    gone: null,
    neverSet: null,
    peer: { password: 'new' },
    sidecars: [],
    extraEnv: { KEY: 'new' },
    entry: {},
  }
  const lines = valueChanges({ given: {}, effective, wanted } as never).map(({ path, text }) => `${path}: ${text}`)
  assert.match(lines.shift()!, /^level: info -> de\\\w+bug$/)
  assert.deepEqual(lines, [
    'hosts: [a] -> [a, ""]',
    'gone: 1 -> not set',
    'peer.password: changes',
    'sidecars: changes',
    'extraEnv.KEY: changes',
    'entry: not set -> {}',
  ])
})

test('a downgrade goes by the order of versions', () => {
  const ordered = ['0.9.0', '0.10.0-rc.2', '0.10.0-rc.10', '0.10.0', '0.10.1', '1.0.0']
  for (const [index, installed] of ordered.entries())
    for (const [ownIndex, own] of ordered.entries())
      assert.equal([...checkDowngrade(installed, own)].length, Number(index > ownIndex), `${installed} to ${own}`)
  assert.deepEqual([...checkDowngrade('latest', '1.0.0'), ...checkDowngrade('1.0.0', 'next')], [])
})

test('only a version from before the previous release counts as a skipped release', () => {
  const isRefused = (installed: string) => [...checkSkippedRelease(installed)].length > 0
  const versions = ['0.0.9', `${PREVIOUS_RELEASE}-rc.1`, PREVIOUS_RELEASE, '10.0.0', 'latest']
  assert.deepEqual(versions.filter(isRefused), versions.slice(0, 2))
})

test('the upgrade steps are named unless the version stays or goes back', () => {
  const areNamed = (installed: string) => [...noteUpgradeSteps(installed, '1.1.0')].length > 0
  assert.deepEqual(['1.0.0', 'latest', '1.1.0', '1.2.0'].filter(areNamed), ['1.0.0', 'latest'])
})

test('the running images are known also behind a port and before a digest', () => {
  const imagesOf = (image: string) =>
    runningImages({ main: withSpec({ template: { spec: { containers: [{ name: 'speaker', image }] } } }) } as Running)
  assert.deepEqual(imagesOf('mirror:5000/lb/speaker:v1.2.3@sha256:ab'), { registry: 'mirror:5000/lb', tag: 'v1.2.3' })
  assert.deepEqual(imagesOf('speaker'), { registry: 'docker.io', tag: 'latest' })
})
