import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type Mac, parseAddress } from '../../core/ip/index.ts'
import { formatNetwork } from '../../core/link-prefix/index.ts'
import {
  type Advertised,
  advertisementOf,
  FIRST,
  networkIn,
  ROUTER,
  SECOND,
} from '../../testing/controller/link-prefix.ts'
import { hex } from '../../testing/network/hex.ts'
import { Writer } from '../bytes/index.ts'
import { MAX_PREFIXES, PrefixDiscovery } from './prefix-discovery.ts'
import { decodePrefixInformation, putPrefixInformation } from './prefix-option.ts'

const STEP_MS = 50

/** A node on a link whose routers answer every solicitation. It has known FIRST for a minute. */
class Link {
  readonly discovery = new PrefixDiscovery(
    { mac: '02:00:00:00:00:0a' as Mac, address: parseAddress('fe80::a')!.value },
    0,
  )
  readonly routers = new Map<string, readonly Advertised[]>()
  readonly solicited: number[] = []
  nowMs = 0

  constructor(prefixes: readonly Advertised[] = [FIRST], startMs = 60_000) {
    this.routers.set(ROUTER, prefixes)
    this.pass(startMs)
  }

  hear(prefixes: readonly Advertised[], router = ROUTER): void {
    this.discovery.receive(advertisementOf(prefixes, router), this.nowMs)
  }

  change(prefixes: readonly Advertised[], router = ROUTER): void {
    this.routers.set(router, prefixes)
    this.hear(prefixes, router)
  }

  pass(ms: number): void {
    for (const end = this.nowMs + ms; this.nowMs < end; this.nowMs += STEP_MS) {
      if (this.discovery.tick(this.nowMs).length === 0) continue
      this.solicited.push(this.nowMs)
      for (const [router, prefixes] of this.routers) this.hear(prefixes, router)
    }
  }

  get advertised(): string[] {
    return this.discovery.prefixes.flatMap(one => (one.isAdvertised ? formatNetwork(one.network) : []))
  }

  validUntil(prefix: string): number | undefined {
    return this.discovery.prefixes.find(({ network }) => network === networkIn(prefix))?.validUntilMs
  }
}

test('the Prefix Information option has the layout of RFC 4861 section 4.6.2', () => {
  const bytes = hex`03 04 40 c0  # type, 32 bytes, /64, on-link and autonomous
    00015180 00003840 00000000  # valid for a day, preferred for four hours
    20010db8 00010000 00000000 00000000`
  const lifetimes = { validLifetime: 86_400, preferredLifetime: 14_400 }
  const option = { network: networkIn(FIRST), length: 64, onLink: true, autonomous: true, ...lifetimes }
  const writer = new Writer(32)
  putPrefixInformation(writer, option)
  assert.deepEqual(writer.finish(), bytes)
  assert.deepEqual(decodePrefixInformation(bytes.subarray(2)), option)
  assert.deepEqual(decodePrefixInformation(bytes.slice(2).fill(0xff, 22)), option, 'host bits are ignored')
  assert.equal(decodePrefixInformation(bytes.slice(2).fill(129, 0, 1)), undefined)
  assert.equal(decodePrefixInformation(bytes.subarray(2, 24)), undefined)
})

test('a starting node believes the second answer, and stops soliciting after twelve seconds', () => {
  const link = new Link([FIRST], 2050)
  assert.deepEqual([link.advertised, link.discovery.isComplete], [[], false])
  link.pass(100)
  assert.deepEqual(link.advertised, [FIRST])
  link.pass(600_000)
  assert.deepEqual([link.solicited, link.discovery.isComplete], [[0, 2100, 6100, 10_100], true])
})

test('a new prefix counts after a second, and one that is left out keeps its valid lifetime', () => {
  const link = new Link()
  link.hear([FIRST])
  link.pass(5000)
  link.change([SECOND])
  link.pass(1000)
  assert.deepEqual(link.advertised, [FIRST])
  link.pass(STEP_MS)
  assert.deepEqual([link.advertised, link.validUntil(FIRST)], [[SECOND], 60_000 + 3_600_000])
})

