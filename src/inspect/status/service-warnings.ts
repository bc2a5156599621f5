/**
 * What `diagnose` finds wrong with a Service without sending a packet, although the Service is announced. These are
 * warnings, because some clients reach it.
 */
import { ADDRESS_SOURCES } from '../../control/shared/address-sources.ts'
import { Allocator, allocationWarnings } from '../../core/allocator/index.ts'
import { poolOf } from '../../core/announcement/index.ts'
import type { Config } from '../../core/config/index.ts'
import type { Address } from '../../core/ip/index.ts'
import { selects } from '../../core/kubernetes/labels.ts'
import type { Service } from '../../core/kubernetes/service.ts'
import { type Reason, type ReasonCode, wordingOf } from '../../core/reasons/reason.ts'
import { CONFIGURATION_KINDS, type ProblemCode, sentenceOf } from '../diagnose/index.ts'
import { needsLayer2In, ONLY_ROUTED, unreachedInSubnet } from '../explain/index.ts'
import { addressesInUse, areUnread, type Cluster, parsedConfig } from '../source/index.ts'
import { aggregateWarnings } from '../validate/index.ts'
import type { Found } from './problem-row.ts'
import { parsedService, type ServiceRow } from './services.ts'

/** The reasons of `core` that count, with the code that `diagnose` gives them. */
const CODES: Partial<Record<ReasonCode, ProblemCode>> = {
  unknownAnnotation: 'annotationIgnored',
  otherLoadBalancer: 'annotationIgnored',
  usedByCluster: 'addressUsedByCluster',
  externalIPConflict: 'addressUsedByCluster',
  externalIPNotAnnounced: 'externalIPNotAnnounced',
  aggregateWithLocalPolicy: 'aggregateWithLocalPolicy',
}

export function serviceWarnings(cluster: Cluster, rows: readonly ServiceRow[]): Found[] {
  const parsed = parsedConfig(cluster.snapshot)
  if (!('config' in parsed) || areUnread(cluster, ...CONFIGURATION_KINDS)) return []
  const { config } = parsed
  const announced = new Map(rows.filter(({ problem }) => problem === undefined).map(row => [row.id, row]))
  const judged = cluster.services.map(parsedService).flatMap(service => {
    const row = announced.get(service.key)
    return row === undefined ? [] : { service, row }
  })
  return [
    ...onlyRouted(judged, cluster, config),
    ...ofAggregates(judged, config),
    ...ofAllocator(judged, cluster, config),
  ]
}

interface Judged {
  readonly service: Service
  readonly row: ServiceRow
}

function onlyRouted(judged: readonly Judged[], cluster: Cluster, config: Config): Found[] {
  const needsLayer2 = needsLayer2In(cluster)
  const summary = sentenceOf({ statement: unreachedInSubnet("the Service's address"), cause: ONLY_ROUTED.cause })
  return judged
    .filter(({ row }) => row.layer2.length === 0 && row.bgp.length > 0 && row.addresses.some(needsLayer2))
    .filter(({ service }) => !hasL2Advertisement(service, config))
    .map(({ service }) => warning(service, { code: 'onlyRouted', summary, fix: ONLY_ROUTED.fix }))
}

/** The statuses do not tell, because a ServiceL2Status is missing for a moment whenever an address moves. */
function hasL2Advertisement(service: Service, config: Config): boolean {
  const pool = poolOf(addressesOf(service), config)?.name ?? ''
  return config.l2Advertisements.some(
    ({ pools, serviceSelectors }) => pools.has(pool) && selects(serviceSelectors, service.labels),
  )
}

function ofAggregates(judged: readonly Judged[], config: Config): Found[] {
  return judged
    .filter(({ service, row }) => service.localTrafficPolicy && row.bgp.length > 0)
    .flatMap(({ service }) => warningsAmong(aggregateWarnings(service, config), service))
}

/** The allocator needs no allocations for its warnings. `other-hosts.ts` judges the addresses of nodes and gateways. */
function ofAllocator(judged: readonly Judged[], cluster: Cluster, { pools }: Config): Found[] {
  const withExternalIPs = cluster.services.filter(({ spec }) => spec?.externalIPs?.length)
  const used = addressesInUse({ ...cluster, services: withExternalIPs, configurationStates: [] })
  const allocator = new Allocator(ADDRESS_SOURCES)
  allocator.setPools(
    pools,
    used.filter(({ isOfNode }) => !isOfNode),
  )
  return judged.flatMap(({ service }) =>
    warningsAmong(allocationWarnings(allocator, service, addressesOf(service)), service),
  )
}

function addressesOf({ ingress }: Service): Address[] {
  return ingress.flatMap(({ address }) => address ?? [])
}

function warningsAmong(reasons: readonly Reason[], service: Service): Found[] {
  return reasons.flatMap(reason => {
    const code = CODES[reason.code]
    if (code === undefined) return []
    const { statement, cause, fix } = wordingOf(reason)
    return warning(service, { code, summary: sentenceOf({ statement, cause }), fix })
  })
}

function warning({ key }: Service, problem: Pick<Found, 'code' | 'summary' | 'fix'>): Found {
  return { status: 'warn', part: 'services', services: [key], ...problem }
}
