/** What `metallbctl explain` prints. */

import { style, table } from '../../../adapters/system/terminal.ts'
import type { BgpNodeExplanation, NodeExplanation } from '../../../core/announcement/index.ts'
import { MAX_PAUSE_MS } from '../../../core/announcement/index.ts'
import { groupBy } from '../../../core/collections/group-by.ts'
import { formatWithHint } from '../../../core/config/index.ts'
import { formatAddress } from '../../../core/ip/index.ts'
import { formatReason, type Reason } from '../../../core/reasons/reason.ts'
import { sentence } from '../../../core/text/words.ts'
import { routerName } from '../../../inspect/diagnose/index.ts'
import {
  announcedFrom,
  type Explained,
  type Explanation,
  hasRouter,
  type StaleProcess,
  type WithSource,
} from '../../../inspect/explain/index.ts'
import { type Forecast, NOT_COVERED } from '../../../inspect/status/index.ts'
import type { ServiceView } from '../../../speaker-api/index.ts'

export function explanationText(explanation: Explanation, key: string, forecast?: Forecast): string {
  switch (explanation.kind) {
    case 'no such service':
      return `Service ${key}: there is no such Service${othersText(explanation.namesakes)}\n`
    case 'invalid configuration': {
      const { problems, views, stale } = explanation
      const first = `Service ${key}: the configuration is not valid, so the last valid one stays in force:`
      const lines = [
        first,
        ...problems.map(problem => `  ${formatWithHint(problem)}`),
        ...staleLines(views, stale),
        ...speakerLines(views),
      ]
      return `${lines.join('\n')}\n`
    }
    case 'explained':
      return explainedText(explanation, forecast)
  }
}

function othersText(namesakes: readonly string[]): string {
  return namesakes.length === 0 ? '' : `, but ${namesakes.join(', ')}`
}

function warningLines(warnings: readonly Reason[] = []): string[] {
  return warnings.map(reason => `  warning: ${formatReason(reason)}`)
}

function reportText({ reported, isReportUnread }: Explained): string {
  if (isReportUnread) return 'not known'
  if (reported.length === 0) return 'no node reports it'
  return `${reported.join(', ')} report${reported.length === 1 ? 's' : ''} it`
}

/** Speakers that are in the same state and have the same role share an entry. */
function stateLines(views: readonly ServiceView[]): string[] {
  const known = views.filter(({ speaker }) => speaker.state !== undefined)
  const groups = groupBy(known, ({ speaker, verdict }) => [speaker.state, verdict?.role].filter(Boolean).join(', '))
  const entries = [...groups].map(([state, group]) => `${group.map(({ node }) => node).join(', ')}: ${state}`)
  const remarks = known.flatMap(({ node, verdict }) =>
    [verdict?.whyRole, verdict?.clients].flatMap(remark => (remark ? `  ${node} says: ${remark.message}` : [])),
  )
  return entries.length === 0 ? [] : [`  Speakers: ${entries.join('; ')}`, ...remarks]
}

function explainedText(explained: Explained, forecast: Forecast | undefined): string {
  const { service, allocation, controller, layer2, bgp, views, stale, assumptions } = explained
  const lines = [style(`Service ${service.key}`, 'bold'), '', `Address: ${allocation.summary}`]
  lines.push(...allocation.reasons.map(reason => `  ${formatReason(reason)}`))
  lines.push(...warningLines(allocation.warnings))
  if (allocation.sharedWith.length > 0) lines.push(`  shared with ${allocation.sharedWith.join(', ')}`)
  if (controller) lines.push('', `Controller: not working: ${formatReason(controller)}`)
  lines.push('', `Layer 2: ${layer2.announcers.summary}`, ...reasonsOrRows(layer2.refused, layer2.nodes, nodeRow))
  lines.push(...warningLines(explained.layer2Warnings))
  lines.push(`  ServiceL2Status: ${reportText(explained)}`, ...stateLines(views))
  if (bgp.configured) {
    const rowOf = (row: WithSource<BgpNodeExplanation>) => bgpRow(row, views)
    lines.push('', `BGP: ${bgpHeadline(bgp.nodes, views)}`, ...reasonsOrRows(bgp.refused, bgp.nodes, rowOf))
  }
  if (forecast) lines.push('', ...forecastLines(forecast))
  lines.push(...staleLines(views, stale))
  if (assumptions.length > 0) lines.push('', 'Not known:', ...assumptions.map(assumption => `  ${assumption}`))
  return `${lines.join('\n')}\n`
}

function forecastLines({ summary, services: [row] }: Forecast): string[] {
  if (row === undefined) return [`If a node dies: ${summary}`]
  const { node, fails, outage, cause, fix, whyAddressWaits } = row
  if (node === undefined) return [`If a node dies: not known, because ${cause}`]
  return [
    `If a node dies: at worst ${node}, and then ${fails} new connections fail`,
    `  Outage: ${outage}`,
    `  Cause: ${cause}`,
    ...(fix === undefined ? [] : [`  To shorten it: ${fix}`]),
    ...(whyAddressWaits ? [`  Its address stays ${MAX_PAUSE_MS / 1000} s with a silent node: ${whyAddressWaits}`] : []),
    `  ${sentence(NOT_COVERED)}.`,
  ]
}

