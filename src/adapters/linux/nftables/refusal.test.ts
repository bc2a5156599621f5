import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type Kernel, whyRefused } from './refusal.ts'

const KEEPING = 'metallb-keep-connections'
const AVOIDING = 'metallb-avoid-dead-nodes'
const OLD = { release: '5.4.0-216-generic' }
const UNPRIVILEGED = { inUserNamespace: true }

const CASES: Record<string, [table: string, code: string, kernel: Partial<Kernel>, cause: RegExp]> = {
  'a missing module': [KEEPING, 'ENOENT', {}, /nft_dup_ipv4.*modules-load\.d$/],
  'a missing module in a user namespace': [AVOIDING, 'ENOENT', UNPRIVILEGED, /nft_numgen/],
  'a kernel without nftables': [KEEPING, 'EOPNOTSUPP', { hasNftables: false, ...OLD }, /lacks nftables/],
  'a user namespace': [KEEPING, 'EPERM', UNPRIVILEGED, /rewrite packets in a user namespace/],
  'an old kernel': ['metallb-ping', 'EOPNOTSUPP', OLD, /need Linux 5\.9 or newer, and the node has 5\.4\.0/],
  'no version that is new enough': [KEEPING, 'EOPNOTSUPP', {}, /^Linux 5\.10\.0 refuses .* with EOPNOTSUPP$/],
  'no version for rules that work with it': [AVOIDING, 'EOPNOTSUPP', OLD, /refuses .* with EOPNOTSUPP$/],
  'no user namespace outside of one': [KEEPING, 'EPERM', {}, /refuses .* with EPERM$/],
}

for (const [name, [table, code, kernel, cause]] of Object.entries(CASES))
  test(`a refusal names ${name}`, () => {
    const usual = { release: '5.10.0', hasNftables: true, inUserNamespace: false }
    assert.match(whyRefused(table, code, { ...usual, ...kernel }), cause)
  })
