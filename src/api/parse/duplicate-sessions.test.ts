import assert from 'node:assert/strict'
import { test } from 'node:test'
import { snapshotOfYaml } from '../../testing/controller/acceptance.ts'
import { BGP_MODES, parseConfig } from './index.ts'

const NODES = `{kind: Node, metadata: {name: n1, labels: {rack: a}}}
---
{kind: Node, metadata: {name: n2, labels: {rack: b}}}
---
`
const peer = (name: string, more = '', annotations = '') =>
  `{kind: BGPPeer, metadata: {name: ${name}, annotations: {${annotations}}}, ` +
  `spec: {myASN: 1, peerASN: 2, peerAddress: 192.0.2.1${more}}}\n---\n`
const rack = (name: string) => `, nodeSelectors: [{matchLabels: {rack: ${name}}}]`

function warnings(yaml: string, node?: string): string[] {
  const parsed = parseConfig(snapshotOfYaml(NODES + yaml), { mode: 'native', ...(node && { node }) })
  assert.ok('config' in parsed)
  return parsed.warnings.map(({ name, message }) => `${name}: ${message.split(': ')[0]}`)
}

const twin = (node: string) => [`b: BGPPeer a has the same address, port, VRF and source on node ${node}`]

test('two peers with the same session on a node cause a warning, also in its speaker', () => {
  assert.deepEqual(warnings(peer('a') + peer('b')), twin('n1'))
  assert.deepEqual(warnings(peer('a', rack('b')) + peer('b')), twin('n2'))
  assert.deepEqual(warnings(peer('a', rack('b')) + peer('b'), 'n2'), twin('n2'))
  assert.deepEqual(warnings(peer('a', rack('b')) + peer('b'), 'n1'), [])
})

test('the same address on other nodes, or with another port, VRF or source, is not a duplicate', () => {
  assert.deepEqual(warnings(peer('a', rack('a')) + peer('b', rack('b'))), [])
  for (const more of [', peerPort: 1179', ', vrf: red', ', sourceAddress: 192.0.2.9'])
    assert.deepEqual(warnings(peer('a') + peer('b', more)), [], more)
})

test('peers with node overrides are checked by the speaker only', () => {
  const overrides = `metallb.io/node-overrides: '[{"nodeSelectors": [{}], "sourceAddress": "192.0.2.9"}]'`
  assert.deepEqual(warnings(peer('a') + peer('b', '', overrides)), [])
})

const createdIn = (year: number, yaml: string) =>
  yaml.replace('annotations', `creationTimestamp: '${year}-01-01T00:00:00Z', annotations`)

for (const mode of BGP_MODES)
  test(`in ${mode} mode the duplicate is the younger peer, or the one that is not stored yet`, () => {
    for (const copy of [createdIn(2026, peer('a')), peer('a')]) {
      const parsed = parseConfig(snapshotOfYaml(NODES + copy + createdIn(2025, peer('b'))), { mode })
      const problems = 'config' in parsed ? parsed.warnings : parsed.problems
      assert.deepEqual(
        problems.map(({ name, conflictsWith }) => [name, conflictsWith]),
        [['a', 'b']],
      )
    }
  })

test('two spellings of an address are the same router', () => {
  const at = (name: string, address: string) => peer(name).replace('192.0.2.1', `'${address}'`)
  assert.deepEqual(warnings(at('a', '2001:db8::1') + at('b', '2001:DB8:0::1')), twin('n1'))
})
