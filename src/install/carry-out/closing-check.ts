/** Waits until everything works that worked before the change. */
import { objectKey } from '../../core/kubernetes/object.ts'
import { escapeControls } from '../../core/text/controls.ts'
import { shortList } from '../../core/text/words.ts'
import type { ProblemRow } from '../../inspect/status/index.ts'
import { Interrupted, sleep } from '../../ports/index.ts'
import type { Cluster, Status } from '../cluster.ts'
import type { Host } from '../request.ts'
import { addressesIn, type Baseline, failuresIn, keysOf, preemptionsBy } from './baseline.ts'
import { versionOf } from './stuck-pods.ts'

/** Another run would not mend this, but take it for an old problem. */
export class GotWorse extends Error {}

type Target = Pick<Cluster, 'status' | 'downNodes' | 'list' | 'get'>

interface Verdict {
  readonly worse: readonly string[]
  readonly old: readonly string[]
}

const TIMEOUT_MS = 5 * 60_000
/** Old problems get a moment too, because the change may end them, as when Services get their first address. */
const SETTLE_MS = 5000
const AGAIN_MS = 1000

/** Returns the problems that remain from before. @throws GotWorse */
export async function closingCheck(
  { terminal, clock }: Pick<Host, 'terminal' | 'clock'>,
  cluster: Target,
  baseline: Baseline,
): Promise<readonly string[]> {
  const start = clock.monotonic()
  let shown = ''
  for (;;) {
    const { lost, worse, old } = await compare(cluster, baseline)
    const elapsedMs = clock.monotonic() - start
    if (lost.length > 0 || (worse.length > 0 && elapsedMs > TIMEOUT_MS))
      throw new GotWorse(['MetalLB is installed, but this got worse:', ...lost, ...worse].join('\n  '))
    if (worse.length === 0 && (old.length === 0 || elapsedMs > SETTLE_MS)) return old
    const [reason = ''] = worse
    if (reason !== '' && reason !== shown) terminal.print(`waiting: ${reason}`)
    shown = reason
    await sleep(clock, AGAIN_MS)
  }
}

async function compare(cluster: Target, baseline: Baseline): Promise<Verdict & { lost: readonly string[] }> {
  try {
    const [status, downNodes, addresses, preemptions] = await Promise.all([
      cluster.status(),
      cluster.downNodes(),
      addressesIn(cluster),
      preemptionsBy(cluster, baseline.workloads),
    ])
    const victims = preemptions
      .filter(event => !baseline.preemptions.has(versionOf(event)))
      .map(({ involvedObject: { namespace, name = '' } }) => objectKey({ namespace, name }))
    const lost = [
      ...lostAddresses(baseline, addresses),
      ...victims.map(key => `Pod ${key} was preempted, to make room for a Pod of MetalLB`),
    ]
    return { ...judge(baseline, status, downNodes), lost }
  } catch (error) {
    if (error instanceof Interrupted) throw error
    // The API server may come back.
    return { lost: [], worse: [(error as Error).message], old: [] }
  }
}

/** A Service that was deleted meanwhile has lost nothing. */
function lostAddresses({ served }: Baseline, now: ReadonlyMap<string, readonly string[]>): string[] {
  return [...served].flatMap(([key, addresses]) =>
    addresses
      .filter(address => now.get(key)?.includes(address) === false)
      .map(address => `Service ${key} has lost its address ${address}`),
  )
}

/** A node that is not ready is skipped, so its problems are not those of the change. */
export function judge({ served, accepted, failures }: Baseline, status: Status, downNodes: readonly string[]): Verdict {
  const worse: string[] = []
  const old: string[] = []
  for (const problem of failuresIn(status)) {
    if (problem.part === 'services') {
      const harmed = problem.services.filter(key => served.has(key))
      const others = problem.services.filter(key => !served.has(key) && !accepted.has(key))
      if (harmed.length > 0) worse.push(lineOf(problem, harmed))
      if (others.length > 0) old.push(lineOf(problem, others))
      continue
    }
    const nodes = problem.nodes.filter(node => !downNodes.includes(node))
    const isOnlyOnDownNodes = problem.nodes.length > 0 && nodes.length === 0
    const isOld = isOnlyOnDownNodes || keysOf({ ...problem, nodes }).every(key => failures.has(key))
    const list = isOld ? old : worse
    list.push(lineOf(problem, problem.nodes))
  }
  return { worse, old }
}

function lineOf({ summary }: ProblemRow, subjects: readonly string[]): string {
  return escapeControls(subjects.length === 0 ? summary : `${summary} (${shortList(subjects)})`)
}
