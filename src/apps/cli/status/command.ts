/** `metallbctl status`: the problems that the cluster reports, each with its cause. */
import { setTimeout as pause } from 'node:timers/promises'
import { timeoutSignal } from '../../../adapters/system/clock.ts'
import { print, printError } from '../../../adapters/system/terminal.ts'
import { escapeControls } from '../../../core/text/controls.ts'
import { unreadTexts } from '../../../inspect/source/index.ts'
import { forecastSummaryOf, statusOf } from '../../../inspect/status/index.ts'
import { KubeError } from '../../../ports/index.ts'
import { type Command, EXIT, type Flags, type Given, UsageError } from '../command.ts'
import { decisionOptions } from '../decision-flags.ts'
import { secondsOf } from '../duration.ts'
import { documentOf, interruption, isForPrograms, LISTING_FLAGS, labelTestOf } from '../listing.ts'
import { exitCodeFor } from '../report.ts'
import { runCommand } from '../run-command.ts'
import { openSource } from '../source.ts'
import { type Shown, statusText } from './text.ts'

const FLAGS = {
  wait: { type: 'boolean', default: false, help: 'wait until nothing fails' },
  timeout: { type: 'string', default: '5m', value: 'DURATION', help: 'how long --wait waits' },
  namespace: { type: 'string', short: 'n', value: 'NAME', help: 'check only the Services of this namespace' },
  ...LISTING_FLAGS,
} as const satisfies Flags

type Values = Given<typeof FLAGS>['values']

const AGAIN_MS = 1000

/** Exit codes: 0 nothing fails; 1 something does; 2 a part is not known; 3 usage; 4 no cluster. */
export const STATUS: Command<typeof FLAGS> = {
  name: 'status',
  forms: ['[-n NAMESPACE] [-l LABELS]', '--wait [--timeout DURATION]', '-f BUNDLE|FILE|DIR|-…'],
  examples: ['-n shop', '--wait --timeout 2m'],
  flags: FLAGS,
  async run({ values, positionals }) {
    const { wait, watch, file } = values
    if (positionals.length > 0) throw new UsageError(`unexpected argument "${positionals[0]}"`)
    if (wait && watch) throw new UsageError('give --wait or --watch, not both')
    if (file && (wait || watch)) throw new UsageError('--wait and --watch need a running cluster, and take no files')
    if (watch) return await keepShowing(values)
    const shown = wait ? await waitUntilSettled(values) : await look(values)
    print(textOf(shown, values))
    return exitCodeFor(shown.summary)
  },
}

export const statusCommand = (args: readonly string[]) => runCommand(STATUS, args)

/** Begins anew each time: while MetalLB is being installed, its namespace and its kinds appear. */
async function look(values: Values): Promise<Shown> {
  const labels = labelTestOf(values.selector)
  const source = await openSource(values, values['metallb-namespace'])
  // `-n metallb-system` is typed out of habit, and must not hide the Services.
  const isAll = values['all-namespaces'] || values.namespace === source.namespace
  const namespace = isAll ? undefined : values.namespace
  const observed = await source.observe({ namespace, labels })
  const options = decisionOptions(values)
  const status = statusOf(observed, options)
  const { summary, problems, pools, routers } = status
  return {
    namespace: source.namespace,
    selection: isAll && !labels ? undefined : { namespace, selector: values.selector },
    summary,
    ifNodeDies: forecastSummaryOf(observed, status, options),
    problems,
    pools,
    routers,
    unread: unreadTexts(observed.cluster),
  }
}

function textOf(shown: Shown, { output, watch }: Values): string {
  if (isForPrograms(output)) return documentOf(shown, output, watch)
  return statusText(shown, { isComplete: output === 'wide', width: process.stdout.columns })
}

/** Calls `step` until it returns true or the signal aborts. An API server that is unreachable may come back. */
async function repeat(values: Values, signal: AbortSignal, step: (result: Shown | KubeError) => boolean) {
  for (;;) {
    const began = performance.now()
    const result = await look(values).catch(error => (error instanceof KubeError ? error : Promise.reject(error)))
    // In a large cluster the API server gets as much rest as it had work.
    const rest = Math.max(AGAIN_MS, performance.now() - began)
    if (step(result) || (await pause(rest, false, { signal }).catch(() => true))) return result
  }
}

/** @throws KubeError if the API server did not answer at the end */
async function waitUntilSettled(values: Values): Promise<Shown> {
  const timeout = timeoutSignal(1000 * secondsOf('timeout', values.timeout))
  let said = ''
  const last = await repeat(values, timeout, result => {
    const reason = result instanceof KubeError ? result.message : obstacleIn(result)
    if (reason !== undefined && reason !== said) printError(`waiting: ${escapeControls(reason)}\n`)
    said = reason ?? ''
    return reason === undefined
  })
  if (last instanceof KubeError) throw last
  if (said !== '') printError(`metallbctl status: gave up after ${values.timeout}\n`)
  return last
}

/** Of what is not known only a new session is worth waiting for. Waiting grants no permission. */
function obstacleIn({ problems, unread }: Shown): string | undefined {
  const mayBeReported = (code: string) => code === 'sessionNotReported' && !unread.includes('bgpsessionstates')
  return problems.find(({ status, code }) => status === 'fail' || mayBeReported(code))?.summary
}

async function keepShowing(values: Values): Promise<number> {
  let before = ''
  await repeat(values, interruption(), result => {
    const isLost = result instanceof KubeError
    const text = isLost ? `metallbctl status: ${escapeControls(result.message)}\n` : textOf(result, values)
    const time = isForPrograms(values.output) ? '' : `${before && '\n'}${new Date().toISOString().slice(11, 19)}\n`
    if (text !== before && isLost) printError(text)
    else if (text !== before) print(time + text)
    before = text
    return false
  })
  return EXIT.ok
}