/** Without a valid configuration only the speakers know what is announced. */
function speakerLines(views: readonly ServiceView[]): string[] {
  const verdicts = views.flatMap(({ verdict }) => verdict ?? [])
  const layer2 = verdicts.map(({ layer2 }): WithSource<NodeExplanation> => ({ ...layer2, by: 'speaker' }))
  const bgp = verdicts.map(({ bgp }): WithSource<BgpNodeExplanation> => ({ ...bgp, by: 'speaker' }))
  if (verdicts.length === 0) return ['', 'Not known: what the speakers announce, because none answered']
  return [
    '',
    `Layer 2: ${headline(layer2)}`,
    ...reasonsOrRows([], layer2, nodeRow),
    '',
    `BGP: ${bgpHeadline(bgp, views)}`,
    ...reasonsOrRows([], bgp, row => bgpRow(row, views)),
  ]
}

/** If no node announces for a common reason, that reason replaces the table of nodes. */
function reasonsOrRows<R extends { announces: boolean }>(
  refused: readonly Reason[],
  rows: readonly R[],
  rowOf: (row: R) => string[],
): string[] {
  const isRefused = refused.length > 0 && !rows.some(({ announces }) => announces)
  if (isRefused) return refused.map(reason => `  ${formatReason(reason)}`)
  return rows.length === 0 ? [] : [table(rows.map(rowOf), '  ')]
}

function headline(rows: readonly { node: string; announces: boolean }[]): string {
  const owners = rows.filter(({ announces }) => announces).map(({ node }) => node)
  return announcedFrom(owners)
}

/** Without a BGP session a node announces to nobody, so it does not count. */
function bgpHeadline(rows: readonly WithSource<BgpNodeExplanation>[], views: readonly ServiceView[]): string {
  const advertising = rows.filter(row => hasRouter(row, views))
  return advertising.length === 0 && rows.some(({ announces }) => announces)
    ? 'not advertised to any BGP peer'
    : headline(advertising)
}

function nodeRow({
  node,
  announces,
  reasons,
}: WithSource<Pick<NodeExplanation, 'node' | 'announces' | 'reasons'>>): string[] {
  const decision = announces ? style('announces', 'green') : style('does not', 'red')
  return [node, decision, reasons.map(reasonText).join('; ')]
}

function bgpRow(row: WithSource<BgpNodeExplanation>, views: readonly ServiceView[]): string[] {
  const [node, decision, why] = nodeRow(row) as [string, string, string]
  const sessions = views.find(view => view.node === row.node)?.sessions ?? []
  const peers = row.announces
    ? [`to ${row.peers.flatMap(peer => peerTexts(peer, sessions)).join(', ') || 'nobody'}`]
    : []
  return [node, decision, [why, ...peers, ...row.warnings.map(reasonText)].join('; ')]
}

/** One for each session: a BGPPeer may stand for several gateways. */
function peerTexts(name: string, sessions: ServiceView['sessions']): string[] {
  const own = sessions.filter(({ peer }) => peer === name)
  return own.length === 0 ? [name] : own.map(sessionText)
}

/** The peer, with the reasons why it does not get all routes. */
function sessionText(session: ServiceView['sessions'][number]): string {
  const name = routerName(session)
  const { state, why, notSent } = session
  const down = state === 'established' ? [] : [`session is ${state}${why === undefined ? '' : `: ${why}`}`]
  const problems = [...down, ...notSent]
  return problems.length === 0 ? name : `${name} (${problems.join('; ')})`
}

/** A process that uses an older configuration than the cluster has. */
interface StaleEntry {
  readonly process: string
  /** It is followed by `since`, if that is known. */
  readonly state: string
  readonly since: string | undefined
  readonly details: readonly string[]
}

/** Processes in the same state share a paragraph. Each has entered it at its own time, and the earliest is shown. */
function staleLines(views: readonly ServiceView[], stale: readonly StaleProcess[]): string[] {
  const entries = [...views.flatMap(entryOfSpeaker), ...stale.map(entryOfProcess)]
  const groups = groupBy(entries, ({ state, details }) => [state, ...details].join('\n'))
  return [...groups.values()].flatMap(group => {
    const { state, details } = group[0]!
    const names = group.map(({ process }) => process).join(', ')
    const [earliest = ''] = group.map(({ since }) => since).sort()
    return ['', `Configuration of ${names}: ${state} ${earliest}`.trimEnd(), ...details]
  })
}

function entryOfSpeaker({ node, configuration: { since, refused, differs } }: ServiceView): StaleEntry[] {
  if (refused === undefined) return []
  const state = since === undefined ? 'none is valid yet' : 'the last valid one is of'
  const details = [...differs.map(change => `  changed since: ${change}`), ...refusalLines(refused)]
  return [{ process: `speaker-${node}`, state, since, details }]
}

function entryOfProcess({ process, since, refused }: StaleProcess): StaleEntry {
  const state = since === undefined ? 'not the newest one' : 'not the newest one, since'
  return { process, state, since, details: refusalLines(refused) }
}

function refusalLines(refused: string): string[] {
  return refused.split('\n').map(why => `  refused: ${why}`)
}

function reasonText(reason: Reason): string {
  return `${reason.code}: ${formatReason(reason)}`
}

/** Addresses become text. Everything else is printed as the decisions return it. */
export function explanationJson(explanation: Explanation, forecast?: Forecast): string {
  if (explanation.kind !== 'explained') return `${JSON.stringify(explanation, null, 2)}\n`
  const { service, allocation, layer2 } = explanation
  const addresses = (list: Explained['allocation']['addresses']) => list.map(formatAddress)
  const body = {
    ...explanation,
    service: service.key,
    allocation: { ...allocation, addresses: addresses(allocation.addresses), next: addresses(allocation.next) },
    layer2: { ...layer2, addresses: addresses(layer2.addresses) },
    failover: forecast?.services[0],
    ifNodeDies: forecast?.summary,
  }
  return `${JSON.stringify(body, null, 2)}\n`
}
