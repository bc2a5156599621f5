import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { handlers, property } from './webhooks.ts'

test('webhooks never throw on arbitrary JSON, and always return a valid response', async () => {
  await fc.assert(property, { numRuns: 2000 })
})

test('a BigInt as desiredAPIVersion does not make the conversion throw', async () => {
  const request = {
    desiredAPIVersion: [2n ** 70n],
    objects: [{ apiVersion: 'metallb.io/v1beta1', kind: 'BGPPeer', metadata: {} }],
  }
  const review = { apiVersion: 'apiextensions.k8s.io/v1', kind: 'ConversionReview', request }
  assert.equal((await handlers['/convert']!(review)).status, 200)
})
