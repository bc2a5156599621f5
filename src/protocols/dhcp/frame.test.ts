import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Mac } from '../../core/ip/index.ts'
import { address } from '../../testing/controller/allocator.ts'
import { hex } from '../../testing/network/hex.ts'
import { decodeDhcpFrame, encodeDhcpFrame } from './frame.ts'
import { decodeMessage, encodeMessage, type Message } from './message.ts'

const MAC = '02:01:02:03:04:05' as Mac
const REQUEST: Message = {
  type: 'request',
  xid: 0xdeadbeef,
  secs: 260,
  broadcast: true,
  mac: MAC,
  clientId: 'id',
  hostName: 'web',
  requestedAddress: address('192.0.2.10'),
  server: address('192.0.2.1'),
}
const defined = (message: Message) => Object.fromEntries(Object.entries(message).filter(([, one]) => one !== undefined))

/** An answer for 192.0.2.10 with these options, and with others in the field `file`. */
function answer(options: Uint8Array, file: Uint8Array = new Uint8Array()): Uint8Array {
  const bytes = new Uint8Array(240 + options.length)
  bytes.set(hex`02 01 06 00 deadbeef 0000 8000 00000000 c000020a 00000000 00000000 020102030405`)
  bytes.set(file, 108)
  bytes.set([...hex`63825363`, ...options], 236)
  return bytes
}

test('a request, byte by byte', () => {
  const bytes = new Uint8Array(300)
  bytes.set(hex`01 01 06 00       # request, Ethernet, 6-byte MAC, no hops
                deadbeef 0104     # xid, secs
                8000              # broadcast
                00000000 00000000 # ciaddr, yiaddr
                00000000 00000000 # siaddr, giaddr
                020102030405      # chaddr`)
  const options = hex`63825363       # magic cookie
                      35 01 03       # DHCPREQUEST
                      3d 03 00 6964  # client identifier
                      32 04 c000020a # requested address
                      36 04 c0000201 # server identifier
                      0c 03 776562   # host name
                      37 05 0103333a3b # parameter request list
                      ff`
  bytes.set(options, 236)
  assert.deepEqual(encodeMessage(REQUEST), bytes)
  assert.deepEqual(defined(decodeMessage(bytes)), REQUEST)
})

test('a frame is read back, and every beginning of it is refused', () => {
  const frame = encodeDhcpFrame(REQUEST, '02:00:00:00:00:11' as Mac)
  const { message, source } = decodeDhcpFrame(frame)
  assert.deepEqual([defined(message), source], [REQUEST, '02:00:00:00:00:11'])
  for (let cut = 0; cut < frame.length; cut++)
    assert.throws(() => decodeDhcpFrame(frame.subarray(0, cut)), { code: 'TRUNCATED' })
  frame[22]!++ // TTL
  assert.throws(() => decodeDhcpFrame(frame), /wrong checksum/)
})

test('options may be padded, unknown, split, and continued in the field file', () => {
  const message = decodeMessage(answer(hex`00 35 01 05  e0 02 0000  33 02 0000  34 01 01  ff`, hex`33 02 0258 ff`))
  assert.deepEqual([message.type, message.yourAddress, message.leaseSeconds], ['ack', address('192.0.2.10'), 600])
})

test("a server's text has no control characters", () => {
  assert.equal(decodeMessage(answer(hex`35 01 06  38 05 6e 1b 0a 6f 00`)).text, 'n??o')
})

for (const [name, options, code] of [
  ['no message type', hex`ff`, 'MALFORMED'],
  ['an unknown message type', hex`35 01 09`, 'MALFORMED'],
  ["a client's type in a reply", hex`35 01 01`, 'MALFORMED'],
  ['a short server identifier', hex`35 01 02  36 03 c00002`, 'MALFORMED'],
  ['an option longer than the message', hex`35 01 02  36 04 c0`, 'TRUNCATED'],
] as const)
  test(`refused: ${name}`, () => assert.throws(() => decodeMessage(answer(options)), { code }))
