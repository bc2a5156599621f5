import assert from 'node:assert/strict'
import { test } from 'node:test'
import { crc32 } from 'node:zlib'
import { formatAddress, parseAddress } from '../../../core/ip/index.ts'
import { anInterface } from '../../../testing/speaker/fake-speaker.ts'
import { identifierOf, identify } from './router-id.ts'

const ip = (text: string) => parseAddress(text)!
const on = (...entries: [address: string, length: number][]) =>
  anInterface('eth0', { addresses: entries.map(([text, length]) => ({ address: ip(text), length })) })
const connection = (text: string) => ({ address: ip(text), port: 40000 })

test('the router ID can come from the node name', () => {
  assert.equal(formatAddress(identifierOf('node-1')), '95.28.242.19')
})

test('the hash of a node name is always a valid host address, and changes only where it has to', () => {
  const isHost = ([first = 0]: readonly number[]) => first > 0 && first < 224 && first !== 127
  let others = 0
  for (let number = 0; number < 1000; number++) {
    const name = `node-${number}.example.com`
    const hash = Buffer.alloc(4)
    hash.writeUInt32LE(crc32(name))
    const identifier = formatAddress(identifierOf(name))
    assert.ok(isHost(identifier.split('.').map(Number)), identifier)
    if (isHost([...hash])) assert.equal(identifier, [...hash].join('.'))
    else others++
  }
  assert.ok(others > 50, `${others} names were hashed again`)
})

const IDENTIFIERS: [name: string, connection: string, interfaces: ReturnType<typeof on>[], identifier: string][] = [
  ['the local IPv4 address', '192.0.2.10', [], '192.0.2.10'],
  [
    'the first IPv4 address of the interface',
    '2001:db8::10',
    [on(['2001:db8::10', 64], ['192.0.2.9', 24])],
    '192.0.2.9',
  ],
  [
    'the address of the node on a loopback interface, not that of every host',
    '2001:db8::10',
    [on(['127.0.0.1', 8], ['::1', 128], ['192.0.2.9', 32], ['2001:db8::10', 128])],
    '192.0.2.9',
  ],
  ['the hash where there is none', '2001:db8::10', [on(['2001:db8::10', 64])], '95.28.242.19'],
]
for (const [name, local, interfaces, identifier] of IDENTIFIERS)
  test(`router ID: ${name}`, () =>
    assert.equal(formatAddress(identify(connection(local), 'node-1', interfaces)), identifier))
