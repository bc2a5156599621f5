/** Whether a node announces the Service, and whether the speakers and the ServiceL2Status agree on which. */

import { nodesNotForwarding, notForwarding } from '../../core/announcement/index.ts'
import { formatReason, type Reason } from '../../core/reason.ts'
import type { ServiceView } from '../../speaker-api/index.ts'
import { adviceAgainst } from './advice.ts'
import { whyNoEndpoint } from './backends.ts'
import { type Check, checksOf } from './check.ts'
import { type Facts, HIDDEN, isHiddenFrom } from './facts.ts'

const { pass, warn, fail, unknown, skipped } = checksOf('announcement')

interface Row {
  readonly node: string
  readonly announces: boolean
  readonly reasons: readonly Reason[]
  readonly by: 'speaker' | 'computed'
}

export function checkAnnouncement(facts: Facts): Check[] {
  const { explained, answers } = facts
  const rows = rowsOf(facts)
  if (explained !== undefined && explained.allocation.addresses.length === 0 && !anyAnnounces(rows))
    return [skipped('announced', 'there is no address to announce')]
  if (isHiddenFrom(facts)) return [byStatus(facts)]
  const split = checkOwners(facts, rows.layer2)
  const others = [...checkViews(answers.views), ...checkKubeProxy(answers.views), ...checkStatus(facts)]
  if (split !== undefined) return [split, ...others]
  return [anyAnnounces(rows) ? announced(facts, rows) : notAnnounced(rows, facts), ...others]
}

interface Rows {
  readonly layer2: readonly Row[]
  readonly bgp: readonly Row[]
}

function rowsOf({ explained, answers: { views } }: Facts): Rows {
  if (explained !== undefined) return { layer2: explained.layer2.nodes, bgp: explained.bgp.nodes }
  const verdicts = views.flatMap(({ verdict }) => verdict ?? [])
  return {
    layer2: verdicts.map(({ layer2 }) => ({ ...layer2, by: 'speaker' })),
    bgp: verdicts.map(({ bgp }) => ({ ...bgp, by: 'speaker' })),
  }
}

function anyAnnounces({ layer2, bgp }: Rows): boolean {
  return [...layer2, ...bgp].some(({ announces }) => announces)
}

function byStatus({ explanation }: Facts): Check {
  const reported = explanation.kind === 'explained' ? explanation.reported : []
  if (reported.length > 0) return pass('announced', `its ServiceL2Status says that ${reported.join(', ')} announces it`)
  return unknown('announced', HIDDEN)
}

/** Each speaker decides for itself. They agree as long as they see each other. */
function checkOwners({ answers: { views }, probes }: Facts, rows: readonly Row[]): Check | undefined {
  const owners = rows.filter(({ announces, by }) => announces && by === 'speaker').map(({ node }) => node)
  if (owners.length < 2) return undefined
  const seen = views
    .filter(({ node }) => owners.includes(node))
    .map(({ node, speaker }) => `${node} sees the speakers on ${speaker.members?.join(', ') ?? 'every node'}`)
  const unplugged = (probes?.answers ?? [])
    .filter(({ node }) => owners.includes(node))
    .flatMap(({ node, interfaces }) =>
      interfaces.flatMap(({ name, carrier }) => (carrier ? [] : `interface ${name} of ${node} has no carrier`)),
    )
  const isUnplugged = unplugged.length > 0
  const why = isUnplugged ? unplugged.join(', and ') : 'their speakers do not see each other'
  return fail('owners', {
    summary: `${owners.join(' and ')} both announce the address by layer 2, because ${why}`,
    evidence: seen,
    reason: 'membershipSplit',
    fix: isUnplugged ? 'repair the link: cable, switch port, virtual network' : adviceAgainst('memberMissing'),
  })
}

function announced({ explained }: Facts, { layer2, bgp }: Rows): Check {
  const names = (rows: readonly Row[]) => rows.filter(({ announces }) => announces).map(({ node }) => node)
  const ways = [
    ...(names(layer2).length > 0 ? [`by layer 2 from ${names(layer2).join(', ')}`] : []),
    ...(names(bgp).length > 0 ? [`by BGP from ${names(bgp).length} of ${bgp.length} nodes`] : []),
  ]
  const refused = bgp.filter(({ announces }) => !announces)
  const evidence = names(bgp).length > 0 ? refused.map(row => `${row.node} does not: ${causeOf(row)}`) : []
  const unconfirmed =
    explained?.layer2.announcers.nodes.length && !layer2.some(row => row.announces && row.by === 'speaker')
  const summary = `announced ${ways.join(', and ')}${unconfirmed ? ' (calculated, because its speaker did not answer)' : ''}`
  return pass('announced', { summary, ...(evidence.length > 0 && { evidence }) })
}

