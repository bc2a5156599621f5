/** What `drain`, `undrain`, `move` and `spread` have in common: their flags, and how they wait and end. */

import { escapeControls } from '../../../core/text/controls.ts'
import { nodeAgentsOf } from '../../../inspect/explain/index.ts'
import { type Change, type Facts, readFacts, situationOf, waitForChange } from '../../../inspect/maintenance/index.ts'
import { EXIT, type Flags, type Given } from '../command.ts'
import { DECISION_FLAGS, decisionOptions } from '../decision-flags.ts'
import { secondsOf } from '../duration.ts'
import { openInstallation } from '../installation.ts'
import { CLUSTER, OUTPUT, SPEAKERS } from '../shared-flags.ts'
import type { CommandName } from '../summaries.ts'
import { progressPrinter } from './text.ts'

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

/**
 * Makes the change and waits. `given` is the namespace of MetalLB. Exit codes: 0 done; 1 refused, or not done in time;
 * 2 not known whether it is done; 3 usage; 4 no cluster, or a permission is missing.
 */
export async function changeAndWait(
  command: CommandName,
  change: Change,
  values: Values,
  given: string | undefined,
): Promise<number> {
  const timeoutMs = 1000 * secondsOf('timeout', values.timeout)
  const live = await openInstallation(values, given)
  const look = async () => situationOf(await readFacts(live), decisionOptions(values))
  const print = (text: string) => values.output === 'text' && process.stdout.write(text)
  const complain = (text: string) => process.stderr.write(`metallbctl ${command}: ${escapeControls(text)}\n`)
  const before = await look()
  change.check(before)
  for (const { message } of nodeAgentsOf(before.facts.cluster).problems) complain(`warning: ${message}`)
  print(`${escapeControls(await change.apply(live.kube))}\n`)
  if (before.facts.speakers.length === 0) complain(`warning: ${notQueriedText(before.facts)}`)
  const progress = await waitForChange({
    look: async () => change.progress(before, await look(), live.speakers),
    timeoutMs,
    onProgress: progressPrinter(print),
    clock: live.clock,
  })
  const { kind, message } = progress.outcome
  if (values.output === 'json') process.stdout.write(`${JSON.stringify(progress, null, 2)}\n`)
  if (kind === 'done') print(`${escapeControls(message)}\n`)
  else complain(kind === 'waiting' ? `after ${values.timeout} still waiting for ${message}` : message)
  return EXIT_CODES[kind]
}

function notQueriedText({ silent: [first] }: Facts): string {
  const why = first?.error ?? 'no speaker Pod is known'
  const assumed =
    'that all speakers are of this release and have the flags of their Pods or those given here, ' +
    'and that kube-proxy is healthy'
  return `the speakers cannot be queried (${why}), so ServiceL2Status objects are used, and it is assumed ${assumed}`
}
