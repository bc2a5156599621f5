import assert from 'node:assert/strict'
import { test } from 'node:test'
import { formatWithHint } from '../../core/config/index.ts'
import { parseAddress } from '../../core/ip/index.ts'
import { type BgpMode, parseConfig } from './index.ts'

function parse(specs: readonly object[], mode: BgpMode = 'native') {
  const peers = specs.map((spec, n) => ({ metadata: { name: `p${n}` }, spec: { myASN: 1, peerASN: 2, ...spec } }))
  const parsed = parseConfig({ peers, nodes: [{ metadata: { name: 'node1' } }] }, { mode })
  const found = 'config' in parsed ? parsed.warnings : parsed.problems
  return {
    endpoint: 'config' in parsed ? parsed.config.bgp?.peers[0]?.endpoint : undefined,
    text: found.map(problem => `${problem.severity} ${formatWithHint(problem)}`).join('\n'),
  }
}

const WITH_ZONE = { peerAddress: 'fe80::1%eth1' }
const WITH_INTERFACE = { peerAddress: 'fe80::1', interface: 'eth1' }

test('a link-local peer names its link as a zone, or as its interface', () => {
  for (const spec of [WITH_ZONE, WITH_INTERFACE])
    assert.deepEqual(parse([spec]), { endpoint: { address: parseAddress('fe80::1'), zone: 'eth1' }, text: '' })
})

test('every name that Linux allows for an interface is a zone', () => {
  for (const zone of ['to_tor', 'bond0.10', 'tor-a', '7', 'up@tor', 'lan_', 'a+b', 'fifteen-letters'])
    assert.deepEqual(parse([{ peerAddress: `fe80::1%${zone}` }]).endpoint, { address: parseAddress('fe80::1'), zone })
  for (const zone of ['.', '..', 'a/b', 'eth0:1', 'a b', 'a%b', 'a\0', 'sixteen-letters1'])
    assert.match(parse([{ peerAddress: `fe80::1%${zone}` }]).text, /is not the name of an interface/)
})

const CASES: [specs: object[], problems: RegExp, mode?: BgpMode][] = [
  [[{ peerAddress: 'fe80::1' }], /^warning .* names no link: write fe80::1%INTERFACE/],
  [[{ peerAddress: 'fe80::1%' }], /^error .*"" is not the name of an interface/],
  [[{ peerAddress: 'fe80::1%eth1\nend' }], /^error .* is not the name of an interface/s],
  [[{ peerAddress: '2001:db8::1%eth1' }], /^error .*only a link-local IPv6 address takes an interface/],
  [[{ ...WITH_ZONE, interface: 'eth2' }], /^error .* both Address and Interface/],
  [[WITH_ZONE, WITH_INTERFACE], /^warning .* has the same address/],
  [[WITH_ZONE, { peerAddress: 'fe80::1%eth2' }], /^$/],
  [[WITH_INTERFACE], /^warning .* there will be no session/, 'frr'],
  [[WITH_ZONE], /^warning .* there will be no session/, 'frr-k8s'],
]
for (const [specs, problems, mode = 'native'] of CASES)
  test(`${JSON.stringify(specs)} in ${mode} mode`, () => assert.match(parse(specs, mode).text, problems))
