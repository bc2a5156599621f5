/** Compares the results with their targets, and prints them. */
import { table } from '../../src/adapters/system/terminal.ts'
import { type Case, isKeepalived, nodeGoesOn, waitsForKubernetes } from './cases.ts'
import { CONNECTIONS, type Result, type Run, TIMEOUT_MS } from './measure.ts'

/** Limits for the time of the last failure. */
const LIMITS_MS = { kill: 700, carrier: 500, drain: 700 } as const
const REMOVAL_LIMIT_MS = 3000
const FAST_LIMITS_MS = { median: 100, max: 150 } as const
/** A client that sent nothing for longer than this has missed too much. */
const CLIENT_PAUSE_MS = 50

interface Verdict {
  readonly target: string
  /** Undefined if it is not known. */
  readonly met: boolean | undefined
}

/** Undefined for a case without a target. */
export function verdictOf(result: Result): Verdict | undefined {
  const verdict = compare(result)
  return verdict?.met && result.runs.some(hasPaused) ? { target: verdict.target, met: undefined } : verdict
}

/** By default an address waits out a pause, and must still move sooner than with upstream. */
const UPSTREAM_MS = 5000

const hasPaused = ({ clientPauseMs }: Run): boolean => clientPauseMs > CLIENT_PAUSE_MS

function compare(result: Result): Verdict | undefined {
  const { balancer, scenario, nodes, policy, runs } = result
  if (nodeGoesOn(scenario))
    return { target: 'none fails or breaks', met: runs.every(({ failed, broken }) => failed + broken === 0) }
  if (isKeepalived(result) || waitsForKubernetes(result)) return undefined
  const { median, max } = summaryOf(runs.map(({ lastFailureMs }) => lastFailureMs))
  if (policy === 'Cluster') return { target: `< ${REMOVAL_LIMIT_MS}`, met: max < REMOVAL_LIMIT_MS }
  if (balancer === 'metallb' && scenario === 'kill') return { target: `< ${UPSTREAM_MS}`, met: max < UPSTREAM_MS }
  if (balancer !== 'metallb-fast' || scenario !== 'kill' || nodes < 3)
    return { target: `< ${LIMITS_MS[scenario]}`, met: max < LIMITS_MS[scenario] }
  return {
    target: `≤ ${FAST_LIMITS_MS.median} / ${FAST_LIMITS_MS.max}`,
    met: median <= FAST_LIMITS_MS.median && max <= FAST_LIMITS_MS.max,
  }
}

export const titleOf = ({ balancer, scenario, nodes, addresses, policy }: Case): string =>
  `${balancer}, ${scenario}, ${nodes} nodes, ${addresses} ${addresses === 1 ? 'address' : 'addresses'}, ${policy}`

export function report(results: readonly Result[], rate: number): string {
  const head = [
    'median / maximum',
    'runs',
    'failed requests',
    'last failure, ms',
    'ARP table updated, ms',
    `broken of ${CONNECTIONS} connections`,
    'target',
    '',
  ]
  return [
    `${rate} requests a second, to all addresses in turn`,
    table([head, ...results.map(rowOf)]),
    ...results.flatMap(result => notesOf(result).map(note => `${titleOf(result)}: ${note}`)),
  ].join('\n')
}

function rowOf(result: Result): string[] {
  const { runs } = result
  const verdict = verdictOf(result)
  const moved = runs.flatMap(({ movedMs }) => movedMs ?? [])
  return [
    titleOf(result),
    String(runs.length),
    cellOf(runs.map(({ failed }) => failed)),
    cellOf(runs.map(({ lastFailureMs }) => lastFailureMs)),
    moved.length === runs.length ? cellOf(moved) : '',
    cellOf(runs.map(({ broken }) => broken)),
    ...(verdict === undefined ? [] : [verdict.target, wordOf(verdict)]),
  ]
}

function wordOf({ met }: Verdict): string {
  if (met === undefined) return 'not known'
  return met ? 'met' : 'MISSED'
}

function notesOf({ scenario, runs, idleCpuMs }: Result): string[] {
  const notes: string[] = []
  const unrecovered = runs.filter(({ recovered }) => !recovered).length
  const late = runs.reduce((sum, run) => sum + run.late, 0)
  const paused = runs.filter(hasPaused).length
  if (paused > 0)
    notes.push(`the machine is busy: in ${paused} runs the client paused for more than ${CLIENT_PAUSE_MS} ms`)
  if (unrecovered > 0) notes.push(`requests still failed at the end of ${unrecovered} runs`)
  if (late > 0) notes.push(`${late} responses took longer than ${TIMEOUT_MS} ms`)
  if (idleCpuMs !== undefined) notes.push(`idle, ${idleCpuMs} ms of CPU time in a minute`)
  if (nodeGoesOn(scenario))
    for (const { errors } of runs)
      for (const [error, count] of Object.entries(errors)) notes.push(`${count} × ${error}`)
  return notes
}

function cellOf(values: readonly number[]): string {
  const { median, max } = summaryOf(values)
  return `${median} / ${max}`
}

function summaryOf(values: readonly number[]): { median: number; max: number } {
  const sorted = values.toSorted((a, b) => a - b)
  return { median: sorted[Math.floor(sorted.length / 2)]!, max: sorted.at(-1)! }
}
