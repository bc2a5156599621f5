import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ownerOf } from './owner.ts'

const nodes = [
  { name: 'node1', mac: '02:00:00:00:00:11' },
  { name: 'node2', mac: '02:00:00:00:00:12' },
]
const client = (stdout: string) => ({ exec: async () => ({ code: 0, stdout, stderr: '' }) })

const cases: { output: string; owner: string | undefined }[] = [
  { output: '', owner: undefined },
  { output: '02:00:00:00:00:12\n', owner: 'node2' },
  { output: '02:00:00:00:00:12\n02:00:00:00:00:12\n', owner: 'node2' },
  { output: '02:00:00:00:00:12\n02:00:00:00:00:11\n', owner: 'node2' },
  { output: '02:00:00:00:00:99\n', owner: undefined },
]
for (const { output, owner } of cases)
  test(`ownerOf returns ${owner ?? 'undefined'} if arping prints ${JSON.stringify(output)}`, async () => {
    assert.equal(await ownerOf('192.168.10.200', client(output), nodes), owner)
  })
