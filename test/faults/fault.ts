/** A fault of the catalogue, and whether `metallbctl diagnose` names it. */
import type { Diagnosis, Scene, Undo } from './scene.ts'

export interface Expected {
  /** Default: `fail`. */
  readonly status?: 'fail' | 'unknown' | 'warn' | 'pass'
  readonly phase?: string
  /** The cause, in the sentence on top. */
  readonly says: RegExp
}

export interface Fault extends Expected {
  readonly name: string
  readonly provoke: (scene: Scene) => Promise<Undo>
  /** The Service that suffers. Default: `web`. */
  readonly service?: string
  /** The words after `diagnose`, where it is not asked about a Service. */
  readonly ask?: readonly string[]
  /** CI provokes it each time. */
  readonly isInCi?: boolean
}

export const HEALTHY: Expected = { status: 'pass', says: /^no problem was found/ }

export interface Outcome {
  readonly isRight: boolean
  readonly verdict: Diagnosis['verdict']
  /** How long the last diagnosis took. */
  readonly tookMs: number
}

/** `meanwhile` is called with the words after `diagnose`, before the fault is repaired. */
export async function tryFault(
  scene: Scene,
  fault: Fault,
  meanwhile?: (words: readonly string[]) => Promise<void>,
): Promise<Outcome> {
  const undo = await fault.provoke(scene)
  try {
    const words = fault.ask ?? ['service', `default/${fault.service ?? 'web'}`]
    const outcome = await namedRightly(scene, words, fault)
    await meanwhile?.(words)
    return outcome
  } finally {
    await undo()
  }
}

/** A fault takes a moment to reach every process, and so does its repair; on a busy machine this is long. */
const PATIENCE_MS = Number(process.env.PATIENCE_MS ?? 90_000)

/** Asks until the verdict is the expected one, or for too long. */
export async function namedRightly(scene: Scene, words: readonly string[], expected: Expected): Promise<Outcome> {
  const { status = 'fail', phase, says } = expected
  const end = performance.now() + PATIENCE_MS
  for (;;) {
    const start = performance.now()
    const { verdict } = await scene.diagnose(words)
    const tookMs = performance.now() - start
    const isRight = verdict.status === status && verdict.phase === phase && says.test(verdict.summary)
    if (isRight || performance.now() > end) return { isRight, verdict, tookMs }
  }
}
