/** One Service: what `metallbctl diagnose` finds, and the path to it, link by link. */
import { ChevronRight } from 'lucide-preact'
import { useState } from 'preact/hooks'
import { sentence } from '../../core/text/words.ts'
import type { Model, PathStep, ServicePath } from '../../inspect/console/index.ts'
import { post, usePath } from '../live.tsx'
import { Card, Empty, Few, Heading, Loading } from '../parts/layout.tsx'
import { Link, Links } from '../parts/links.tsx'
import { Problems, Remedy } from '../parts/problems.tsx'
import { Badge, Notice, StatusIcon } from '../parts/status.tsx'
import { type Column, Table } from '../parts/table.tsx'
import { linkTo } from '../route.ts'
import { type Decided, groupDecisions } from './decisions.ts'
import { ServiceFailover } from './failover.tsx'
import { Hops } from './hops.tsx'
import { ServiceBadge, ServiceTable } from './services.tsx'

const TITLES: Readonly<Record<PathStep['link'], string>> = {
  pool: 'Pool',
  advertisement: 'Advertisement',
  node: 'Node',
  router: 'Network',
  endpoints: 'Endpoints',
}

const WORDS: Readonly<Record<PathStep['status'], string>> = {
  pass: 'Works',
  warn: 'Warning',
  fail: 'Broken',
  unknown: 'Not known',
  skipped: 'Not tried',
  unreached: 'Not reached',
}

const DECISIONS: readonly Column<Decided>[] = [
  { title: 'Nodes', cell: ({ nodes }) => <Links view="nodes" names={nodes} />, sortBy: ({ nodes }) => nodes[0] },
  { title: 'Protocol', cell: ({ protocols }) => <span class="address">{protocols.join(' and ')}</span> },
  {
    title: 'Announces',
    cell: ({ announces }) => (announces ? <Badge status="pass">Yes</Badge> : <Badge status="skipped">No</Badge>),
    sortBy: ({ announces }) => Number(!announces),
  },
  { title: 'Why', cell: ({ why }) => <span>{why}</span> },
]

interface Props {
  readonly model: Model
  readonly name: string
}

export function ServiceView({ model, name }: Props) {
  const path = usePath(name)
  const row = model.services.find(({ id }) => id === name)
  // The statuses are known at once. The speakers may take seconds, or not answer at all.
  const hasPath = path !== undefined && !('error' in path)
  const problems = model.problems.filter(({ services }) => services.includes(name))
  return (
    <>
      <Heading
        title={name}
        badge={row && <ServiceBadge row={row} />}
        back={{ title: 'Services', href: linkTo('services') }}
      />
      {problems.length > 0 && (row?.severity || !hasPath) && <Problems problems={problems} />}
      {row && !hasPath && (
        <div class="card">
          <ServiceTable services={[row]} empty="" />
        </div>
      )}
      {row && !hasPath && <ServiceFailover model={model} name={name} />}
      {path === undefined && <Loading>Querying the speakers …</Loading>}
      {path !== undefined && ('error' in path ? <Empty>{path.error}</Empty> : <Path path={path} model={model} />)}
    </>
  )
}

function Path({ path, model }: { readonly path: ServicePath; readonly model: Model }) {
  const [tried, setTried] = useState<{ of: ServicePath; path?: ServicePath; error?: string }>()
  // What was tried holds until something changes.
  const result = tried?.of === path ? tried : undefined
  const shown = result?.path ?? path
  const { verdict, links } = shown
  const isTrying = result !== undefined && result.path === undefined && result.error === undefined
  const attempt = async () => {
    setTried({ of: path })
    const outcome = await post<ServicePath>(`try?service=${encodeURIComponent(path.service)}`).then(
      found => ({ path: found }),
      (error: Error) => ({ error: error.message }),
    )
    setTried({ of: path, ...outcome })
  }
  return (
    <>
      <Notice status={verdict.status}>
        <p class="cause">
          {verdict.status === 'pass'
            ? 'At the moment, no fault can be seen from the cluster.'
            : sentence(verdict.statement + (verdict.impact ? `, so ${verdict.impact}` : ''))}
        </p>
        {verdict.cause !== undefined && <p>{sentence(verdict.cause)}</p>}
        {verdict.fix !== undefined && <Remedy fix={verdict.fix} />}
      </Notice>
      <ol class="path" aria-label="Path">
        {links.map(step => (
          <Step key={step.link} step={step} model={model} />
        ))}
      </ol>
      <div class="row">
        <button type="button" onClick={attempt} disabled={isTrying}>
          {isTrying ? 'The nodes are trying …' : 'Try it from the nodes'}
        </button>
        <span class="quiet">They send ARP requests for the address, and connect to the endpoints.</span>
      </div>
      {result?.error !== undefined && <Notice status="fail">{result.error}</Notice>}
      {shown.route && <Hops route={shown.route} />}
      <Findings path={shown} />
      <ServiceFailover model={model} name={path.service} />
      <Card title="What the nodes decide">
        <Table
          label="decisions"
          rows={groupDecisions(shown)}
          columns={DECISIONS}
          textsOf={({ nodes, why }) => [...nodes, why]}
          empty="The decisions of the nodes are not known."
        />
      </Card>
    </>
  )
}

function Step({ step: { link, status, names }, model }: { readonly step: PathStep; readonly model: Model }) {
  const tone = status === 'unreached' ? 'skipped' : status
  const linked = (name: string) => {
    const isAmong = (rows: readonly { id: string }[]) => rows.some(({ id }) => id === name)
    if (link === 'node') return <Link view="nodes" name={name} />
    if (link === 'pool' && isAmong(model.pools)) return <Link view="pools" name={name} />
    return link === 'router' && isAmong(model.routers) ? <Link view="bgp" name={name} /> : name
  }
  return (
    <li class={`box step ${tone}`}>
      {link !== 'pool' && <ChevronRight class="next" />}
      <div class="row">
        <h2>{TITLES[link]}</h2>
        <Badge status={tone}>{status === 'skipped' && names.length === 0 ? 'None' : WORDS[status]}</Badge>
      </div>
      <Few items={names} most={4} class="lines">
        {linked}
      </Few>
    </li>
  )
}

/** The checks that do not pass. The one in the headline is left out unless it has more to say. */
function Findings({ path: { links, verdict } }: { readonly path: ServicePath }) {
  const findings = links
    .flatMap(({ checks }) => checks)
    .filter(({ status }) => status !== 'skipped' && status !== 'pass')
    .filter(({ summary, evidence }) => summary !== verdict.summary || evidence !== undefined)
  if (findings.length === 0) return null
  return (
    <Card title="Findings">
      <Few items={findings} most={5} class="problems">
        {({ status, summary, evidence = [] }) => (
          <div class="with-icon">
            <StatusIcon status={status} />
            <div>
              <p>{sentence(summary)}</p>
              <Few items={evidence} most={3} class="lines quiet">
                {line => line}
              </Few>
            </div>
          </div>
        )}
      </Few>
    </Card>
  )
}
