/** Replays transcripts.txt. */
import assert from 'node:assert/strict'
import { type Replay, testTranscripts } from '../../../testing/system/transcripts.ts'
import { ALONE } from '../membership/index.ts'
import { conductOf } from './conduct.ts'
import { type Effect, type Facts, INITIAL, type Input } from './state.ts'
import { nextStepMs, step } from './step.ts'

const HEALTHY: Facts = {
  ...ALONE,
  isAnotherActive: true,
  nowMs: 0,
  stalledMs: 0,
  joined: true,
  minority: undefined,
  links: [],
  hasLostAddress: false,
  hasLostCarrier: false,
  areWatchesBehind: false,
  isShortOfCpu: false,
  hasLostRouters: false,
  failsCheck: false,
  holdDownMs: 0,
}

function parseFact(word: string): Partial<Facts> {
  const [name, value] = word.split('=') as [string, string]
  if (name === 'link')
    return { links: [{ name: 'eth0', carrier: value !== 'down', isSilent: value === 'silent' || undefined }] }
  if (name === 'usable') return { usableInterfaces: value === '' ? [] : [value] }
  if (name === 'minority') return { minority: value === 'true' ? { seen: 2, expected: 5 } : undefined }
  assert.ok(name in HEALTHY, `no fact is named ${name}`)
  return { [name]: name === 'reach' ? value : JSON.parse(value) }
}

class LifecycleReplay implements Replay {
  #state = INITIAL
  #facts = HEALTHY
  readonly #effects: Effect[] = []

  /** A line with only a time causes no step, so it tests the timers. */
  run(nowMs: number, text: string): string {
    const words = text === '' ? [] : text.split(' ')
    while (nextStepMs(this.#state, this.#facts) <= nowMs) this.#step({ nowMs: nextStepMs(this.#state, this.#facts) })
    const changes = words.filter(word => word.includes('=')).map(parseFact)
    const input = words.filter(word => !word.includes('=')).join(' ') || 'look'
    if (words.length > 0) this.#step(Object.assign({ nowMs }, ...changes), input as Input)
    return this.#describe()
  }

  #step(change: Partial<Facts>, input: Input = 'look'): void {
    const facts = { ...this.#facts, ...change }
    const [state, effects] = step(this.#state, facts, input)
    this.#state = state
    this.#facts = effects.includes('reopen watches') ? { ...facts, areWatchesBehind: true } : facts
    this.#effects.push(...effects)
  }

  #describe(): string {
    const conduct = conductOf(this.#state, this.#facts)
    const { name, waitsForOthers, pausedLinks, heldRoutes, standing } = conduct
    const flags = {
      waits: waitsForOthers,
      paused: pausedLinks.length > 0,
      [`holds ${heldRoutes} routes`]: heldRoutes !== 'none',
      outdated: conduct.isOutdated,
      ...standing,
    }
    const set = Object.entries(flags).flatMap(([flag, isSet]) => (isSet ? flag : []))
    return [name, ...set, ...this.#effects.splice(0)].join('; ')
  }
}

testTranscripts(new URL('transcripts.txt', import.meta.url), () => new LifecycleReplay())
