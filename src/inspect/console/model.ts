/** What the console shows of a cluster: tables of small rows, which the page receives as they change. */
import { sentence } from '../../core/text/words.ts'
import type { ExplainOptions } from '../explain/index.ts'
import { unreadTexts } from '../source/index.ts'
import {
  type FailoverRow,
  NOT_COVERED,
  type NodeRow,
  type PartId,
  type PoolRow,
  type ProblemRow,
  protectionsText,
  type Observed as Read,
  type RouterRow,
  type RouterSessions,
  type ServiceRow,
  type SessionRow,
  type Summary,
  silentIn,
  statusOf,
} from '../status/index.ts'
import type { DatedForecast } from './observation.ts'
import type { QuarantinedRow } from './quarantine.ts'
import type { Entry } from './timeline.ts'

/** Every row has an `id`, unique in its table. */
export interface Rows {
  /** One row. */
  readonly cluster: ClusterRow
  /** One row. */
  readonly summary: Summary & { readonly id: 'summary'; readonly protectionsText: string }
  /** One row. */
  readonly forecast: Omit<DatedForecast, 'services'> & { readonly id: 'forecast'; readonly notCovered: string }
  /** The forecast for each Service. */
  readonly failover: FailoverRow
  /** `rank` is the place in the list, which the changed rows alone would not tell. */
  readonly problems: ProblemRow & { readonly rank: number }
  readonly nodes: NodeRow
  readonly routers: RouterRow
  readonly sessions: SessionRow
  readonly services: ServiceRow
  readonly pools: PoolRow
  /** Addresses in quarantine. */
  readonly quarantined: QuarantinedRow
  /** Oldest first. */
  readonly timeline: Entry
}

export type Model = { readonly [T in keyof Rows]: readonly Rows[T][] }

export interface ClusterRow {
  readonly id: 'cluster'
  /** The address of the API server. */
  readonly server: string
  /** The namespace of MetalLB. */
  readonly namespace: string
  /** What concerns every Service: the controller, the speakers, the configuration. */
  readonly problems: readonly string[]
  /** Kinds that the user may not list. */
  readonly unread: readonly string[]
  /** The same texts, by the plural name of their kind. */
  readonly unreadByKind: Readonly<Record<string, readonly string[]>>
  /** Nodes whose speaker did not tell its BGP sessions, and why. */
  readonly silent: readonly string[]
  /** Absent while the API server answers. */
  readonly lost?: string
}

export interface Observed extends Read {
  readonly server: string
  readonly namespace: string
  readonly sessions: readonly RouterSessions[]
  readonly forecast: DatedForecast
}

const PARTS_OF_ALL_SERVICES: readonly PartId[] = ['controller', 'speakers', 'configuration']

/** For `smooth` see `statusOf`. */
export function modelOf(observed: Observed, options: ExplainOptions, smooth?: Parameters<typeof statusOf>[2]): Model {
  const { server, namespace, cluster, sessions } = observed
  const { summary, problems, ...rows } = statusOf(observed, options, smooth)
  const { services: failover, ...forecast } = observed.forecast
  const general = problems.filter(({ status, part }) => status === 'fail' && PARTS_OF_ALL_SERVICES.includes(part))
  const unreadKinds = [...(cluster.unread ?? []), ...(cluster.partlyRead ?? [])]
  return {
    cluster: [
      {
        id: 'cluster',
        server,
        namespace,
        problems: general.map(({ summary }) => sentence(summary)),
        unread: unreadTexts(cluster),
        unreadByKind: Object.fromEntries(unreadKinds.map(kind => [kind, unreadTexts(cluster, [kind])])),
        silent: silentIn(sessions),
        ...(cluster.unreachable !== undefined && { lost: cluster.unreachable }),
      },
    ],
    summary: [{ id: 'summary', ...summary, protectionsText: protectionsText(summary.protections) }],
    forecast: [{ id: 'forecast', ...forecast, notCovered: NOT_COVERED }],
    failover,
    problems: problems.map((problem, rank) => ({ ...problem, rank })),
    ...rows,
    quarantined: [],
    timeline: [],
  }
}
