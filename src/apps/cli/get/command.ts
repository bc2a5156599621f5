/** `metallbctl get addresses|pools|nodes`. */
import { print, printError } from '../../../adapters/system/terminal.ts'
import { nearest } from '../../../core/text/nearest.ts'
import { Failed } from '../../../inspect/failed.ts'
import { type Cluster, unreadTexts } from '../../../inspect/source/index.ts'
import { querySessions, type RouterSessions, rowsOf } from '../../../inspect/status/index.ts'
import { type Command, EXIT, type Flags, UsageError } from '../command.ts'
import { decisionOptions } from '../decision-flags.ts'
import { documentOf, isForPrograms, LISTING_FLAGS, labelTestOf } from '../listing.ts'
import { runCommand } from '../run-command.ts'
import { openSource } from '../source.ts'
import { TablePrinter } from './printer.ts'
import { ADDRESSES, NODES, TABLES, type Table } from './tables.ts'
import { watchRows } from './watch.ts'

const FLAGS = {
  namespace: {
    type: 'string',
    short: 'n',
    value: 'NAME',
    help: 'for addresses: that of the Services; otherwise that of MetalLB',
  },
  'no-headers': { type: 'boolean', default: false, help: 'omit the header line' },
  ...LISTING_FLAGS,
} as const satisfies Flags

const PLURALS = TABLES.map(({ names }) => names[0])

/** Exit codes: 0 listed; 1 a name was not found; 2 a part is not known; 3 usage; 4 no cluster. */
export const GET: Command<typeof FLAGS> = {
  name: 'get',
  forms: ['addresses [ADDRESS|SERVICE…] [-n NAMESPACE]', 'pools [NAME…]', 'nodes [NAME…]'],
  examples: ['addresses -n shop', 'pools -o wide'],
  words: PLURALS,
  takesOneWord: true,
  flags: FLAGS,
  async run({ values, positionals }) {
    const { table, names } = requestIn(positionals)
    const labels = labelTestOf(values.selector)
    if (values.watch && values.file) throw new UsageError('--watch needs a running cluster, and takes no files')
    const given = values['all-namespaces'] ? undefined : values.namespace
    const [namespace, installation] = table === ADDRESSES ? [given, undefined] : [undefined, given]
    const source = await openSource(values, values['metallb-namespace'] ?? installation)
    const { live } = source
    const scope = { own: namespace ?? source.own, without: table.without }
    const rowsIn = (cluster: Cluster, sessions?: readonly RouterSessions[]) => {
      const selection = table === ADDRESSES ? { namespace, labels } : {}
      const rows = table.rowsIn(rowsOf({ cluster, sessions, selection }, decisionOptions(values)), cluster, labels)
      return rows.filter(row => names.length === 0 || names.some(name => table.isNamed(row, name)))
    }
    const printer = new TablePrinter(table, values.output, !values['no-headers'])
    const noteUnread = (cluster: Cluster) => {
      const unread = unreadFor(table, cluster, namespace)
      if (unread.length > 0) printError(`Not known, because you may not list them: ${unread.join(', ')}\n`)
      return unread
    }
    if (values.watch) return await watchRows(live!, scope, { rowsIn, printer, onStart: noteUnread })

    const cluster = await source.list(scope)
    const rows = rowsIn(cluster, live && table === NODES ? await querySessions(live, cluster) : undefined)
    const unread = noteUnread(cluster)
    // A name may be among what was not read.
    const lacking = unread.length > 0 ? [] : names.filter(name => !rows.some(row => table.isNamed(row, name)))
    const notFound = `${table.names[1]} ${lacking.join(', ')} not found`
    if (lacking.length > 0 && rows.length === 0) throw new Failed(notFound)
    if (isForPrograms(values.output)) print(documentOf({ items: rows, unread }, values.output))
    else if (rows.length > 0) print(printer.rows(rows))
    else if (unread.length === 0) printError(`No ${table.names[0]} found${given ? ` in namespace ${given}` : ''}.\n`)
    if (lacking.length === 0) return unread.length > 0 || rows.some(row => table.hasGap(row)) ? EXIT.unknown : EXIT.ok
    printError(`metallbctl get: ${notFound}\n`)
    return EXIT.failed
  },
}

export const getCommand = (args: readonly string[]) => runCommand(GET, args)

/** As in kubectl: `pools a b`, or `pool/a`. @throws UsageError */
function requestIn([first = '', ...names]: readonly string[]): { table: Table; names: string[] } {
  const [type = '', ...name] = first.split('/')
  const table = TABLES.find(one => one.names.includes(type.toLowerCase()))
  if (table !== undefined) return { table, names: name.length === 0 ? names : [name.join('/'), ...names] }
  const choices = nearest(type, PLURALS) ?? `give one of ${PLURALS.join(', ')}`
  throw new UsageError(type === '' ? choices : `cannot list "${type}": ${choices}`)
}

/** The Services of other namespaces are not missed if one namespace was requested. */
function unreadFor({ needs }: Table, cluster: Cluster, namespace: string | undefined): string[] {
  return unreadTexts(namespace === undefined ? cluster : { unread: cluster.unread }, needs)
}
