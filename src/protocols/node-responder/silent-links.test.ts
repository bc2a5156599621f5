import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type Mac, macBytes } from '../../core/ip/index.ts'
import type { InterfaceChange } from './interface-table.ts'
import { SILENCE_MS, SilentLinks } from './silent-links.ts'

const OWN = '02:00:00:00:00:01' as Mac
const OTHER = '02:00:00:00:00:02' as Mac
const link = (carrier: boolean, name = 'eth0'): InterfaceChange => ({
  kind: 'link',
  link: { index: 2, name, mac: OWN, up: true, carrier, broadcast: true, noArp: false },
})
const from = (mac: Mac) => Uint8Array.of(...new Uint8Array(6), ...macBytes(mac), 8, 6)
const silent = (changes: readonly InterfaceChange[]) =>
  changes.map(one => one.kind === 'link' && (one.link.isSilent ?? false))

test('a link with carrier from the start is not silent, and neither is one without', () => {
  const links = new SilentLinks()
  assert.deepEqual(silent(links.mark([link(true), link(false)], 0)), [false, false])
  assert.equal(links.nextMs, Infinity)
})

test('a link whose carrier came back is silent until another host sends a frame', () => {
  const links = new SilentLinks()
  assert.deepEqual(silent(links.mark([link(false), link(true), link(true, 'lan')], 1000)), [false, true, true])
  assert.deepEqual(links.received(3, from(OTHER)), [])
  assert.deepEqual(links.received(2, from(OWN)), [], 'a frame from another interface of this node')
  assert.deepEqual(links.received(2, from(OTHER)), [link(true, 'lan')])
  assert.deepEqual(links.received(2, from(OTHER)), [])
  assert.deepEqual(silent(links.mark([link(true)], 2000)), [false])
})

test('a link without any frames counts as working after 35 s', () => {
  const links = new SilentLinks()
  links.mark([link(false), link(true)], 1000)
  assert.equal(links.nextMs, 1000 + SILENCE_MS)
  assert.deepEqual(links.over(links.nextMs - 1), [])
  assert.deepEqual(links.over(links.nextMs), [link(true)])
  assert.ok(links.isEmpty)
})

test('each loss of the carrier restarts the time, and a removed link is forgotten', () => {
  const links = new SilentLinks()
  links.mark([link(false), link(true), link(false)], 0)
  assert.ok(links.isEmpty)
  links.mark([link(true)], 5000)
  assert.equal(links.nextMs, 5000 + SILENCE_MS)
  links.mark([{ kind: 'link gone', index: 2 }, link(true)], 6000)
  assert.ok(links.isEmpty)
})