test('a router that drops solicitations for 3 s after its advertisement is asked again just after that', () => {
  const link = new Link()
  link.routers.clear()
  link.hear([SECOND])
  link.pass(3000)
  link.routers.set(ROUTER, [SECOND])
  link.pass(150)
  assert.deepEqual(link.advertised, [SECOND])
})

test('a router that withdraws a prefix once, and then leaves it out, has ended it', () => {
  const link = new Link()
  link.hear([[FIRST, 0, 0], SECOND])
  link.routers.set(ROUTER, [SECOND])
  link.pass(1100)
  assert.deepEqual([link.advertised, link.validUntil(FIRST)], [[SECOND], 60_000])
})

const FALSE: readonly (readonly [string, readonly Advertised[], string?])[] = [
  ['another prefix from another router', [SECOND], 'fe80::bad'],
  ['another prefix in the name of the router', [SECOND]],
  ['a withdrawal', [[FIRST, 0, 0], SECOND]],
  ['a lifetime of a second', [[FIRST, 1, 1]]],
]
for (const [name, prefixes, router] of FALSE)
  test(`one false advertisement and its duplicate change nothing: ${name}`, () => {
    const link = new Link()
    const [before] = link.discovery.prefixes
    for (let step = 0; step < 1000; step++) {
      if (step === 0 || step === 10 || step === 600) link.hear(prefixes, router)
      link.pass(STEP_MS)
      assert.deepEqual(link.discovery.prefixes, [before])
    }
    assert.equal(link.discovery.isSoliciting, false)
  })

test('a router that is replaced by another loses its prefix after 13 s without an answer', () => {
  const link = new Link()
  link.routers.clear()
  link.change([SECOND], 'fe80::2')
  link.pass(14_000)
  assert.deepEqual(link.advertised, [FIRST, SECOND])
  link.pass(100)
  assert.deepEqual(link.advertised, [SECOND])
})

test('a second router takes nothing from one that answers', () => {
  const link = new Link()
  link.change([SECOND], 'fe80::2')
  link.pass(60_000)
  assert.deepEqual(link.advertised, [FIRST, SECOND])
})

test('a prefix ends with its preferred lifetime only if the router does not answer', () => {
  const link = new Link([[FIRST, 20, 40]], 100_000)
  assert.deepEqual(link.advertised, [FIRST])
  link.routers.clear()
  link.pass(35_000)
  assert.deepEqual(link.advertised, [])
  link.pass(700_000)
  assert.deepEqual(link.discovery.prefixes, [])
})

test('a router that splits its prefixes over two advertisements is not solicited for ever', () => {
  const link = new Link([FIRST, SECOND])
  link.hear([FIRST])
  link.hear([SECOND])
  link.pass(30_000)
  assert.deepEqual([link.advertised, link.solicited.length], [[FIRST, SECOND], 4])
})

test('advertisements that only renew a lifetime change the list once in half of it', () => {
  const link = new Link()
  const ends = new Set<number | undefined>()
  for (let minute = 0; minute < 50; minute++) {
    link.hear([FIRST])
    link.pass(60_000)
    ends.add(link.validUntil(FIRST))
  }
  assert.equal(ends.size, 2)
})

test('options that give a link no /64 are ignored', () => {
  const link = new Link(['2001:db8::/56', '2001:db8::/80', 'fe80::/64', 'ff02::/64', '::/64', [SECOND, 20, 10], FIRST])
  assert.deepEqual(link.advertised, [FIRST])
})

test('a flood of false prefixes neither displaces the known one nor keeps a new one out', () => {
  const link = new Link()
  for (let index = 0; index < 10 * MAX_PREFIXES; index++) link.hear([`2001:db8:f:${index}::/64`], 'fe80::bad')
  link.change([FIRST, SECOND])
  link.pass(1100)
  assert.deepEqual(link.advertised, [FIRST, SECOND])
})
