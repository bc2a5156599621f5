/** Prints a plan as text and as JSON (docs/reference/metallbctl.md#plan). */

import { print, style, table } from '../../../adapters/system/terminal.ts'
import { prependText } from '../../../core/announcement/index.ts'
import { objectKey } from '../../../core/kubernetes/object.ts'
import { formatReason } from '../../../core/reasons/reason.ts'
import { counted, shortList } from '../../../core/text/words.ts'
import { byNode, MAX_LISTED_NODES, type PlannedService, type Preview } from '../../../inspect/plan/index.ts'

type Planned = Extract<Preview, { kind: 'preview' }>

/** Element by element: the routes of every node of a large cluster do not fit into one string. */
export function printJson({ plan, changes, sessions, disruptions, assumptions }: Planned): void {
  const printList = <T>(head: string, list: readonly T[], toJson: (element: T) => unknown = element => element) => {
    print(`${head}: [`)
    for (const [index, element] of list.entries())
      print(`${index === 0 ? '' : ','}\n${JSON.stringify(toJson(element), null, 2)}`.replaceAll('\n', '\n    '))
    print(list.length === 0 ? ']' : '\n  ]')
  }
  printList('{\n  "services"', plan.services, serviceJson)
  printList(',\n  "changes"', changes, ({ parts, ...change }) => change)
  printList(',\n  "sessions"', sessions)
  printList(',\n  "disruptions"', disruptions)
  printList(',\n  "assumptions"', assumptions)
  print('\n}\n')
}

export type ServiceJson = ReturnType<typeof serviceJson>

function serviceJson(service: PlannedService) {
  const announcements = byNode(service.announcements).map(({ protocol, nodes, ...rest }) => ({
    protocol,
    node: nodes[0]!,
    ...rest,
  }))
  return { ...service, announcements }
}

/** For a plan without a change: all Services, and then how they differ from their statuses. */
export function stateText(preview: Planned): string {
  const { services } = preview.plan
  const listed = services.length === 0 ? ['no Services of type LoadBalancer'] : services.flatMap(serviceLines)
  return paragraphs([listed, changeLines(preview), disruptionLines(preview)])
}

/** For a review: the changes first, and only the Services that they concern. `note` follows the changes. */
export function changeText(preview: Planned, note: string | undefined): string {
  const { plan, unchanged } = preview
  const concerned = plan.services.filter(service => !unchanged.has(objectKey(service)))
  return paragraphs([
    changeLines(preview),
    note === undefined ? [] : [note],
    disruptionLines(preview),
    concerned.flatMap(serviceLines),
    [`${counted(unchanged.size, 'Service stays as it is', 'Services stay as they are')}.`],
  ])
}

function paragraphs(all: readonly (readonly string[])[]): string {
  const texts = all.filter(lines => lines.length > 0).map(lines => lines.join('\n'))
  return `${texts.join('\n\n')}\n`
}

function changeLines({ changes, sessions }: Planned): string[] {
  const rows = [
    ...changes.map(({ namespace, name, what, kind, before, after }) => {
      return [`${namespace}/${name}`, kind, what, `${listOf(before)} -> ${listOf(after)}`]
    }),
    ...sessions.map(({ peer, kind, nodes }) => {
      return [`BGPPeer ${peer}`, kind, 'sessions', shortList(nodes, ', ', MAX_LISTED_NODES)]
    }),
  ]
  return [style('Changes', 'bold'), rows.length === 0 ? '  none' : table(rows, '  ')]
}

function disruptionLines({ disruptions }: Planned): string[] {
  if (disruptions.length === 0) return []
  return [style('Disruptions', 'bold'), ...disruptions.map(({ message }) => `  ${message}.`)]
}

function serviceLines({ namespace, name, addresses, pool, reasons, announcements }: PlannedService): string[] {
  const title = style(`Service ${namespace}/${name}`, 'bold')
  const from = pool === null ? '' : ` from pool ${pool}`
  const isFew = announcements.reduce((sum, { nodes }) => sum + nodes.length, 0) <= MAX_LISTED_NODES * addresses.length
  const announced = (isFew ? byNode(announcements) : announcements).map(one =>
    one.protocol === 'bgp'
      ? `  bgp: ${whoAnnounces(one.nodes)} ${one.prefix}${prependText(one.prepend)} to ${one.peers.join(', ')}` +
        (one.drained ? ', as the last choice' : '')
      : `  layer2: node ${one.nodes[0]} answers for ${one.address}${one.drained ? ', although it is drained' : ''}`,
  )
  const why = reasons.map(reason => `  ${reason.code}: ${formatReason(reason)}`)
  return [`${title}: ${listOf(addresses)}${from}`, ...announced, ...why]
}

function whoAnnounces(nodes: readonly string[]): string {
  return nodes.length === 1 ? `node ${nodes[0]} announces` : `nodes ${shortList(nodes)} announce`
}

function listOf(values: readonly string[]): string {
  return values.length === 0 ? 'none' : values.join(', ')
}
