/** A fault of the catalogue, and whether `metallbctl diagnose` names it when it is run once. */
import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import { eventually } from '../framework/eventually.ts'
import type { Diagnosis, Scene, Undo } from './scene.ts'
import { requestFails, type Symptom } from './symptoms.ts'

export interface Expected {
  /** Default: `fail`. */
  readonly status?: 'fail' | 'unknown' | 'warn' | 'pass'
  /** Any, if absent. */
  readonly phase?: string
  /** The cause, in the sentence on top. */
  readonly says?: RegExp
  /** There, or in the next step, the possible causes, or what remains to be tested outside the cluster. */
  readonly advises?: RegExp
}

export interface Fault<S extends Scene = Scene> extends Expected {
  readonly name: string
  readonly provoke: (scene: S) => Promise<Undo>
  /** Default: a request of the client fails. */
  readonly shows?: Symptom
  /** The Service that suffers. Default: `web`. */
  readonly service?: string
  /** The argument of `--client`. */
  readonly client?: string
  /** The words after `diagnose`, where it is not asked about a Service. */
  readonly ask?: readonly string[]
  /** Why it cannot be provoked on this machine. */
  readonly skip?: string | false
}

export const HEALTHY: Expected = { status: 'pass', says: /^no problem was found/ }

export interface Outcome {
  readonly isRight: boolean
  readonly verdict: Diagnosis['verdict']
  readonly checks: Diagnosis['checks']
  readonly tookMs: number
}

/** The time in which a user who has seen the symptom types the command. */
const TYPING_MS = 3000

/** `meanwhile` is called with the words after `diagnose`, before the fault is repaired. */
export async function tryFault<S extends Scene>(
  scene: S,
  fault: Fault<S>,
  meanwhile?: (words: readonly string[]) => Promise<void>,
): Promise<Outcome> {
  const { service = 'web', client, shows = requestFails } = fault
  const undo = await fault.provoke(scene)
  try {
    await shows(scene, service)
    await sleep(TYPING_MS)
    const words = fault.ask ?? ['service', `default/${service}`, ...(client ? ['--client', client] : [])]
    const outcome = await askOnce(scene, words, fault)
    await meanwhile?.(words)
    return outcome
  } finally {
    await undo()
  }
}

export async function askOnce(scene: Scene, words: readonly string[], expected: Expected): Promise<Outcome> {
  const start = performance.now()
  const { verdict, checks } = await scene.diagnose(words)
  const { status = 'fail', phase = verdict.phase, says = /./, advises = /^/ } = expected
  const isRight =
    verdict.status === status &&
    verdict.phase === phase &&
    says.test(verdict.summary) &&
    advises.test([verdict.summary, ...adviceIn(verdict)].join('\n'))
  return { isRight, verdict, checks, tookMs: performance.now() - start }
}

export function expectRight({ isRight, verdict, checks }: Outcome): void {
  assert.ok(isRight, JSON.stringify({ verdict, checks }))
}

/** Status objects and the speakers' lists of members follow a start or a repair later than the traffic does. */
export function becomesHealthy(scene: Scene, ...words: string[]): Promise<void> {
  return eventually(async () => expectRight(await askOnce(scene, words, HEALTHY)))
}

export function adviceIn({ fix, candidates = [], outside = [] }: Diagnosis['verdict']): string[] {
  return [...(fix === undefined ? [] : [fix]), ...candidates.map(({ cause }) => cause), ...outside]
}
