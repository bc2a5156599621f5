import assert from 'node:assert/strict'
import { test } from 'node:test'
import { maskConfiguration, maskOutput } from './mask.ts'

const HARMLESS = `frr version 10.4.1
log file /etc/frr/frr.log informational
debug bgp updates in
ipv6 nht resolve-via-default
!
router bgp 64512 vrf red
  no  bgp   ebgp-requires-policy
  bgp graceful-restart preserve-fw-state
  neighbor eth1 interface remote-as external
  neighbor 192.0.2.1 bfd profile fast
  neighbor 192.0.2.1 timers 30 90
  address-family ipv6 unicast
    network 2001:db8::/64
  exit-address-family

ip prefix-list out seq 1 permit 192.0.2.0/24 le 32
route-map out permit 1
  set local-preference 200
  set large-community 1:2:3 additive
bfd
  profile fast
    echo receive-interval 50`

test('what MetalLB writes into the configuration of FRR stays', () =>
  assert.equal(maskConfiguration(HARMLESS), HARMLESS))

const LINES: [line: string, masked: string][] = [
  ['  neighbor 192.0.2.1 password hunter2', '  neighbor 192.0.2.1 password <redacted>'],
  ['  neighbor 192.0.2.1 description hunter2', '  neighbor 192.0.2.1 <redacted>'],
  ['network hunter2', '<redacted>'],
  ['router bgp hunter2', '<redacted>'],
  ['hunter2 bfd', '<redacted>'],
  ['bfd no profile hunter2', '<redacted>'],
]
for (const [line, masked] of LINES) test(`masked: ${line}`, () => assert.equal(maskConfiguration(line), masked))

const DAEMON = '2026/01/01 10:00:00.123 informational: BGP: [M59KS-A3ZXZ]'
const OUTPUT: [line: string, masked?: string][] = [
  [' PID is: 7, writing to /etc/frr_reloader/reloader.pid'],
  ['Caught SIGHUP and acquired lock! Reloading FRR..'],
  ['FRR reloaded successfully! 2 seconds'],
  ['% Create the peer-group or interface first'],
  ['line 12: % Unknown command[4]: neighbor 192.0.2.1 port 179'],
  ['line 12: % Command incomplete[27]: key-string hunter2', 'line 12: % Command incomplete[27]: <redacted>'],
  ['% Unknown command: neighbour 192.0.2.1 timers 1 3'],
  ['% Unknown command: neighbour 192.0.2.1 pasword hunter2', '% Unknown command: <redacted>'],
  ['hunter2 % Unknown command: bfd', '<redacted>'],
  [`${DAEMON} 192.0.2.1 went from Established to Clearing`],
  [`${DAEMON} Password hunter2 is too long`, `${DAEMON} <redacted>`],
  [`hunter2 ${DAEMON}`, '<redacted>'],
]
for (const [line, masked] of OUTPUT)
  test(`output of FRR that ${masked ? 'is masked' : 'stays'}: ${line}`, () =>
    assert.equal(maskOutput(line), masked ?? line))
