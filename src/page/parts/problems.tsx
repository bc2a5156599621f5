/** Problems with cause, remedy, and links to what they concern. */
import { Layers, type LucideIcon, Router, Server, Waypoints } from 'lucide-preact'
import { sentence } from '../../core/text/words.ts'
import type { Note, ProblemRow } from '../../inspect/console/index.ts'
import { linkTo } from '../route.ts'
import { Card, Few } from './layout.tsx'
import { type Status, StatusIcon } from './status.tsx'

/** The icon of each kind of thing, by its view. */
export const ICONS = {
  services: Waypoints,
  nodes: Server,
  pools: Layers,
  bgp: Router,
} as const satisfies Record<string, LucideIcon>

export type Kind = keyof typeof ICONS

export function Problems({ problems }: { readonly problems: readonly ProblemRow[] }) {
  if (problems.length === 0) return null
  return (
    <Card title="Needs attention">
      <Few items={problems} most={4} class="problems">
        {problem => <Problem key={problem.id} status={problem.status} problem={problem} />}
      </Few>
    </Card>
  )
}

export function Notes({ notes }: { readonly notes: readonly Note[] }) {
  if (notes.length === 0) return null
  return (
    <Card title="Notes">
      <Few items={notes} most={4} class="problems">
        {note => <Problem key={note.code} status="skipped" problem={note} />}
      </Few>
    </Card>
  )
}

function Problem({
  status,
  problem,
}: {
  readonly status: Status
  readonly problem: Note & Partial<Omit<ProblemRow, 'code'>>
}) {
  const { summary, fix, services, pools = [], routers = [], nodes = [] } = problem
  const ofKind = (kind: Kind, names: readonly string[]) => names.map(name => ({ kind, name }))
  const concerned = [
    ...ofKind('services', services),
    ...ofKind('pools', pools),
    ...ofKind('bgp', routers),
    ...ofKind('nodes', nodes),
  ]
  return (
    <div class="with-icon">
      <StatusIcon status={status} />
      <div class="problem">
        <div>
          <p class="cause">{sentence(summary)}</p>
          {fix !== undefined && <Remedy fix={fix} />}
        </div>
        <Few items={concerned} most={3} class="chips">
          {({ kind, name }) => {
            const Icon = ICONS[kind]
            return (
              <a class="chip plain" href={linkTo(kind, name)}>
                <Icon />
                {name}
              </a>
            )
          }}
        </Few>
      </div>
    </div>
  )
}

export function Remedy({ fix }: { readonly fix: string }) {
  return (
    <p class="quiet">
      <b>Next:</b> {fix}
    </p>
  )
}
