/** What `drain`, `undrain` and `move` have in common: their flags, and how they wait and end. */
import { systemClock as clock } from '../../../adapters/system/clock.ts'
import { formatProblem } from '../../../core/config/index.ts'
import { type Facts, type Progress, Situation, shortList } from '../../../inspect/maintenance/index.ts'
import { EXIT, type Flags, type Given } from '../command.ts'
import { DECISION_FLAGS, decisionOptions } from '../decision-flags.ts'
import { secondsOf } from '../duration.ts'
import { Failed } from '../failure.ts'
import { installationIn } from '../installation.ts'
import { openCluster } from '../live.ts'
import { CLUSTER, OUTPUT, SPEAKERS } from '../shared-flags.ts'
import type { CommandName } from '../summaries.ts'
import { type Installation, readFacts } from './facts.ts'
import { plain } from './text.ts'
import { waitForChange } from './wait.ts'

export const MAINTENANCE_FLAGS = {
  timeout: { type: 'string', default: '5m', value: 'DURATION', help: 'how long to wait; the change stays after that' },
  ...CLUSTER,
  ...SPEAKERS,
  ...DECISION_FLAGS,
  ...OUTPUT,
} as const satisfies Flags

type Values = Given<typeof MAINTENANCE_FLAGS>['values']

const EXIT_CODES = {
  done: EXIT.ok,
  waiting: EXIT.failed,
  blocked: EXIT.failed,
  unknown: EXIT.unknown,
} as const

export interface Change {
  /** Throws Failed if the change must not be made. */
  check(before: Situation): void
  /** Returns a sentence that says what was changed. */
  apply(kube: Installation['kube']): Promise<string>
  progress(before: Situation, now: Situation): Progress
}

/**
 * Makes the change and waits. `given` is the namespace of MetalLB. Exit codes: 0 done; 1 refused, or not done in time; 2 not known
 * whether it is done; 3 usage; 4 no cluster, or a right is missing.
 */
export async function changeAndWait(
  command: CommandName,
  change: Change,
  values: Values,
  given: string | undefined,
): Promise<number> {
  const timeoutMs = 1000 * secondsOf('timeout', values.timeout)
  const { access, kube } = await openCluster(values)
  const installation = { access, kube, namespace: await installationIn(given, kube) }
  const look = async () => situationOf(await readFacts(installation, values), values)
  const print = (text: string) => values.output === 'text' && process.stdout.write(text)
  const complain = (text: string) => process.stderr.write(`metallbctl ${command}: ${plain(text)}\n`)
  const before = await look()
  change.check(before)
  print(`${plain(await change.apply(kube))}\n`)
  if (before.facts.speakers.length === 0) complain(`warning: ${unaskedText(before.facts)}`)
  const progress = await waitForChange({
    look: async () => change.progress(before, await look()),
    timeoutMs,
    print,
    clock,
  })
  const { kind, message } = progress.outcome
  if (values.output === 'json') process.stdout.write(`${JSON.stringify(progress, null, 2)}\n`)
  if (kind === 'done') print(`${plain(message)}\n`)
  else complain(kind === 'waiting' ? `after ${values.timeout} still waiting for ${message}` : message)
  return EXIT_CODES[kind]
}

/** @throws Failed */
export function situationOf(facts: Facts, values: Values): Situation {
  const situation = Situation.of(facts, decisionOptions(values))
  if (situation instanceof Situation) return situation
  const { problems } = situation
  const message = 'the configuration is not valid, so it is not known what the speakers should announce'
  throw new Failed(plain(`${message}: ${shortList(problems.map(formatProblem))}`), { problems })
}

/** @throws Failed */
export function requireNode(node: string, { state }: Situation): void {
  if (state.nodes.has(node)) return
  throw new Failed(plain(`there is no node ${node}; the cluster has ${shortList([...state.nodes.keys()].sort())}`))
}

function unaskedText({ silent: [first] }: Facts): string {
  const why = first?.error ?? 'no speaker Pod is known'
  const assumed = 'that all speakers are of this release and have the flags given here, and that kube-proxy is healthy'
  return `the speakers cannot be asked (${why}), so ServiceL2Status objects are used, and it is assumed ${assumed}`
}
