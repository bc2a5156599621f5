/** Each status has a colour, a shape and a word, so that nobody depends on telling colours apart. */
import { CircleCheck, CircleHelp, CircleMinus, type LucideIcon, SquareX, TriangleAlert } from 'lucide-preact'
import type { ComponentChildren } from 'preact'
import type { Status } from '../../inspect/diagnose/index.ts'

export type { Status }

const ICONS: Readonly<Record<Status, LucideIcon>> = {
  fail: SquareX,
  warn: TriangleAlert,
  unknown: CircleHelp,
  skipped: CircleMinus,
  pass: CircleCheck,
}

export const STATUS_WORDS: Readonly<Record<Status, string>> = {
  fail: 'Problem',
  warn: 'Warning',
  unknown: 'Not known',
  skipped: 'Not in use',
  pass: 'OK',
}

/** The most urgent first. */
export const STATUSES: readonly Status[] = ['fail', 'warn', 'unknown', 'skipped', 'pass']

/** `isSilent`: the text beside it says the same, so screen readers skip it. */
export function StatusIcon({ status, isSilent }: { readonly status: Status; readonly isSilent?: boolean }) {
  const Icon = ICONS[status]
  if (isSilent) return <Icon class={`status-icon ${status}`} />
  return <Icon class={`status-icon ${status}`} role="img" aria-label={STATUS_WORDS[status]} />
}

interface Props {
  readonly status: Status
  readonly children?: ComponentChildren
}

export function Badge({ status, children = STATUS_WORDS[status] }: Props) {
  return (
    <span class={`badge ${status}`}>
      <StatusIcon status={status} isSilent />
      {children}
    </span>
  )
}

export function Notice({ status, children }: Props) {
  return (
    <div class={`notice ${status}`}>
      <StatusIcon status={status} />
      <div>{children}</div>
    </div>
  )
}
