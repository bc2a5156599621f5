import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import type { TcpAoKey } from '../../../core/config/index.ts'
import { parseAddress } from '../../../core/ip/index.ts'
import type { PeerSecrets } from '../../../ports/index.ts'
import { hex } from '../../../testing/network/hex.ts'
import { SystemError } from '../ffi.ts'
import { parseSignatureFaults } from './signature-faults.ts'
import { encodeAoAdd, encodeAoCurrent, encodeAoDelete, encodeMd5, Signatures } from './tcp-signature.ts'

const PEER = parseAddress('192.0.2.1')!
const PEER6 = parseAddress('2001:db8::1')!
const KEY: TcpAoKey = { sendId: 1, receiveId: 101, algorithm: 'hmac-sha-1-96', secret: 'secret' }
const NEXT: TcpAoKey = { sendId: 2, receiveId: 102, algorithm: 'aes-128-cmac-96', secret: 'other' }
const zeros = (count: number) => '00'.repeat(count)

// For little-endian machines, as all supported platforms.
const STRUCTS: [name: string, bytes: Uint8Array, expected: Uint8Array][] = [
  [
    'tcp_md5sig',
    encodeMd5(PEER, 'secret'),
    hex`
    0200 0000 c0000201 ${zeros(120)}  # AF_INET, port 0, address, rest of sockaddr_storage
    00 00 0600 00000000               # flags, prefix length, key length, interface
    736563726574 ${zeros(74)}`,
  ],
  [
    'tcp_ao_add, current',
    encodeAoAdd(PEER, KEY, true),
    hex`
    0200 0000 c0000201 ${zeros(120)}
    686d6163287368613129 ${zeros(54)} # hmac(sha1)
    00000000 03000000 0000            # interface, set_current and set_rnext, reserved
    20 01 65 0c 00 06                 # prefix, SendID, RecvID, MAC length, flags, key length
    736563726574 ${zeros(74)}`,
  ],
  [
    'tcp_ao_add over IPv6, one more key',
    encodeAoAdd(PEER6, NEXT, false),
    hex`
    0a00 0000 00000000 20010db8000000000000000000000001 00000000 ${zeros(100)}
    636d61632861657331323829 ${zeros(52)} # cmac(aes128)
    00000000 00000000 0000
    80 02 66 0c 00 05
    6f74686572 ${zeros(75)}`,
  ],
  [
    'tcp_ao_del',
    encodeAoDelete(PEER, KEY),
    hex`
    0200 0000 c0000201 ${zeros(120)}
    00000000 00000000 0000            # interface, flags, reserved
    20 01 65                          # prefix, SendID, RecvID
    00 00 00`,
  ],
  [
    'tcp_ao_del, with the key that signs from now on',
    encodeAoDelete(PEER, KEY, NEXT),
    hex`
    0200 0000 c0000201 ${zeros(120)}
    00000000 03000000 0000            # interface, set_current and set_rnext, reserved
    20 01 65 02 66 00`,
  ],
  ['tcp_ao_info_opt', encodeAoCurrent(KEY), hex`03000000 0000 01 65 ${zeros(40)}`],
]
for (const [name, bytes, expected] of STRUCTS)
  test(`struct ${name}`, () => assert.deepEqual(new Uint8Array(bytes), new Uint8Array(expected)))

const NAMES: Readonly<Record<number, string>> = { 14: 'md5', 38: 'add', 39: 'delete', 40: 'current' }

/** The socket options that were set, with the IDs of the keys. */
function recorded(listens: boolean, inherited?: PeerSecrets[]): { signatures: Signatures; calls: string[] } {
  const calls: string[] = []
  const set = (name: number, value: Uint8Array) => {
    const where = name === 38 ? 203 : name === 39 ? 139 : 6
    const current = name === 38 && value[196] !== 0 ? ' current' : ''
    calls.push(name === 14 ? `md5 of ${value[130]} bytes` : `${NAMES[name]} ${value[where]}${current}`)
  }
  return { signatures: new Signatures(set, listens, inherited), calls }
}

