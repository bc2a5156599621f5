import assert from 'node:assert/strict'
import { test } from 'node:test'
import { isLoopback, isRouterId, parseAddress } from './index.ts'

for (const [text, kind] of [
  ['0.255.255.255', 'neither'],
  ['1.0.0.0', 'router ID'],
  ['127.0.0.1', 'loopback'],
  ['127.255.255.255', 'loopback'],
  ['223.255.255.255', 'router ID'],
  ['224.0.0.0', 'neither'],
  ['::1', 'loopback'],
  ['::a00:1', 'neither'],
  ['::7f00:1', 'neither'],
] as const)
  test(`${text}: ${kind}`, () => {
    const address = parseAddress(text)!
    assert.deepEqual([isLoopback(address), isRouterId(address)], [kind === 'loopback', kind === 'router ID'])
  })
