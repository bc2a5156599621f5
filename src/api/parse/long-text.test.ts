/** Every text of every kind is replaced by a long one in turn: no problem may quote all of it. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { formatProblem } from '../../core/config/index.ts'
import { MAX_QUOTED } from '../../core/text/excerpt.ts'
import { type ConfigSnapshot, parseConfig } from './index.ts'

const selectors = [{ matchLabels: { a: 'b' }, matchExpressions: [{ key: 'c', operator: 'In', values: ['d'] }] }]
const named = (name: string, options: Record<string, unknown> = {}) => ({
  name,
  namespace: 'lb',
  annotations: Object.fromEntries(Object.entries(options).map(([key, value]) => [`metallb.io/${key}`, value])),
})

/** Annotations in JSON are written as values here, so that the texts in them are replaced too. */
const VALID = {
  pools: [
    {
      metadata: named('p', {
        quarantine: '1m',
        exclusive: 'true',
        quotas: { a: 1 },
        reservations: [{ addresses: ['10.0.0.1'], owner: 'a/b', note: 'c' }],
      }),
      spec: {
        addresses: ['10.0.0.0/24'],
        serviceAllocation: { namespaces: ['a', 'b'], serviceSelectors: selectors, namespaceSelectors: selectors },
      },
    },
  ],
  communities: [{ metadata: named('c'), spec: { communities: [{ name: 'x', value: '1:2' }] } }],
  l2Advertisements: [
    { metadata: named('l'), spec: { ipAddressPools: ['p'], interfaces: ['e', 'f'], nodeSelectors: selectors } },
  ],
  bgpAdvertisements: [{ metadata: named('b', { med: '1' }), spec: { communities: ['x', '1:3'], peers: ['r'] } }],
  peers: [
    {
      metadata: named('r', {
        'bgp-role': 'customer',
        'node-overrides': [{ nodeSelectors: selectors, routerID: '1.1.1.1' }],
      }),
      spec: { myASN: 1, peerASN: 2, peerAddress: '10.1.0.1', routerID: '2.2.2.2', holdTime: '9s', bfdProfile: '' },
    },
    {
      metadata: named('s', { 'tcp-ao-secret': 'ao' }),
      spec: { myASN: 1, dynamicASN: 'external', interface: 'e', vrf: 'v', passwordSecret: { name: 'n' } },
    },
  ],
}

/** Copies of the value, each with one text or key replaced. The API server limits the names of objects. */
function variants(value: unknown, long: string): unknown[] {
  if (typeof value === 'string') return [long]
  if (Array.isArray(value)) {
    const replaced = value.flatMap((item, index) => variants(item, long).map(one => value.with(index, one)))
    return [...replaced, ...replaced.map(list => [...list, ...list])]
  }
  if (typeof value !== 'object' || value === null) return []
  const fields = Object.entries(value).filter(([key]) => !('annotations' in value) || key === 'annotations')
  const replaced = fields.flatMap(([key, part]) => variants(part, long).map(one => ({ ...value, [key]: one })))
  return [...replaced, { ...value, [long]: 'x' }]
}

function withJsonAnnotations(snapshot: unknown): ConfigSnapshot {
  const asText = (key: string, value: unknown) =>
    key.startsWith('metallb.io/') && typeof value !== 'string' ? JSON.stringify(value) : value
  return JSON.parse(JSON.stringify(snapshot, asText))
}

const run = '9'.repeat(2 * MAX_QUOTED)
for (const shape of ['#', '1:#', 'a:#:1:1', '10.0.0.1-#'])
  test(`problems quote only the start of a long text like ${shape}`, () => {
    const tooLong = new Set<string>()
    for (const variant of variants(VALID, shape.replace('#', run))) {
      const parsed = parseConfig(withJsonAnnotations(variant))
      for (const problem of 'problems' in parsed ? parsed.problems : []) {
        const text = `${formatProblem(problem)} ${problem.hint}`
        if (text.includes(run.slice(0, MAX_QUOTED + 1))) tooLong.add(text.replace(/9{9,}/g, '#'))
      }
    }
    assert.deepEqual([...tooLong].slice(0, 10), [])
  })
