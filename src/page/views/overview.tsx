/** The summary of `metallbctl status`, the problems, the forecast and the picture. */
import type { Model, Part } from '../../inspect/console/index.ts'
import { Notes, Problems } from '../parts/problems.tsx'
import { StatusIcon } from '../parts/status.tsx'
import { Picture } from '../picture/picture.tsx'
import { linkTo, type View } from '../route.ts'
import { FailoverSummary } from './failover.tsx'

const VIEWS: Readonly<Partial<Record<Part['id'], View>>> = {
  speakers: 'nodes',
  pools: 'pools',
  bgp: 'bgp',
  services: 'services',
}

export function Overview({ model }: { readonly model: Model }) {
  const { status, headline, versions, mode, parts, notes } = model.summary[0]!
  return (
    <>
      <div class="verdict">
        <StatusIcon status={status} />
        <div>
          <h1>{headline}</h1>
          <p class="quiet">
            <span>Mode: {mode}</span> <span>Version: {versions.join(', ') || 'not known'}</span>{' '}
            <span>No traffic was sent: open a Service to test it.</span>
          </p>
        </div>
      </div>
      <ul class="parts" aria-label="Summary">
        {parts.map(part => (
          <li key={part.id}>
            <Tile part={part} />
          </li>
        ))}
      </ul>
      <Problems problems={model.problems} />
      <FailoverSummary model={model} />
      <Notes notes={notes} />
      <Picture model={model} />
    </>
  )
}

function Tile({ part: { id, title, status, facts } }: { readonly part: Part }) {
  const view = VIEWS[id]
  const [value, ...details] = facts
  const content = (
    <>
      <span class="part-title">
        {title}
        <StatusIcon status={status} />
      </span>
      <b class="part-value">{value}</b> <small>{details.join(', ')}</small>
    </>
  )
  const kind = `card part ${status}`
  if (view === undefined) return <div class={kind}>{content}</div>
  return (
    <a class={kind} href={linkTo(view)}>
      {content}
    </a>
  )
}
