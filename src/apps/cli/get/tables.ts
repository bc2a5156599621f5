/** What `metallbctl get` can list, and the columns of each. */
import type { Style } from '../../../adapters/system/terminal.ts'
import { formatAddress, parseAddress } from '../../../core/ip/index.ts'
import type { KubeObject } from '../../../core/kubernetes/object.ts'
import type { LabelTest } from '../../../core/kubernetes/selector-text.ts'
import { formatAge } from '../../../core/text/age.ts'
import type { Cluster, KindName } from '../../../inspect/source/index.ts'
import {
  type AddressRow,
  addressRows,
  type FailoverRow,
  NOT_FOR_POOLS,
  NOT_FOR_ROWS,
  type NodeRow,
  type PoolRow,
  type Rows,
  usageText,
} from '../../../inspect/status/index.ts'
import { barOf } from '../listing.ts'
import type { Cell, Column } from './columns.ts'

export interface Table<Row extends { readonly id: string } = { readonly id: string }> {
  /** The plural, the singular, and other names that may be typed. */
  readonly names: readonly [plural: string, singular: string, ...others: string[]]
  /** The kinds that it shows something of, by their plural names. */
  readonly needs: readonly string[]
  readonly columns: readonly Column<Row>[]
  isNamed(row: Row, name: string): boolean
  /** Whether one of its values is not known. */
  hasGap(row: Row): boolean
}

/** A table that the lists of the API server suffice for, so that it can be watched. */
export interface ListedTable<Row extends { readonly id: string } = { readonly id: string }> extends Table<Row> {
  readonly without: readonly KindName[]
  rowsIn(rows: Rows, cluster: Cluster, labels: LabelTest | undefined): readonly Row[]
}

const NONE = '<none>'
const UNKNOWN: Cell = { text: '<unknown>', style: 'yellow' }
const STATUSES = ['servicel2statuses', 'servicebgpstatuses']

export const ADDRESSES: ListedTable<AddressRow> = {
  names: ['addresses', 'address', 'addr', 'ips', 'ip'],
  needs: ['services', ...STATUSES],
  without: NOT_FOR_ROWS,
  rowsIn: ({ services }) => addressRows(services),
  isNamed({ address, service }, name) {
    const typed = parseAddress(name)
    return typed ? address === formatAddress(typed) : isServiceNamed(service, name)
  },
  hasGap: ({ isUnknown }) => isUnknown === true,
  columns: [
    { title: 'ADDRESS', cell: ({ address }) => address ?? { text: '<pending>', style: 'red' } },
    { title: 'SERVICE', cell: ({ service }) => service },
    { title: 'POOL', cell: ({ pool }) => pool ?? NONE },
    { title: 'PROTOCOL', cell: protocolCell },
    { title: 'NODE', cell: nodeCell },
    { title: 'STATUS', cell: statusCell },
    {
      title: 'AGE',
      cell: ({ createdAt }) => (createdAt ? formatAge(Date.now() - Date.parse(createdAt)) : '<unknown>'),
    },
    { title: 'PROBLEM', isWide: true, cell: ({ problem }) => problem ?? NONE },
  ],
}

function isServiceNamed(key: string, name: string): boolean {
  return key === name || key.endsWith(`/${name}`)
}

function protocolCell(row: AddressRow): Cell {
  const used = (['layer2', 'bgp'] as const).filter(protocol => row[protocol].length > 0)
  return used.join(',') || (row.isUnknown ? UNKNOWN : NONE)
}

/** The node that answers by layer 2 comes first. By BGP there may be hundreds. */
function nodeCell({ layer2, bgp, isUnknown }: AddressRow, isWide: boolean): Cell {
  const nodes = [...new Set([...layer2, ...bgp])]
  if (nodes.length === 0) return isUnknown ? UNKNOWN : NONE
  return isWide || nodes.length <= 3 ? nodes.join(',') : `${nodes[0]},+${nodes.length - 1}`
}

function statusCell({ address, problem, isUnknown }: AddressRow): Cell {
  if (address === undefined) return { text: 'Pending', style: 'red' }
  if (problem !== undefined) return { text: 'NotAnnounced', style: 'red' }
  return isUnknown ? { text: 'Unknown', style: 'yellow' } : { text: 'Announced', style: 'green' }
}

