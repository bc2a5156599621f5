/** FRR accepts the output of `metallbctl show bgp running-config`. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { runningText } from '../../src/apps/vtysh/show/running.ts'
import type { ServiceRoute } from '../../src/core/announcement/index.ts'
import type { BfdProfile, Peer } from '../../src/core/config/index.ts'
import { parseAddress, parsePrefix } from '../../src/core/ip/index.ts'
import { run } from '../../src/lab/index.ts'
import { aBgpPeer } from '../../src/testing/bgp/bgp-peer.ts'
import { BgpSetup } from '../../src/testing/bgp/bgp-setup.ts'
import { whyNotInstalled } from '../framework/skip.ts'

const VTYSH = '/usr/bin/vtysh'

/** All options of a peer, except TCP-AO, which FRR does not have. */
const PEERS: Peer[] = [
  aBgpPeer({
    localAsn: 64999,
    holdMs: 10_000,
    connectMs: 5000,
    password: 'secret',
    passive: true,
    role: 'customer',
    routerId: parseAddress('10.0.0.1')!,
    sourceAddress: parseAddress('192.0.2.10')!,
    maxPaths: 4,
    ebgpMultiHop: true,
    gracefulRestart: true,
    longLivedStaleSeconds: 3600,
    bfdProfile: 'all',
  }),
  aBgpPeer({
    name: 'six',
    endpoint: { address: parseAddress('2001:db8::1')! },
    port: 1179,
    ttlSecurityHops: 2,
    dualStackAddressFamily: true,
    vrf: 'red',
    remoteAs: 'external',
    bfdProfile: 'defaults',
  }),
  { ...aBgpPeer({ name: 'link', remoteAs: 'internal' }), endpoint: { interface: 'eth1' } },
]
const BFD: BfdProfile[] = [
  {
    name: 'all',
    receiveIntervalMs: 50,
    transmitIntervalMs: 60,
    detectMultiplier: 4,
    minimumTtl: 250,
    echoIntervalMs: 70,
    echoMode: true,
    passiveMode: true,
  },
  { name: 'defaults', echoMode: false, passiveMode: false },
]
const ROUTES = ['203.0.113.7/32', '203.0.113.0/24', '2001:db8::7/128'].map(
  (prefix, index): ServiceRoute => ({
    prefix: parsePrefix(prefix)!,
    advertisement: 'A',
    peers: 'all',
    localPref: 100 + index,
    prepend: 2,
    med: 5,
    linkBandwidth: 1_250_000,
    communities: [
      { kind: 'standard', parts: [64500, 7] },
      { kind: 'large', parts: [64500, 1, 2] },
    ],
  }),
)

/** FRR's error messages for the configuration. */
async function errorsOf(text: string): Promise<string> {
  const dir = mkdtempSync(join(tmpdir(), 'running-config-'))
  try {
    writeFileSync(join(dir, 'frr.conf'), text)
    const { stdout, stderr } = await run([VTYSH, '--dryrun', '--inputfile', join(dir, 'frr.conf')])
    return stdout + stderr
  } finally {
    rmSync(dir, { recursive: true })
  }
}

test('FRR accepts every line of the running configuration', { skip: whyNotInstalled(VTYSH) ?? false }, async () => {
  const setup = new BgpSetup()
  setup.bgp.setPeers({ peers: PEERS, bfdProfiles: BFD })
  setup.routers.discover('eth1', 'fe80::1')
  setup.bgp.setBalancer('default/web', { pool: 'p', addresses: [], routes: ROUTES })
  await setup.bgp.commit()
  setup.clock.advance(100)
  const text = runningText({ node: 'worker-a', bgp: { neighbors: setup.bgp.state() } })
  assert.match(
    await errorsOf(`${text} no such line\n`),
    /Unknown command.*no such line/,
    'vtysh reports an unknown line',
  )
  assert.equal(await errorsOf(text), '')
  const expected = [
    'neighbor eth1 interface',
    'echo-mode',
    'extcommunity bandwidth 10',
    'addpath-tx-all-paths',
    'vrf red',
  ]
  for (const words of expected) assert.ok(text.includes(words), words)
})
