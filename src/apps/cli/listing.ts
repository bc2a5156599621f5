/** What `status` and `get` have in common: kubectl's flags, its formats, and the bar of a pool. */
import { stringify } from 'yaml'
import type { Style } from '../../adapters/system/terminal.ts'
import { type LabelTest, parseLabelSelector } from '../../core/kubernetes/selector-text.ts'
import { NEARLY_FULL_PERCENT, type PoolRow } from '../../inspect/status/index.ts'
import { type Flags, UsageError } from './command.ts'
import { DECISION_FLAGS } from './decision-flags.ts'
import { CLUSTER, FILES, INSTALLATION, OUTPUT, SPEAKERS } from './shared-flags.ts'

export const LISTING_FLAGS = {
  'all-namespaces': { type: 'boolean', short: 'A', default: false, help: 'Services of all namespaces (the default)' },
  selector: { type: 'string', short: 'l', value: 'LABELS', help: 'label selector, as in kubectl' },
  output: { ...OUTPUT.output, choices: ['text', 'wide', 'json', 'yaml'], help: 'output format' },
  watch: { type: 'boolean', short: 'w', default: false, help: 'then print what changes, until Ctrl-C' },
  ...FILES,
  ...INSTALLATION,
  ...CLUSTER,
  ...SPEAKERS,
  ...DECISION_FLAGS,
} as const satisfies Flags

/** @throws UsageError */
export function labelTestOf(selector: string | undefined): LabelTest | undefined {
  if (selector === undefined) return undefined
  const parsed = parseLabelSelector(selector)
  if ('error' in parsed) throw new UsageError(`-l: ${parsed.error}`)
  return parsed.test
}

export function isForPrograms(output: string): boolean {
  return output === 'json' || output === 'yaml'
}

/** `isStream`: more documents follow. */
export function documentOf(value: object, output: string, isStream = false): string {
  if (output === 'json') return `${JSON.stringify(value, null, 2)}\n`
  const yaml = stringify(value, { aliasDuplicateObjects: false, compat: 'yaml-1.1', lineWidth: 0 })
  return isStream ? `---\n${yaml}` : yaml
}

/** Aborted by Ctrl-C. */
export function interruption(): AbortSignal {
  const end = new AbortController()
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => end.abort())
  return end.signal
}

const BAR_WIDTH = 20

/** Only a pool without any use is empty, and only a full one is filled. */
export function barOf({ percent = 0, usage }: PoolRow): { text: string; style: Style } {
  const isUsed = usage.some(({ used = 0 }) => used > 0)
  const filled = Math.max(Number(isUsed), Math.floor((percent * BAR_WIDTH) / 100))
  const text = '█'.repeat(filled) + '░'.repeat(BAR_WIDTH - filled)
  return { text, style: percent >= NEARLY_FULL_PERCENT ? 'yellow' : 'green' }
}