/** No advertisement selects the node: the codes of layer 2 and of BGP. */
const NOT_SELECTED = ['noMatchingAdvertisement', 'notOwner']
/** Nodes have these reasons in a healthy cluster too. The cause is on the node that was elected, or has the endpoint. */
const ORDINARY = [...NOT_SELECTED, 'noLocalEndpoints', 'electionLost']

function notAnnounced({ layer2, bgp }: Rows, facts: Facts): Check {
  const causes = new Map<string, { nodes: string[]; reason: Reason }>()
  const inUse = [layer2, bgp].filter(rows => rows.some(row => !NOT_SELECTED.includes(specific(row)?.code ?? '')))
  for (const row of inUse.length > 0 ? inUse.flat() : [...layer2, ...bgp]) {
    const reason = specific(row)
    if (reason === undefined) continue
    const text = textOf(reason)
    const cause = causes.get(text) ?? { nodes: [], reason }
    if (!cause.nodes.includes(row.node)) cause.nodes.push(row.node)
    causes.set(text, cause)
  }
  const rank = ({ code }: Reason) => ORDINARY.indexOf(code)
  const [main] = [...causes.values()].sort((a, b) => rank(a.reason) - rank(b.reason) || b.nodes.length - a.nodes.length)
  if (main === undefined) return unknown('announced', 'no node is known that could announce the Service')
  const evidence = [...causes].map(([text, { nodes }]) => `${nodes.join(', ')}: ${text}`)
  const without = main.reason.code === 'noEndpoints' ? whyNoEndpoint(facts) : undefined
  if (without !== undefined)
    return fail('announced', {
      ...without,
      summary: `no node announces the Service: ${without.summary}`,
      reason: 'noEndpoints',
    })
  return fail('announced', {
    summary: `no node announces the Service: ${textOf(main.reason)}`,
    ...(evidence.length > 1 && { evidence }),
    reason: main.reason.code,
    fix: adviceAgainst(main.reason.code),
  })
}

/** The Service need not be named again. */
function textOf(reason: Reason): string {
  return reason.object?.kind === 'Service' ? reason.message : formatReason(reason)
}

/** `notOwner` only says that the node does not announce; the reason after it says why. */
function specific({ reasons }: Row): Reason | undefined {
  return reasons.find(({ code }) => code !== 'notOwner') ?? reasons[0]
}

function causeOf(row: Row): string {
  const reason = specific(row)
  return reason === undefined ? 'unknown' : textOf(reason)
}

/** Speakers that see fewer others than the rest, and those that decide nothing yet. */
function checkViews(views: readonly ServiceView[]): Check[] {
  const answering = views.map(({ node }) => node)
  return views.flatMap(({ node, speaker: { waiting, members } }) => {
    if (waiting !== undefined)
      return warn('decides', { node, summary: `the speaker on ${node} announces nothing yet: ${waiting}` })
    const unseen = answering.filter(other => members !== undefined && !members.includes(other))
    if (unseen.length === 0) return []
    const summary = `the speaker on ${node} does not see those on ${unseen.join(', ')}`
    return warn('members', { node, summary, fix: adviceAgainst('memberMissing') })
  })
}

/** Without kube-proxy's rules a speaker may lose the API server, and then cannot be asked. The other speakers still know its report. */
function checkKubeProxy(views: readonly ServiceView[]): Check[] {
  const reasons = new Map<string, Reason>()
  for (const { speaker } of views)
    for (const node of nodesNotForwarding(new Map(Object.entries(speaker.reports ?? {}))))
      reasons.set(node, notForwarding(node))
  for (const { node, speaker } of views) if (speaker.notForwarding) reasons.set(node, speaker.notForwarding)
  return [...reasons].map(([node, { code, message }]) =>
    warn('kube-proxy', { node, summary: message, reason: code, fix: adviceAgainst(code) }),
  )
}

/** The status may be a moment behind, so a contradiction is only a warning. */
function checkStatus({ explained }: Facts): Check[] {
  if (explained === undefined) return []
  const { reported, layer2 } = explained
  const { nodes, summary } = layer2.announcers
  if (reported.length === 0 || reported.some(node => nodes.includes(node))) return []
  return [warn('status', `ServiceL2Status names ${reported.join(', ')}, but: ${summary}`)]
}
