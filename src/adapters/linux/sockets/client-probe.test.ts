import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Address } from '../../../core/ip/index.ts'
import { echoRequest } from '../../../protocols/tcp/index.ts'
import { echoAnswerIn } from './client-probe.ts'

type Family = Address['family']

const OWN = 0x1234
/** Only the version and the length are read. */
const HEADER = { ipv4: [0x45, ...new Uint8Array(19)], ipv6: [0x60, ...new Uint8Array(39)] }

/** A raw socket gives the IP header only for IPv4. */
function received(family: Family, message: readonly number[]): Uint8Array {
  return Uint8Array.from([...(family === 'ipv4' ? HEADER.ipv4 : []), ...message])
}

const ERRORS: [family: Family, type: number, code: number, expected: string | undefined][] = [
  ['ipv4', 3, 0, 'noRoute'], // RFC 792
  ['ipv4', 3, 1, 'noHost'],
  ['ipv4', 3, 13, 'prohibited'], // RFC 1812 section 5.2.7.1
  ['ipv4', 11, 0, 'timeExceeded'],
  ['ipv4', 5, 1, undefined], // a redirect
  ['ipv6', 1, 0, 'noRoute'], // RFC 4443 section 3.1
  ['ipv6', 1, 1, 'prohibited'],
  ['ipv6', 1, 3, 'noHost'],
  ['ipv4', 3, 4, 'tooBig'],
  ['ipv6', 2, 0, 'tooBig'],
  ['ipv6', 3, 0, 'timeExceeded'],
]
for (const [family, type, code, expected] of ERRORS)
  test(`ICMP of ${family} with type ${type} and code ${code} counts only for the ping that it quotes`, () => {
    const error = received(family, [type, code, 0, 0, 0, 0, 0, 0, ...HEADER[family], ...echoRequest(family, OWN, 1)])
    assert.equal(echoAnswerIn(error, family, OWN), expected)
    assert.equal(echoAnswerIn(error, family, OWN + 1), undefined)
    assert.equal(echoAnswerIn(error.subarray(0, -4), family, 0), undefined)
  })

for (const [family, type] of [['ipv4', 0] as const, ['ipv6', 129] as const])
  test(`a reply of ${family} counts, but neither the request itself nor the reply to another ping`, () => {
    const request = [...echoRequest(family, OWN, 1)]
    const reply = received(family, request.with(0, type))
    assert.equal(echoAnswerIn(reply, family, OWN), 'reply')
    assert.equal(echoAnswerIn(reply, family, OWN + 1), undefined)
    assert.equal(echoAnswerIn(received(family, request), family, OWN), undefined)
  })
