import type { Entry } from '../inspect/console/index.ts'
import { clock } from './text.ts'

export function TimelineView({ entries }: { readonly entries: readonly Entry[] }) {
  return (
    <section aria-labelledby="timeline">
      <h2 id="timeline">Timeline</h2>
      <p class="quiet">Addresses, their nodes, BGP sessions and refusals, since metallbctl ui was started.</p>
      <EntryList entries={entries} />
    </section>
  )
}

/** The newest first. */
export function EntryList({ entries }: { readonly entries: readonly Entry[] }) {
  if (entries.length === 0) return <p class="quiet">Nothing has changed yet.</p>
  return (
    <ol class="entries">
      {entries.toReversed().map(({ id, at, kind, about, text, isBad }) => (
        <li key={id}>
          <time dateTime={new Date(at).toISOString()}>{clock(at)}</time>{' '}
          {kind === 'node' || kind === 'session' ? <b>{about}</b> : <a href={`#services/${about}`}>{about}</a>}{' '}
          <span class={isBad ? 'bad' : ''}>{text}</span>
        </li>
      ))}
    </ol>
  )
}
