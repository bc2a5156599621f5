/** Looks at the cluster again and again until a change has taken effect. */
import type { Outcome, Progress } from '../../../inspect/maintenance/index.ts'
import { type Clock, isTransient } from '../../../ports/index.ts'
import { changesText, plain } from './text.ts'

const FIRST_PAUSE_MS = 250
/** Each round lists all Services and their endpoints. */
const LONGEST_PAUSE_MS = 2000

export interface Waiting {
  /** @throws KubeError */
  readonly look: () => Promise<Progress>
  readonly timeoutMs: number
  readonly print: (text: string) => void
  readonly clock: Clock
}

/** Prints what moves, and what it waits for. The outcome is `waiting` if the time is over. @throws KubeError */
export async function waitForChange({ look, timeoutMs, print, clock }: Waiting): Promise<Progress> {
  const endMs = clock.monotonic() + timeoutMs
  let previous: Progress | undefined
  let hasShownChanges = false
  for (let pauseMs = FIRST_PAUSE_MS; ; pauseMs = Math.min(2 * pauseMs, LONGEST_PAUSE_MS)) {
    const progress = await look().catch(error => withoutCluster(error, previous))
    const changes: string = hasShownChanges ? '' : changesText(progress)
    if (changes !== '') print(changes)
    hasShownChanges ||= changes !== ''
    const { outcome } = progress
    const leftMs = endMs - clock.monotonic()
    if (isFinal(outcome, previous?.outcome) || leftMs <= 0) return progress
    if (outcome.kind === 'waiting' && outcome.message !== previous?.outcome.message)
      print(`waiting for ${plain(outcome.message)}\n`)
    previous = progress
    await new Promise<void>(resolve => clock.after(Math.min(pauseMs, leftMs), resolve))
  }
}

/** A failure must show twice, because a speaker that is just starting or stopping looks like one of an earlier release. */
function isFinal({ kind }: Outcome, previous: Outcome | undefined): boolean {
  return kind === 'done' || (kind !== 'waiting' && kind === previous?.kind)
}

/** The node that reboots may be one that runs the API server. */
function withoutCluster(error: unknown, previous: Progress | undefined): Progress {
  if (!isTransient(error)) throw error
  const { moves = [], stays = [], routes = [] } = previous ?? {}
  return { moves, stays, routes, outcome: { kind: 'waiting', message: `the API server to answer: ${error.message}` } }
}
