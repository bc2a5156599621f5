import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Pool } from '../config/index.ts'
import { parseAddressEntry, type Range } from '../ip/index.ts'
import { clusterUseProblems, type UsedRange } from './cluster-use.ts'

const rangeOf = (text: string): Range => (parseAddressEntry(text) as { range: Range }).range
const pool = (...entries: string[]): Pool => ({
  name: 'lan',
  namespace: 'metallb-system',
  autoAssign: true,
  avoidBuggyIPs: false,
  entries,
  ranges: entries.map(rangeOf),
})
const used = (by: string, text: string): UsedRange => ({ by, range: rangeOf(text) })

test('each entry with addresses of the cluster is named, with their users', () => {
  const found = clusterUseProblems(
    [pool('192.0.2.10-192.0.2.20', '2001:db8::/120', '198.51.100.0/24')],
    [
      used('node a', '192.0.2.11/32'),
      used('pods on node a', '192.0.2.20-192.0.2.40'),
      used('cluster IPs', '2001:db8::/64'),
      used('node b', '203.0.113.1/32'),
    ],
  )
  assert.deepEqual(
    found.map(({ path, message, severity }) => [path, message, severity]),
    [
      [
        'spec.addresses[0]',
        '192.0.2.10-192.0.2.20 has addresses that the cluster uses itself: ' +
          '192.0.2.11 (node a), 192.0.2.20 (pods on node a)',
        'warning',
      ],
      [
        'spec.addresses[1]',
        '2001:db8::/120 has addresses that the cluster uses itself: 2001:db8::-2001:db8::ff (cluster IPs)',
        'warning',
      ],
    ],
  )
})

test('at most three users are named', () => {
  const nodes = Array.from({ length: 5 }, (_, index) => used(`node n${index}`, `192.0.2.${index}/32`))
  const [{ message } = { message: '' }] = clusterUseProblems([pool('192.0.2.0/24')], nodes)
  assert.match(message, /192\.0\.2\.0 \(node n0\), 192\.0\.2\.1 \(node n1\), 192\.0\.2\.2 \(node n2\) and 2 more$/)
})

test('entries may be written in any order, and only their own part of a used range is named', () => {
  const found = clusterUseProblems(
    [pool('192.0.2.30-192.0.2.39', '::/112', '192.0.2.10-192.0.2.19', '192.0.2.20-192.0.2.29')],
    [used('pods', '192.0.2.15-192.0.2.22')],
  )
  assert.deepEqual(
    found.map(({ path, message }) => `${path} ${message.split(': ')[1]}`),
    ['spec.addresses[2] 192.0.2.15-192.0.2.19 (pods)', 'spec.addresses[3] 192.0.2.20-192.0.2.22 (pods)'],
  )
})
