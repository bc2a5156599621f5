import assert from 'node:assert/strict'
import { test } from 'node:test'
import { problemIn } from './health-answer.ts'

const SYNCED = { lastUpdated: '2026-01-01T10:00:00.5Z', healthy: true }

const ANSWERS: [name: string, status: number, body: unknown, problem: RegExp | undefined][] = [
  [
    'both families are synced',
    200,
    { ...SYNCED, nodeEligible: true, status: { IPv4: SYNCED, IPv6: SYNCED } },
    undefined,
  ],
  ['the family in use is synced', 200, { ...SYNCED, status: { IPv4: SYNCED } }, undefined],
  ['only the other family is synced', 200, { ...SYNCED, status: { IPv6: SYNCED } }, /its IPv4 rules yet/],
  ['nothing is synced', 200, { lastUpdated: '0001-01-01T00:00:00Z', healthy: true }, /not written its rules/],
  ['the same before Kubernetes 1.33', 200, { lastUpdated: '0001-01-01 00:00:00 +0000 UTC' }, /not written its rules/],
  ['synced before Kubernetes 1.33', 200, { lastUpdated: '2026-01-01 10:00:00.5 +0000 UTC m=+1.2' }, undefined],
  ['a sync is overdue', 503, { ...SYNCED, healthy: false }, /status 503/],
  ['the autoscaler deletes the node', 503, { ...SYNCED, nodeEligible: false }, /being deleted/],
  ['a replacement answers with text', 200, 'ok', undefined],
  ['a replacement answers with null', 200, 'null', undefined],
]
for (const [name, status, body, problem] of ANSWERS)
  test(`an answer, if ${name}`, () => {
    const text = typeof body === 'string' ? body : JSON.stringify(body)
    const found = problemIn({ status, body: text }, family => family === 'ipv4')
    if (problem === undefined) assert.equal(found, undefined)
    else assert.match(found ?? '', problem)
  })
