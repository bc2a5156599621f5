/** The pieces of which every view is made. */
import { ChevronLeft, Inbox, LoaderCircle } from 'lucide-preact'
import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import { clock, figure } from '../text.ts'
import type { Status } from './status.tsx'

interface Parent {
  readonly children?: ComponentChildren
}

interface HeadingProps extends Parent {
  readonly title: string
  /** Stands beside the title. */
  readonly badge?: ComponentChildren
  /** The list to which the thing belongs. */
  readonly back?: { readonly title: string; readonly href: string }
}

export function Heading({ title, badge, back, children }: HeadingProps) {
  return (
    <div class="heading">
      {back && (
        <a class="back" href={back.href}>
          <ChevronLeft />
          {back.title}
        </a>
      )}
      <div class="row">
        <h1>{title}</h1>
        {badge}
      </div>
      {children && <p class="quiet">{children}</p>}
    </div>
  )
}

interface CardProps extends Parent {
  readonly title: string
  /** Stands at the other end of the title's line. */
  readonly aside?: ComponentChildren
}

export function Card({ title, aside, children }: CardProps) {
  return (
    <section class="card" aria-label={title}>
      <div class="card-head">
        <h2>{title}</h2>
        {aside}
      </div>
      {children}
    </section>
  )
}

interface FactsProps {
  readonly facts: Readonly<Record<string, ComponentChildren>>
  /** `fields` gives each a line, for sentences within a card. */
  readonly class?: 'card facts' | 'fields'
}

/** Values with their names. Undefined ones are left out. */
export function Facts({ facts, class: kind = 'card facts' }: FactsProps) {
  const given = Object.entries(facts).filter(([, value]) => value !== undefined)
  return (
    <dl class={kind}>
      {given.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  )
}

export function Empty({ children }: Parent) {
  return (
    <div class="empty">
      <Inbox />
      <p>{children}</p>
    </div>
  )
}

export function Loading({ children }: Parent) {
  return (
    <div class="empty loading" role="status">
      <LoaderCircle />
      <p>{children}</p>
    </div>
  )
}

/** `at` is in milliseconds since 1970. */
export function Time({ at }: { readonly at: number }) {
  return <time dateTime={new Date(at).toISOString()}>{clock(at)}</time>
}

/** A bar. The text beside it has the figures. */
export function Meter({ percent, status }: { readonly percent: number; readonly status?: Status }) {
  return (
    <span class={`meter ${status ?? ''}`} aria-hidden="true">
      <span style={{ width: `${percent}%` }} />
    </span>
  )
}

/** A button adds at most this many items, so that a list of thousands does not stall the browser. */
const STEP = 100

interface FewProps<T> {
  readonly items: readonly T[]
  /** How many are shown at first. */
  readonly most: number
  readonly class: string
  readonly children: (item: T) => ComponentChildren
}

/** The beginning of a list, and a button for more. */
export function Few<T>({ items, most, class: kind, children: draw }: FewProps<T>) {
  const [added, setAdded] = useState(0)
  // One more item takes no more room than the button.
  const shown = items.length === most + added + 1 ? items : items.slice(0, most + added)
  const hidden = items.length - shown.length
  return (
    <ul class={kind}>
      {shown.map((item, index) => (
        <li key={index}>{draw(item)}</li>
      ))}
      {hidden > 0 && (
        <li class="more">
          <button type="button" class="link" onClick={() => setAdded(added + STEP)}>
            {figure(hidden)} more
          </button>
        </li>
      )}
    </ul>
  )
}