const POOLS: ListedTable<PoolRow> = {
  names: ['pools', 'pool', 'ipaddresspools', 'ipaddresspool'],
  needs: ['ipaddresspools', 'l2advertisements', 'bgpadvertisements'],
  without: NOT_FOR_POOLS,
  rowsIn: ({ pools }, { snapshot }, labels) => withLabels(pools, snapshot.pools, labels),
  isNamed: ({ id }, name) => id === name,
  hasGap: ({ usage }) => usage.some(({ used }) => used === undefined),
  columns: [
    { title: 'NAME', cell: ({ id }) => id },
    { title: 'USED', cell: pool => usageText(pool) },
    { title: 'FULL', cell: ({ percent }) => (percent === undefined ? UNKNOWN : `${percent}%`) },
    { title: '', cell: pool => (pool.percent === undefined ? '' : barOf(pool)) },
    { title: 'PROTOCOL', cell: ({ protocols }) => (protocols ? protocols.join(',') || NONE : UNKNOWN) },
    { title: 'ADDRESSES', cell: entriesCell },
    { title: 'SERVICES', isWide: true, cell: ({ services }) => (services === undefined ? UNKNOWN : String(services)) },
    { title: 'AUTO-ASSIGN', isWide: true, cell: ({ isAutomatic }) => String(isAutomatic) },
    { title: 'PROBLEM', isWide: true, cell: ({ problems }) => problems.join('; ') || NONE },
  ],
}

function entriesCell({ entries, origin }: PoolRow, isWide: boolean): Cell {
  const shown = isWide || entries.length <= 2 ? entries : [entries[0], `+${entries.length - 1}`]
  return (shown.join(',') || NONE) + (origin === undefined ? '' : ` (${origin})`)
}

const NODE_STATES: Readonly<Record<NodeRow['state'], { text: string; style: Style }>> = {
  ready: { text: 'Ready', style: 'green' },
  drained: { text: 'Drained', style: 'yellow' },
  down: { text: 'Down', style: 'red' },
  'no speaker': { text: 'NoSpeaker', style: 'dim' },
  unknown: { text: 'Unknown', style: 'yellow' },
}

export const NODES: ListedTable<NodeRow> = {
  names: ['nodes', 'node', 'no', 'speakers', 'speaker'],
  needs: ['nodes', 'pods', 'services', 'bgppeers', ...STATUSES],
  without: NOT_FOR_ROWS.filter(kind => kind !== 'configurationStates'),
  rowsIn: ({ nodes }, { snapshot }, labels) => withLabels(nodes, snapshot.nodes, labels),
  isNamed: ({ id }, name) => id === name,
  hasGap: ({ state, areAddressesUnknown, areSessionsUnknown }) =>
    state === 'unknown' || areAddressesUnknown === true || areSessionsUnknown === true,
  columns: [
    { title: 'NAME', cell: ({ id }) => id },
    { title: 'STATUS', cell: nodeStatusCell },
    { title: 'L2-ADDRESSES', cell: node => (node.areAddressesUnknown ? UNKNOWN : String(node.addresses.layer2)) },
    { title: 'BGP-ADDRESSES', cell: node => (node.areAddressesUnknown ? UNKNOWN : String(node.addresses.bgp)) },
    { title: 'SESSIONS', cell: sessionsCell },
    { title: 'VERSION', cell: ({ version, state }) => version ?? (state === 'unknown' ? UNKNOWN : NONE) },
    { title: 'INTERNAL-IP', isWide: true, cell: ({ address }) => address || NONE },
    { title: 'CORDONED', isWide: true, cell: ({ cordoned }) => String(cordoned) },
    { title: 'PROBLEM', isWide: true, cell: ({ problem }) => problem ?? NONE },
  ],
}

function nodeStatusCell({ state, speakerState }: NodeRow): Cell {
  const cell = NODE_STATES[state]
  return speakerState === undefined ? cell : { text: `${cell.text},${speakerState}`, style: 'yellow' }
}

function sessionsCell({ sessions, sessionsUp, areSessionsUnknown }: NodeRow): Cell {
  if (areSessionsUnknown) return UNKNOWN
  const text = `${sessionsUp}/${sessions}`
  return sessionsUp < sessions ? { text, style: 'red' } : text
}

function withLabels<Row extends { readonly id: string }>(
  rows: readonly Row[],
  objects: readonly KubeObject[] = [],
  labels: LabelTest | undefined,
): readonly Row[] {
  if (labels === undefined) return rows
  const names = new Set(objects.flatMap(({ metadata }) => (labels(metadata.labels ?? {}) ? metadata.name : [])))
  return rows.filter(({ id }) => names.has(id))
}

export const FAILOVER: Table<FailoverRow> = {
  names: ['failover', 'service', 'failovers'],
  needs: ['services', 'endpointslices', 'nodes', 'pods', ...STATUSES],
  isNamed: ({ id }, name) => isServiceNamed(id, name),
  hasGap: ({ isUnknown }) => isUnknown === true,
  columns: [
    { title: 'SERVICE', cell: ({ id }) => id },
    { title: 'WORST-NODE', cell: ({ node }) => node ?? NONE },
    { title: 'FAILING', cell: ({ fails }) => fails ?? NONE },
    { title: 'OUTAGE', cell: ({ outage, isUnknown }) => (isUnknown ? { text: outage, style: 'yellow' } : outage) },
    { title: 'CAUSE', cell: ({ cause }) => cause },
    { title: 'TO-SHORTEN-IT', cell: ({ fix }) => fix ?? NONE },
  ],
}

export const TABLES: readonly (Table | ListedTable)[] = [ADDRESSES, POOLS, NODES, FAILOVER]
