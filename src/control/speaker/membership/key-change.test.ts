import assert from 'node:assert/strict'
import { test } from 'node:test'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { FakeLog } from '../../../testing/system/fake-log.ts'
import { KeyChange } from './key-change.ts'

/** Each letter is a key, and the first is the one to send with. */
const secretsOf = (letters: string) => [...letters].map(letter => Uint8Array.of(letter.charCodeAt(0)))

function aSpeaker(clock: FakeClock, letters: string) {
  const speaker = {
    keys: letters,
    change: new KeyChange({
      secrets: secretsOf(letters),
      apply: secrets => {
        speaker.keys = String.fromCharCode(...secrets.map(([code]) => code!))
      },
      clock,
      log: new FakeLog(),
    }),
  }
  return speaker
}

test('a new key is accepted at once and sent with after two minutes, and the old one is accepted for four', () => {
  const clock = new FakeClock()
  const speaker = aSpeaker(clock, 'a')
  const keysAfter = (ms: number) => {
    speaker.change.set(secretsOf('b')) // reading the same files again delays nothing
    clock.advance(ms)
    return speaker.keys
  }
  assert.deepEqual([0, 119_999, 1, 119_999, 1].map(keysAfter), ['ab', 'ab', 'ba', 'ba', 'b'])
})

test('a key that has been in the Secret for two minutes is sent with at once', () => {
  const clock = new FakeClock()
  const speaker = aSpeaker(clock, 'a')
  speaker.change.set(secretsOf('ab'))
  clock.advance(120_000)
  speaker.change.set(secretsOf('ba'))
  clock.advance(0)
  assert.equal(speaker.keys, 'ba')
})

/** The contents of the Secret, one after the other. It has the key `a` before. */
const EDITS = [['b'], ['b', 'c'], ['b', 'a'], ['b', 'a', 'b'], ['ab', 'ba', 'b'], ['ba', 'b']]

for (const edits of EDITS)
  test(`two speakers always read each other's packets while the Secret becomes ${edits.join(', ')}`, () => {
    for (const apartS of [1, 60, 119, 121, 200, 250, 400])
      for (const lateS of [1, 60, 119]) {
        const clock = new FakeClock()
        const [early, late] = [aSpeaker(clock, 'a'), aSpeaker(clock, 'a')]
        for (const [index, letters] of edits.entries()) {
          clock.after(index * apartS * 1000, () => early.change.set(secretsOf(letters)))
          clock.after((index * apartS + lateS) * 1000, () => late.change.set(secretsOf(letters)))
        }
        for (let second = 0; second < 1200; second++) {
          clock.advance(1000)
          const understand = early.keys.includes(late.keys[0]!) && late.keys.includes(early.keys[0]!)
          assert.ok(understand, `${early.keys} and ${late.keys} at ${second} s, edits ${apartS} s apart`)
        }
        assert.deepEqual([early.keys, late.keys], [edits.at(-1), edits.at(-1)])
      }
  })
