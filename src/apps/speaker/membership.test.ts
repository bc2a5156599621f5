import assert from 'node:assert/strict'
import { test } from 'node:test'
import { whyNoLinux } from '../../../test/framework/skip.ts'
import { systemClock as clock } from '../../adapters/system/clock.ts'
import { openUdp } from '../../adapters/system/udp.ts'
import { pods } from '../../api/index.ts'
import { FakeKube } from '../../testing/kubernetes/fake-kube.ts'
import { FakeLog } from '../../testing/system/fake-log.ts'
import { FakeMetrics } from '../../testing/system/fake-metrics.ts'
import { FakeRandom } from '../../testing/system/fake-random.ts'
import { Fatal, type Platform } from '../daemon.ts'
import { parseFlags } from '../flags.ts'
import { readPauseWaitMs } from './detection-time.ts'
import { type SpeakerFlags, speakerFlags } from './flags.ts'
import { linuxHost } from './linux.ts'
import { checkMembership, composeMembership } from './membership.ts'
import type { Host } from './platform.ts'

const MEMBERLIST = ['--ml-bindaddr=192.0.2.1', '--ml-labels=app=metallb']

for (const flag of ['--require-majority', '--hold-down=30s', '--fast-failover'])
  test(`${flag} is refused without memberlist`, () => {
    const check = (...flags: string[]) => checkMembership(parse([flag, ...flags]))
    const name = /[a-z-]+[a-z]/.exec(flag)![0].replace(/^--/, '')
    for (const some of [[], MEMBERLIST.slice(0, 1), MEMBERLIST.slice(1)])
      assert.throws(
        () => check(...some),
        (error: Fatal) => error instanceof Fatal && error.fields.error === `${name} needs ml-bindaddr and ml-labels`,
      )
    check(...MEMBERLIST)
  })

test('--fast-failover is refused without heartbeats', () => {
  const flags = [...MEMBERLIST, '--heartbeat-port=0']
  assert.throws(
    () => checkMembership(parse([...flags, '--fast-failover'])),
    (error: Fatal) => error instanceof Fatal && error.fields.error === 'fast-failover needs heartbeats',
  )
  checkMembership(parse(flags))
})

test('--failure-detection-time needs heartbeats, a time in its range, and no --fast-failover', () => {
  const check = (time: string, ...flags: string[]) =>
    checkMembership(parse([`--failure-detection-time=${time}`, ...flags]))
  for (const time of ['400ms', '30s']) check(time, ...MEMBERLIST)
  for (const time of ['399ms', '31s', 'soon']) assert.throws(() => check(time, ...MEMBERLIST), Fatal)
  for (const flag of ['--heartbeat-port=0', '--fast-failover'])
    assert.throws(() => check('2s', ...MEMBERLIST, flag), Fatal)
  assert.throws(() => check('2s'), Fatal)
})

test('without these flags, memberlist may be off', () => checkMembership(parse(['--hold-down=0'])))

test('an invalid duration for hold-down is refused', () => {
  assert.throws(() => checkMembership(parse(['--hold-down=soon'])), Fatal)
})

/** The parts of a platform that the membership uses. */
function platform(flags: SpeakerFlags): Platform<SpeakerFlags> {
  const [kube, log, metrics] = [new FakeKube(), new FakeLog(), new FakeMetrics()]
  const informers = { of: () => kube.informer(pods) }
  const fakes = { flags, log, metrics, informers, namespace: 'm', clock, random: new FakeRandom() }
  return fakes as unknown as Platform<SpeakerFlags>
}

for (const [flags, detectionMs, pauseWaitMs] of [
  [[], 400, 3600],
  [['--failure-detection-time=400ms'], 400, undefined],
  [['--failure-detection-time=10s'], 10_000, undefined],
  [['--fast-failover'], 400, undefined],
] as const)
  test(`the detection time with the flags [${flags}], and whether some addresses wait longer`, t => {
    const createHeartbeats = t.mock.fn((_options: { detectionMs?: number }) => undefined)
    const given = platform(parse([...MEMBERLIST, ...flags]))
    composeMembership({ ...given, host: { createHeartbeats } as unknown as Host })
    assert.equal(createHeartbeats.mock.calls[0]!.arguments[0].detectionMs, detectionMs)
    assert.equal(readPauseWaitMs(given.flags), pauseWaitMs)
  })

/** An address that no other test process uses. */
const LOOPBACK = `127.${process.pid >> 16}.${(process.pid >> 8) & 255}.${process.pid & 255}`

for (const [what, flag, other, why] of [
  ['memberlist', 'ml-bindport', 'heartbeat-port=0', /EADDRINUSE/],
  ['heartbeats', 'heartbeat-port', 'ml-bindport=', /heartbeats: UDP port \d+: bind: EADDRINUSE/],
] as const)
  test(`a port of ${what} that is in use ends the start, and the error names it`, { skip: whyNoLinux() }, async t => {
    const taken = await openUdp({ address: LOOPBACK, port: 0 })
    t.after(() => taken.close())
    const flags = parse([
      `--ml-bindaddr=${LOOPBACK}`,
      '--ml-labels=a=b',
      '--node-name=a',
      `--${flag}=${taken.port}`,
      `--${other}`,
    ])
    const given = platform(flags)
    const { tasks } = composeMembership({ ...given, host: await linuxHost(given) })
    const membership = tasks.at(-1)!
    await assert.rejects(
      async () => membership.start(),
      (error: Fatal) => {
        assert.ok(error instanceof Fatal, String(error))
        assert.equal(error.fields.msg, 'failed to create memberlist')
        assert.match(String(error.fields.error), why)
        return true
      },
    )
    await membership.stop()
  })

function parse(args: string[]): SpeakerFlags {
  const parsed = parseFlags(speakerFlags, args, {})
  if (parsed.kind !== 'run') throw new Error(JSON.stringify(parsed))
  return parsed.flags
}
