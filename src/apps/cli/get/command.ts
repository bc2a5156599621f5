/** `metallbctl get addresses|pools|nodes|failover`. */
import { print, printError } from '../../../adapters/system/terminal.ts'
import type { LabelTest } from '../../../core/kubernetes/selector-text.ts'
import { nearest } from '../../../core/text/nearest.ts'
import { sentence } from '../../../core/text/words.ts'
import { Failed } from '../../../inspect/failed.ts'
import { type Cluster, unreadTexts } from '../../../inspect/source/index.ts'
import { forecastOf, NOT_COVERED, querySessions, type RouterSessions, rowsOf } from '../../../inspect/status/index.ts'
import { type Command, EXIT, type Flags, type Given, UsageError } from '../command.ts'
import { decisionOptions } from '../decision-flags.ts'
import { documentOf, isForPrograms, LISTING_FLAGS, labelTestOf } from '../listing.ts'
import { runCommand } from '../run-command.ts'
import { openSource, type Source } from '../source.ts'
import { type Row, TablePrinter } from './printer.ts'
import { ADDRESSES, FAILOVER, type ListedTable, NODES, TABLES, type Table } from './tables.ts'
import { watchRows } from './watch.ts'

const FLAGS = {
  namespace: {
    type: 'string',
    short: 'n',
    value: 'NAME',
    help: 'for addresses and failover: that of the Services; otherwise that of MetalLB',
  },
  'no-headers': { type: 'boolean', default: false, help: 'omit the header line' },
  ...LISTING_FLAGS,
} as const satisfies Flags

const PLURALS = TABLES.map(({ names }) => names[0])

/** Exit codes: 0 listed; 1 a name was not found; 2 a part is not known; 3 usage; 4 no cluster. */
export const GET: Command<typeof FLAGS> = {
  name: 'get',
  forms: [
    'addresses [ADDRESS|SERVICE…] [-n NAMESPACE]',
    'pools [NAME…]',
    'nodes [NAME…]',
    'failover [SERVICE…] [-n NAMESPACE]',
  ],
  examples: ['addresses -n shop', 'pools -o wide', 'failover'],
  words: PLURALS,
  takesOneWord: true,
  flags: FLAGS,
  async run({ values, positionals }) {
    const { table, names } = requestIn(positionals)
    const labels = labelTestOf(values.selector)
    if (values.watch && values.file) throw new UsageError('--watch needs a running cluster, and takes no files')
    if (values.watch && table === FAILOVER) throw new UsageError('failover cannot be watched: use status --watch')
    const given = values['all-namespaces'] ? undefined : values.namespace
    const isOfServices = table === ADDRESSES || table === FAILOVER
    const [namespace, installation] = isOfServices ? [given, undefined] : [undefined, given]
    const source = await openSource(values, values['metallb-namespace'] ?? installation)
    const request = { names, namespace, labels, values }
    return 'rowsIn' in table ? await getListed(table, source, request) : await getFailover(source, request)
  },
}

export const getCommand = (args: readonly string[]) => runCommand(GET, args)

interface Request {
  readonly names: readonly string[]
  /** Of the Services. */
  readonly namespace: string | undefined
  readonly labels: LabelTest | undefined
  readonly values: Given<typeof FLAGS>['values']
}

async function getListed(table: ListedTable, source: Source, request: Request): Promise<number> {
  const { names, namespace, labels, values } = request
  const { live } = source
  const scope = { own: namespace ?? source.own, without: table.without }
  const rowsIn = (cluster: Cluster, sessions?: readonly RouterSessions[]) => {
    const selection = table === ADDRESSES ? { namespace, labels } : {}
    const rows = table.rowsIn(rowsOf({ cluster, sessions, selection }, decisionOptions(values)), cluster, labels)
    return rows.filter(row => names.length === 0 || names.some(name => table.isNamed(row, name)))
  }
  if (values.watch) {
    const onStart = (cluster: Cluster) => noteUnread(table, cluster, namespace)
    return await watchRows(live!, scope, { rowsIn, printer: printerOf(table, request), onStart })
  }
  const cluster = await source.list(scope)
  const rows = rowsIn(cluster, live && table === NODES ? await querySessions(live, cluster) : undefined)
  return printRows(table, rows, cluster, request)
}

async function getFailover(source: Source, request: Request): Promise<number> {
  const { names, namespace, labels, values } = request
  const observed = await source.observe({ namespace, labels, names })
  const options = decisionOptions(values)
  const rows = rowsOf(observed, options)
  const { summary, services } = forecastOf(observed, rows, options)
  const isText = !isForPrograms(values.output)
  // In a cluster of one node, all rows would be the same.
  if (services.length < rows.services.length) {
    print(isText ? `${sentence(summary)}.\n` : documentOf({ items: [], unread: [], summary }, values.output))
    return EXIT.ok
  }
  const exitCode = printRows(FAILOVER, services, observed.cluster, request, { summary })
  if (isText && services.length > 0) printError(`${sentence(NOT_COVERED)}.\n`)
  return exitCode
}

/** `fields` are added to the output for programs. Returns the exit code. @throws Failed */
function printRows(table: Table, rows: readonly Row[], cluster: Cluster, request: Request, fields = {}): number {
  const { names, namespace, values } = request
  const unread = noteUnread(table, cluster, namespace)
  // A name may be among what was not read.
  const lacking = unread.length > 0 ? [] : names.filter(name => !rows.some(row => table.isNamed(row, name)))
  const notFound = `${table.names[1]} ${lacking.join(', ')} not found`
  if (lacking.length > 0 && rows.length === 0) throw new Failed(notFound)
  const where = values.namespace && !values['all-namespaces'] ? ` in namespace ${values.namespace}` : ''
  if (isForPrograms(values.output)) print(documentOf({ items: rows, unread, ...fields }, values.output))
  else if (rows.length > 0) print(printerOf(table, request).rows(rows))
  else if (unread.length === 0) printError(`No ${table === FAILOVER ? 'Services' : table.names[0]} found${where}.\n`)
  if (lacking.length === 0) return unread.length > 0 || rows.some(row => table.hasGap(row)) ? EXIT.unknown : EXIT.ok
  printError(`metallbctl get: ${notFound}\n`)
  return EXIT.failed
}

function printerOf(table: Table, { values }: Request): TablePrinter {
  return new TablePrinter(table, values.output, !values['no-headers'])
}

/** As in kubectl: `pools a b`, or `pool/a`. @throws UsageError */
function requestIn([first = '', ...names]: readonly string[]): { table: Table | ListedTable; names: string[] } {
  const [type = '', ...name] = first.split('/')
  const table = TABLES.find(one => one.names.includes(type.toLowerCase()))
  if (table !== undefined) return { table, names: name.length === 0 ? names : [name.join('/'), ...names] }
  const choices = nearest(type, PLURALS) ?? `give one of ${PLURALS.join(', ')}`
  throw new UsageError(type === '' ? choices : `cannot list "${type}": ${choices}`)
}

/** Returns what was not read. The Services of other namespaces are not missed if one namespace was requested. */
function noteUnread({ needs }: Table, cluster: Cluster, namespace: string | undefined): string[] {
  const unread = unreadTexts(namespace === undefined ? cluster : { unread: cluster.unread }, needs)
  if (unread.length > 0) printError(`Not known, because you may not list them: ${unread.join(', ')}\n`)
  return unread
}
