/** `metallbctl plan`: predicts addresses and announcements from files or a cluster, before and after a change. */

import { print, printError, style, table } from '../../adapters/system/terminal.ts'
import { nameOf } from '../../adapters/system/text-file.ts'
import { prependText } from '../../core/announcement/index.ts'
import { formatProblem, formatWithHint, type Problem } from '../../core/config/index.ts'
import { formatReason } from '../../core/reasons/reason.ts'
import { escapeControls } from '../../core/text/controls.ts'
import { shortList } from '../../core/text/words.ts'
import { Failed } from '../../inspect/failed.ts'
import {
  byNode,
  ignoredEndpoints,
  MAX_LISTED_NODES,
  type Plan,
  type PlannedChange,
  type PlannedService,
  previewChange,
} from '../../inspect/plan/index.ts'
import { clusterOf, ESSENTIAL, installationIn, listCluster } from '../../inspect/source/index.ts'
import { type Command, EXIT, type Flags, type Given, UsageError } from './command.ts'
import { DECISION_FLAGS, decisionOptions } from './decision-flags.ts'
import { readObjectFiles } from './files.ts'
import { openCluster } from './live.ts'
import { runCommand } from './run-command.ts'
import { CLUSTER, FILES, INSTALLATION_ONLY, OUTPUT } from './shared-flags.ts'

const FLAGS = {
  ...FILES,
  live: { type: 'boolean', help: 'start from the current state of the cluster' },
  with: { type: 'string', multiple: true, value: 'FILE|DIR|-', help: 'files with the change to apply' },
  ...INSTALLATION_ONLY,
  ...CLUSTER,
  ...DECISION_FLAGS,
  ...OUTPUT,
} as const satisfies Flags

type Planned = Extract<Plan, { kind: 'plan' }>
type Values = Given<typeof FLAGS>['values'] & { readonly file: readonly string[] }

/**
 * Exit codes: 0 planned; 1 the configuration is not valid; 2 a file is not readable; 3 usage; 4 the cluster does not
 * answer.
 */
export const PLAN: Command<typeof FLAGS> = {
  name: 'plan',
  forms: ['-f FILE|DIR|-… [--with CHANGE.yaml]…', '--live [--with CHANGE.yaml]…'],
  examples: ['--live --with pools.yaml'],
  flags: FLAGS,
  async run({ values, positionals }) {
    const file = [...(values.file ?? []), ...positionals]
    if (Boolean(values.live) === file.length > 0) throw new UsageError('give either files (-f) or --live')
    return plan({ ...values, file })
  },
}

export const planCommand = (args: readonly string[]) => runCommand(PLAN, args)

async function plan(values: Values): Promise<number> {
  const options = decisionOptions(values)
  const change = readObjectFiles(values.with ?? [])
  const kube = values.live ? (await openCluster(values)).kube : undefined
  const namespace = await installationIn(values['metallb-namespace'] ?? values.namespace, kube)
  const objects = readObjectFiles(values.file)
  const given = kube
    ? await listCluster(kube, { namespace }, [...ESSENTIAL, 'services', 'endpointSlices'])
    : clusterOf(objects, namespace)
  const preview = previewChange(given, change, namespace, options, values.output === 'json' ? 'full' : 'short')
  if (preview.kind !== 'preview')
    throw invalid(preview.problems, preview.before ? 'the configuration' : 'with the change the configuration')
  return printPlan(values, preview.plan, preview.changes, [
    ...new Set([...ignoredEndpoints(objects), ...preview.assumptions]),
  ])
}

function invalid(problems: readonly Problem[], what: string): Failed {
  const lines = [...new Set(problems.map(problem => `\n  ${formatWithHint(problem)}`))]
  return new Failed(`${what} is not valid, so the last valid one stays in force:${lines.join('')}`, { problems })
}

function printPlan(
  values: Values,
  { services, warnings }: Planned,
  changes: readonly PlannedChange[],
  assumptions: readonly string[],
): number {
  if (values.output !== 'json') print(`Compared: ${comparisonText(values)}\n\n`)
  for (const warning of warnings) printError(`metallbctl plan: warning: ${formatProblem(warning)}\n`)
  for (const assumption of assumptions) printError(`metallbctl plan: assumed: ${assumption}\n`)
  if (values.output === 'json') printJson(services, changes, assumptions)
  else print(textOf(services, changes))
  return EXIT.ok
}

/** "No changes" says nothing about a cluster that was not read. */
function comparisonText({ live, file, with: change = [] }: Values): string {
  const names = (paths: readonly string[]) => escapeControls(shortList(paths.map(nameOf)))
  const subject = live ? 'the cluster' : names(file)
  const compared =
    change.length > 0
      ? `${subject} before and after applying ${names(change)}`
      : `the plan for ${subject} with the addresses in the statuses of ${live ? 'its Services' : 'the Services there'}`
  return live ? compared : `${compared}. No cluster was read: for that, run plan --live --with FILE`
}

/** Element by element: the routes of every node of a large cluster do not fit into one string. */
function printJson(
  services: readonly PlannedService[],
  changes: readonly PlannedChange[],
  assumptions: readonly string[],
): void {
  const printList = <T>(head: string, list: readonly T[], toJson: (element: T) => unknown = element => element) => {
    print(`${head}: [`)
    for (const [index, element] of list.entries())
      print(`${index === 0 ? '' : ','}\n${JSON.stringify(toJson(element), null, 2)}`.replaceAll('\n', '\n    '))
    print(list.length === 0 ? ']' : '\n  ]')
  }
  printList('{\n  "services"', services, serviceJson)
  printList(',\n  "changes"', changes, ({ parts, ...change }) => change)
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

function textOf(services: readonly PlannedService[], changes: readonly PlannedChange[]): string {
  const lines = services.flatMap(serviceLines)
  if (services.length === 0) lines.push('no Services of type LoadBalancer')
  lines.push('', style('Changes', 'bold'))
  const rows = changes.map(({ namespace, name, what, kind, before, after }) => {
    return [`${namespace}/${name}`, kind, what, `${listOf(before)} -> ${listOf(after)}`]
  })
  lines.push(rows.length === 0 ? '  none' : table(rows, '  '))
  return `${lines.join('\n')}\n`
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
