import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Mac } from '../../core/ip/index.ts'
import type { ScanResult } from '../../ports/index.ts'
import { Scans } from './scans.ts'

const HOST = '02:00:00:00:00:01' as Mac

/** Scans for the addresses 1 to 3. `answers` gets an address and the number of the request for it. */
function scan(attempts: number, answers: (key: number, count: number) => boolean | 'closed') {
  const requests: number[] = []
  let result: ScanResult | undefined
  const scans: Scans = new Scans((link, key) => {
    const answer = answers(Number(key), requests.filter(one => one === key).length + 1)
    if (answer === 'closed') return 'closed'
    requests.push(Number(key))
    if (answer) scans.noteAnswer(link, key, HOST)
    scans.noteAnswer(link + 1, key, HOST)
    return 'sent'
  })
  scans.start(1, [1, 2, 3], { asks: 'owners', attempts }, done => (result = done))
  let nowMs = 0
  for (; result === undefined; nowMs = scans.isEmpty ? nowMs : scans.nextMs) scans.act(nowMs)
  return { requests: requests.join(''), answers: result.map(macs => macs?.length), ms: nowMs }
}

test('only the unanswered addresses are asked for again', () => {
  assert.deepEqual(
    scan(3, key => key !== 2),
    { requests: '32122', answers: [1, 0, 1], ms: 300 },
  )
  assert.deepEqual(
    scan(3, () => true),
    { requests: '321', answers: [1, 1, 1], ms: 100 },
  )
})

test('if nobody has answered, one address stands for all', () => {
  assert.deepEqual(
    scan(3, () => false),
    { requests: '32111', answers: [0, 0, 0], ms: 300 },
  )
})

test('if that address is answered after all, the others are asked for again', () => {
  assert.deepEqual(
    scan(2, (_, count) => count > 1),
    { requests: '321132', answers: [1, 1, 1], ms: 300 },
  )
})

test('nothing is known of an address for which no request can be sent', () => {
  assert.deepEqual(scan(1, key => key === 1 && 'closed').answers, [undefined, 0, 0])
})