const STEPS: [name: string, before: Partial<PeerSecrets>, after: Partial<PeerSecrets>, calls: string[]][] = [
  ['nothing', {}, {}, []],
  ['the same', { md5Password: 'a' }, { md5Password: 'a' }, []],
  ['a new password', { md5Password: 'a' }, { md5Password: 'other' }, ['md5 of 5 bytes']],
  ['no password', { md5Password: 'a' }, {}, ['md5 of 0 bytes']],
  ['two keys, the first signs', {}, { aoKeys: [KEY, NEXT] }, ['add 1 current', 'add 2']],
  ['the next key joins', { aoKeys: [KEY] }, { aoKeys: [KEY, NEXT] }, ['add 2', 'current 1']],
  ['the next key signs', { aoKeys: [KEY, NEXT] }, { aoKeys: [NEXT, KEY] }, ['current 2']],
  ['the old key goes', { aoKeys: [NEXT, KEY] }, { aoKeys: [NEXT] }, ['current 2', 'delete 1']],
  ['all at once', { aoKeys: [KEY] }, { aoKeys: [NEXT] }, ['add 2 current', 'delete 1']],
  [
    'another secret, by a key in between',
    { aoKeys: [KEY] },
    { aoKeys: [{ ...KEY, secret: 'x' }] },
    ['add 0 current', 'delete 1', 'add 1 current', 'delete 0'],
  ],
  [
    'a key that shares one of its numbers with an old one',
    { aoKeys: [KEY, NEXT] },
    { aoKeys: [{ ...KEY, receiveId: 103 }, NEXT] },
    ['current 2', 'delete 1', 'add 1 current'],
  ],
]
for (const [name, before, after, expected] of STEPS)
  test(`replacing keys: ${name}`, () => {
    const { signatures, calls } = recorded(false, [{ address: PEER, ...before }])
    assert.deepEqual(signatures.replace([{ address: PEER, ...after }]), [])
    assert.deepEqual(calls, expected)
  })

test('a listener has the keys of many peers, none of them current, and removes those of removed peers', () => {
  const { signatures, calls } = recorded(true)
  signatures.replace([
    { address: PEER, md5Password: 'a' },
    { address: PEER6, aoKeys: [KEY, NEXT] },
  ])
  signatures.replace([{ address: PEER6, aoKeys: [NEXT, KEY] }])
  assert.deepEqual(calls, ['md5 of 1 bytes', 'add 1', 'add 2', 'md5 of 0 bytes'])
  assert.deepEqual([signatures.of(PEER), signatures.of(PEER6)?.aoKeys?.length], [undefined, 2])
})

/** Accepts and removes the keys of one peer by the rules of Linux (net/ipv4/tcp_ao.c). */
class KernelKeys {
  md5 = false
  keys: string[] = []
  current: string | undefined
  readonly #listens: boolean

  constructor(listens: boolean) {
    this.#listens = listens
  }

