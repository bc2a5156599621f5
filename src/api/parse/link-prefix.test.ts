import assert from 'node:assert/strict'
import { test } from 'node:test'
import { formatTimestamp, parseTimestamp } from '../../core/kubernetes/timestamp.ts'
import {
  FIRST,
  followingPoolResource,
  heard,
  networkIn,
  reportOf,
  SECOND,
  THIRD,
} from '../../testing/controller/link-prefix.ts'
import { formatLinkReports, type IPAddressPoolResource, linkReportOf, lintConfig, parseConfig } from '../index.ts'

function problemsOf(...pools: IPAddressPoolResource[]): string[] {
  const parsed = parseConfig({ pools })
  return ('problems' in parsed ? parsed.problems : parsed.warnings).map(({ message }) => message)
}

const fixed = (address: string, annotations = {}) => ({
  metadata: { name: 'q', annotations },
  spec: { addresses: [address] },
})

test('an old prefix ends after the stated time or with its valid lifetime, whichever is first', () => {
  const pool = followingPoolResource(SECOND, { 'metallb.io/keep-old-prefix': '1h' })
  const old = (prefix: string, validUntil: string) => ({ prefix, since: '2026-01-01T00:00:00Z', validUntil })
  pool.status!.linkPrefix!.old = [old(FIRST, '2026-01-01T00:30:00Z'), old(THIRD, '2026-01-01T02:00:00Z')]
  const parsed = parseConfig({ pools: [pool] })
  assert.ok('config' in parsed)
  const { current, old: kept } = parsed.config.pools[0]!.linkPrefix!
  assert.equal(current, networkIn(SECOND))
  assert.deepEqual(
    kept.map(({ untilMs }) => formatTimestamp(untilMs)),
    ['2026-01-01T00:30:00Z', '2026-01-01T01:00:00Z'],
  )
})

const REFUSED: readonly (readonly [Record<string, string>, string[] | undefined, RegExp])[] = [
  [{ 'metallb.io/prefix-from-interface': '' }, undefined, /^invalid interface name ""/],
  [{ 'metallb.io/prefix-within': '2000::/3,10.0.0.0/8' }, undefined, /^invalid prefix "10.0.0.0\/8"/],
  [{ 'metallb.io/prefix-within': '2001:db8::/80' }, undefined, /length of at most 64$/],
  [{ 'metallb.io/keep-old-prefix': '169h' }, undefined, /^invalid duration "169h"/],
  [{}, ['192.0.2.0/24'], /needs IPv6 host parts$/],
  [{}, ['2001:db8::/120'], /has a prefix, but the pool takes that from the link$/],
  [{}, ['::/120'], /has the host part 0/],
]
for (const [annotations, addresses, message] of REFUSED)
  test(`a pool is refused: ${message.source}`, () => {
    const pool = followingPoolResource(undefined, annotations, addresses)
    assert.ok('problems' in parseConfig({ pools: [pool] }))
    assert.match(problemsOf(pool).join('\n'), message)
  })

test('another pool may not have the addresses that the host parts give with the prefix', () => {
  assert.deepEqual(problemsOf(followingPoolResource(FIRST), fixed('2001:db8:1::2000/120')), [])
  assert.match(problemsOf(followingPoolResource(FIRST), fixed('2001:db8:1::1000/120')).join(), /overlaps/)
})

test('host parts and further options without the annotation are probably mistakes', () => {
  const pool = fixed('::1000/120', { 'metallb.io/keep-old-prefix': '1h' })
  assert.match(problemsOf(pool).join(), /has no effect without metallb.io\/prefix-from-interface/)
  assert.match(lintConfig({ pools: [pool] })[0]!.message, /^::1000\/120 has no prefix/)
  assert.deepEqual(lintConfig({ pools: [followingPoolResource()] }), [])
})

test("a speaker's report is read as it was written, and a malformed one says nothing", () => {
  const read = (text?: string) =>
    linkReportOf(
      { metadata: { name: 's', ...(text && { annotations: { 'metallb.io/link-prefixes': text } }) } },
      'eth0',
    )
  const written = (report: object) => formatLinkReports(new Map([['eth0', { ...reportOf(), ...report }]]))
  assert.deepEqual(read(written(reportOf(FIRST))), reportOf(FIRST))
  const malformed = [reportOf('2001:db8::/48'), reportOf(heard(FIRST, { validUntilMs: 1e20 })), { prefixes: [null] }]
  for (const text of [undefined, '{', 'null', '{"eth1":{}}', ...malformed.map(written)])
    assert.equal(read(text), undefined, text)
})

test('times are read as Date reads them', () => {
  for (const text of ['1970-01-01T00:00:00Z', '2028-02-29T23:59:59Z', '2100-03-01T01:02:03Z', '2162-12-31T00:00:00Z'])
    assert.equal(parseTimestamp(text), Date.parse(text))
  for (const text of ['', '2026-02-30T00:00:00Z', '2026-01-01']) assert.equal(parseTimestamp(text), undefined)
})
