import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Fatal } from '../daemon.ts'
import { parseFlags } from '../flags.ts'
import { readDuration, type SpeakerFlags, speakerFlags } from './flags.ts'

function flagsOf(args: string[], env = {}): SpeakerFlags {
  const parsed = parseFlags(speakerFlags, args, env)
  assert.equal(parsed.kind, 'run')
  return parsed.flags
}

const intervalOf = (flags: SpeakerFlags) => readDuration(flags, 'gratuitous-arp-interval')

test('--gratuitous-arp-interval is a duration or a number of seconds, as a flag and in the environment', () => {
  const cases = [
    ['60', 60_000],
    ['60s', 60_000],
    ['1m30s', 90_000],
    ['500ms', 500],
    ['0', 0],
  ] as const
  for (const [text, ms] of cases) {
    assert.equal(intervalOf(flagsOf([`--gratuitous-arp-interval=${text}`])), ms)
    assert.equal(intervalOf(flagsOf([], { METALLB_GRATUITOUS_ARP_INTERVAL: text })), ms)
  }
})

test('--gratuitous-arp-interval refuses what is neither', () => {
  for (const text of ['-1', '-1s', 'soon', '60 s', '1m30'])
    assert.throws(() => intervalOf(flagsOf([`--gratuitous-arp-interval=${text}`])), Fatal, text)
})

test('--arp-frames-per-second tells "not set" from every number', () => {
  assert.equal(flagsOf([])['arp-frames-per-second'], undefined)
  assert.equal(flagsOf(['--arp-frames-per-second=0'])['arp-frames-per-second'], 0)
  assert.equal(flagsOf([], { METALLB_ARP_FRAMES_PER_SECOND: '9' })['arp-frames-per-second'], 9)
})
