/** Prints what `drain`, `undrain`, `move` and `spread` change. */
import { style, table } from '../../../adapters/system/terminal.ts'
import { escapeControls } from '../../../core/text/controls.ts'
import { seeDocs } from '../../../core/text/manual.ts'
import { counted, shortList } from '../../../core/text/words.ts'
import type { Move, Progress, RouteChange } from '../../../inspect/maintenance/index.ts'

const MAX_ROWS = 10

/** Prints what moves and the open connections once, and each new thing that is waited for. */
export function progressPrinter(print: (text: string) => void): (progress: Progress, isLast: boolean) => void {
  let hasShownChanges = false
  let hasShownConnections = false
  let previous: string | undefined
  return (progress, isLast) => {
    const changes = hasShownChanges ? '' : changesText(progress)
    print(changes)
    hasShownChanges ||= changes !== ''
    const open = (progress.connections ?? []).map(one => [one.services.join(', '), one.address, String(one.count)])
    if (!hasShownConnections) print(section('Connections that still pass through the node', open))
    hasShownConnections ||= open.length > 0
    if (isLast) print(onOneNodeText(progress))
    const { kind, message } = progress.outcome
    if (!isLast && kind === 'waiting' && message !== previous) print(`waiting for ${escapeControls(message)}\n`)
    previous = message
  }
}

/** Empty if nothing changes. */
export function changesText({ moves, stays, routes }: Omit<Progress, 'outcome'>): string {
  const moving = moves.map(({ service, addresses, from, to }) => {
    return [service, addresses.join(', '), `${from.join(', ') || 'no node'} -> ${to}`]
  })
  const staying = stays.map(({ service, addresses, why }) => [service, addresses.join(', '), why])
  const rowsOf = (wanted: (route: RouteChange) => boolean) => routes.filter(wanted).map(({ prefix }) => [prefix])
  const lowered = rowsOf(route => route.gracefulShutdown)
  const inUse = rowsOf(route => route.staysInUse)
  const restored = rowsOf(route => !route.gracefulShutdown)
  return [
    section(`Layer 2, moving: ${targetsOf(moves)}`, moving),
    section(`Layer 2, staying because no other node can take over: ${counted(stays.length, 'Service')}`, staying),
    section(`BGP, with GRACEFUL_SHUTDOWN: ${counted(lowered.length, 'route')}`, lowered),
    section(`BGP, still in use because no other node has a better one: ${counted(inUse.length, 'route')}`, inUse),
    section(`BGP, without GRACEFUL_SHUTDOWN: ${counted(restored.length, 'route')}`, restored),
  ].join('')
}

function onOneNodeText({ onOneNode = [] }: Progress): string {
  const rows = onOneNode.map(({ service, node, pods }) => [service, `${counted(pods, 'Pod')} on ${node}`])
  const list = section(`Depending on one node, which has all ready Pods: ${counted(rows.length, 'Service')}`, rows)
  const canSpread = onOneNode.some(({ pods }) => pods > 1)
  return canSpread ? `${list}To spread Pods, ${seeDocs('docs/guide/maintenance.md#keep-the-pods-apart')}.\n` : list
}

/** `2 Services to node2, 1 Service to node3`. */
function targetsOf(moves: readonly Move[]): string {
  const targets = [...new Set(moves.map(({ to }) => to))].sort()
  const countOf = (node: string) => moves.filter(({ to }) => to === node).length
  return shortList(targets.map(node => `${counted(countOf(node), 'Service')} to ${node}`))
}

function section(title: string, rows: readonly (readonly string[])[]): string {
  if (rows.length === 0) return ''
  const shown = rows.slice(0, MAX_ROWS).map(row => row.map(cell => escapeControls(cell)))
  const more = rows.length > MAX_ROWS ? `  and ${rows.length - MAX_ROWS} more (-o json lists all)\n` : ''
  return `${style(escapeControls(title), 'bold')}\n${table(shown, '  ')}\n${more}`
}