  readonly set = (name: number, value: Uint8Array): void => {
    const refuse = (errno: number) => {
      throw new SystemError('setsockopt', errno)
    }
    const numbered = (send: number | undefined, receive: number | undefined) =>
      this.keys.find(key => key.startsWith(`${send} ${receive} `))
    if (name === 14) {
      this.md5 = value[130] !== 0
      if (this.md5 && this.keys.length > 0) refuse(129) // EKEYREJECTED
    } else if (name === 38) {
      const key = `${value[203]} ${value[204]} ${new TextDecoder().decode(value.subarray(208, 208 + value[207]!))}`
      const shares = (other: string) => other.split(' ').some((part, at) => at < 2 && part === key.split(' ')[at])
      if (this.md5) refuse(129)
      if (this.keys.some(shares)) refuse(17) // EEXIST
      this.keys.push(key)
      if (value[196] !== 0) this.current = key
    } else if (name === 39) {
      const key = numbered(value[139], value[140]) ?? refuse(2) // ENOENT
      if (value[132] !== 0) this.current = numbered(value[141], value[142]) ?? refuse(2)
      if (key === this.current) refuse(16) // EBUSY
      this.keys = this.keys.filter(other => other !== key)
    } else this.current = numbered(value[6], value[7]) ?? refuse(2)
    if (this.#listens) assert.equal(this.current, undefined)
    else this.current = this.keys[0] // the peer can request any installed key at any time
  }
}

for (const listens of [true, false])
  test(`any keys can be replaced by any others: ${listens ? 'a listener' : 'a connection'}`, async () => {
    const number = fc.nat(3)
    const key = fc.record({ sendId: number, receiveId: number, secret: fc.constantFrom('a', 'b') })
    const unique = { minLength: 1, selector: ({ sendId }: { sendId: number }) => sendId }
    const aoKeys = fc
      .uniqueArray(key, unique)
      .map(keys => keys.filter((one, at) => keys.findIndex(({ receiveId }) => receiveId === one.receiveId) === at))
      .map(keys => ({ aoKeys: keys.map((one): TcpAoKey => ({ ...one, algorithm: 'hmac-sha-1-96' })) }))
    const secrets: fc.Arbitrary<Partial<PeerSecrets>> = listens
      ? fc.oneof(aoKeys, fc.constantFrom({}, { md5Password: 'a' }))
      : aoKeys // a connection cannot change between MD5 and TCP-AO
    await fc.assert(
      fc.property(fc.array(secrets, { minLength: 2, maxLength: 5 }), steps => {
        const kernel = new KernelKeys(listens)
        const signatures = new Signatures(kernel.set, listens)
        for (const step of steps) {
          assert.deepEqual(signatures.replace([{ address: PEER, ...step }]), [])
          const expected = (step.aoKeys ?? []).map(
            ({ sendId, receiveId, secret }) => `${sendId} ${receiveId} ${secret}`,
          )
          assert.deepEqual([kernel.keys.toSorted(), kernel.md5], [expected.toSorted(), step.md5Password !== undefined])
        }
      }),
    )
  })

test('after a failure the next attempt continues from the installed keys', () => {
  const kernel = new KernelKeys(true)
  let fails = true
  const signatures = new Signatures((name, value) => {
    if (name === 39 && fails) throw new SystemError('setsockopt', 12)
    kernel.set(name, value)
  }, true)
  signatures.replace([{ address: PEER, aoKeys: [KEY] }])
  assert.equal(signatures.replace([{ address: PEER, aoKeys: [NEXT] }]).length, 1)
  fails = false
  assert.deepEqual(signatures.replace([{ address: PEER, aoKeys: [NEXT] }]), [])
  assert.deepEqual(kernel.keys, ['2 102 other'])
})

test('missing kernel support is named, and does not affect the keys of other peers', () => {
  const calls: number[] = []
  const set = (name: number) => {
    if (name === 38) throw new SystemError('setsockopt', 92)
    calls.push(name)
  }
  const signatures = new Signatures(set, true)
  const problems = signatures.replace([
    { address: PEER, aoKeys: [KEY] },
    { address: PEER6, md5Password: 'a' },
  ])
  assert.deepEqual(problems, ['keys of 192.0.2.1: the kernel has no TCP-AO (Linux 6.7 with CONFIG_TCP_AO)'])
  assert.deepEqual(calls, [14])
  assert.doesNotMatch(problems.join(), /secret/)
})

const MD5_COUNTERS = 'TCPMD5NotFound TCPMD5Unexpected TCPMD5Failure'
const NETSTAT = `TcpExt: SyncookiesSent ${MD5_COUNTERS} TCPAORequired TCPAOBad TCPAOKeyNotFound
TcpExt: 9 1 2 3 10 20 30
IpExt: InNoRoutes TCPMD5Failure
IpExt: 7 99
`
const COUNTS: [name: string, text: string, faults: number[]][] = [
  ['with TCP-AO', NETSTAT, [11, 32, 23]],
  ['without', NETSTAT.replaceAll(/ TCPAO\w+/g, '').replace(' 10 20 30', ''), [1, 2, 3]],
  ['none at all', '', [0, 0, 0]],
]
for (const [name, text, expected] of COUNTS)
  test(`/proc/net/netstat: ${name}`, () => {
    const { missing, unexpected, wrong } = parseSignatureFaults(text)
    assert.deepEqual([missing, unexpected, wrong], expected)
  })
