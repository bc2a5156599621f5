import assert from 'node:assert/strict'
import { test } from 'node:test'
import { whyStale } from './staleness.ts'

const CONNECTED = { isConnected: true }

const CASES: [name: string, heardAt: number, link: Parameters<typeof whyStale>[1], now: number, why?: string][] = [
  ['a slow answer', 1000, CONNECTED, 8000],
  ['a server that is silent', 2000, CONNECTED, 8001, 'metallbctl ui does not answer'],
  ['a server that gets no answer', 7000, CONNECTED, 8001, 'the API server does not answer'],
  ['a closed stream', 0, { isConnected: false, lost: 'refused' }, 0, 'the page has no connection to metallbctl ui'],
  ['a failed watch', 0, { ...CONNECTED, lost: 'refused' }, 0, 'refused'],
]
for (const [name, heardAt, link, now, why] of CASES)
  test(`with ${name}, the page is ${why ? 'out of date' : 'live'} after ${now} ms`, () => {
    assert.equal(whyStale({ heardAt, currentAt: 0 }, link, now), why)
  })
