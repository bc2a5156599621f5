import assert from 'node:assert/strict'
import { test } from 'node:test'
import { configJson } from './config-json.ts'

test('passwords and keys in bgpextras are masked', () => {
  const extras = 'neighbor 10.0.0.1 password top secret\n key-string abc\nneighbor no-password port 180'
  const bgp = { peers: [], advertisements: [], bfdProfiles: [], extras }
  assert.equal(
    configJson({ pools: [], l2Advertisements: [], bgp }).bgp?.extras,
    'neighbor 10.0.0.1 password (redacted)\n key-string (redacted)\nneighbor no-password port 180',
  )
})
