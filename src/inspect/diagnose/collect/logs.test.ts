import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { PodResource } from '../../../api/index.ts'
import { complaintsOf } from './logs.ts'

const POD = { metadata: { name: 'speaker-1' } } as PodResource

async function complaintsIn(...entries: object[]): Promise<unknown[]> {
  const text = entries.map(entry => JSON.stringify(entry)).join('\n')
  const http = { request: async () => ({ status: 200, headers: {}, text }) }
  const live = { namespace: 'metallb-system', http } as unknown as Parameters<typeof complaintsOf>[3]
  return (await complaintsOf(POD, 'speaker', undefined, live)).map(({ msg }) => msg)
}

test('a review that fails shows a fault with the API server, and one that it forbids does not', async () => {
  const failed = { op: 'authorizeScrape', level: 'error', error: 'connect ETIMEDOUT', msg: 'review failed' }
  const forbidden = { op: 'authorizeScrape', level: 'warn', error: 'forbidden', msg: 'no permission to check callers' }
  assert.deepEqual(await complaintsIn(failed, forbidden), ['review failed'])
})
