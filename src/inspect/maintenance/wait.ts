/** Looks at the cluster again and again until a change has taken effect. */
import { type Clock, isTransient, sleep } from '../../ports/index.ts'
import type { Outcome, Progress } from './progress.ts'

const FIRST_PAUSE_MS = 250
/** Each round lists all Services and their endpoints. */
const MAX_PAUSE_MS = 2000

export interface Waiting {
  /** @throws KubeError */
  readonly look: () => Promise<Progress>
  readonly timeoutMs: number
  readonly onProgress: (progress: Progress, isLast: boolean) => void
  readonly clock: Clock
}

/** The outcome is `waiting` if the time is over. @throws KubeError */
export async function waitForChange({ look, timeoutMs, onProgress, clock }: Waiting): Promise<Progress> {
  const endMs = clock.monotonic() + timeoutMs
  let previous: Progress | undefined
  for (let pauseMs = FIRST_PAUSE_MS; ; pauseMs = Math.min(2 * pauseMs, MAX_PAUSE_MS)) {
    const progress = await look().catch(error => withoutCluster(error, previous))
    const leftMs = endMs - clock.monotonic()
    const isLast = isFinal(progress.outcome, previous?.outcome) || leftMs <= 0
    onProgress(progress, isLast)
    if (isLast) return progress
    previous = progress
    await sleep(clock, Math.min(pauseMs, leftMs))
  }
}

/** A failure must show twice, because a speaker that is just starting or stopping sends no report, like upstream's. */
function isFinal({ kind }: Outcome, previous: Outcome | undefined): boolean {
  return kind === 'done' || (kind !== 'waiting' && kind === previous?.kind)
}

/** The node that reboots may be one that runs the API server. */
function withoutCluster(error: unknown, previous: Progress | undefined): Progress {
  if (!isTransient(error)) throw error
  const { moves = [], stays = [], routes = [] } = previous ?? {}
  return { moves, stays, routes, outcome: { kind: 'waiting', message: `the API server to answer: ${error.message}` } }
}
