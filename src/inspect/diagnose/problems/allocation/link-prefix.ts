/** Problems of pools that take their IPv6 prefix from a link. */
import { PREFIX_FROM_INTERFACE, parseConfig, prefixStatusOf } from '../../../../api/index.ts'
import { reportsOn } from '../../../../control/controller/link-prefix/index.ts'
import type { Pool } from '../../../../core/config/index.ts'
import {
  choosePrefix,
  describePrefixes,
  ignoredPrefixes,
  type MissingPrefixCode,
  missingPrefix,
  type PrefixChoice,
  type PrefixQuestion,
} from '../../../../core/link-prefix/index.ts'
import type { Cluster } from '../../../source/index.ts'
import type { ServiceSubject } from '../../facts.ts'
import { type Finding, fail, pass, unknown, warn } from '../../finding.ts'
import { defineProblems, type Findings, GUIDE, type Problem } from '../../problem.ts'

interface FollowedPool extends PrefixQuestion {
  readonly choice: PrefixChoice
  /** Whether the reports of the speakers could be read. */
  readonly isKnown: boolean
}

const REMEDIES: Readonly<Record<MissingPrefixCode, string>> = {
  noReports: 'see that speakers of this release run and are ready',
  noListener: 'name an Ethernet interface with IPv6 in metallb.io/prefix-from-interface',
  listening: 'wait 15 s',
  noPrefix: 'see with rdisc6 on a node what the router advertises, and compare it with metallb.io/prefix-within',
  prefixWithdrawn: "look at the router's connection to the provider; Services keep the prefix until there is a new one",
}

export const LINK_PREFIX = defineProblems([
  {
    code: 'noLinkPrefix',
    check: 'prefix',
    seen: 'a pool takes its prefix from a link, and most nodes hear none that it can use',
    anchor: GUIDE.address,
    affects: ['pool'],
    ...forEachPool(followed => {
      const reason = missingPrefix(followed, followed.choice)
      if (reason === undefined || !followed.isKnown) return undefined
      // With a prefix, silent speakers only mean that the next change would be missed.
      const finding = followed.status === undefined || reason.code === 'prefixWithdrawn' ? fail : warn
      return finding(`pool ${followed.pool.name}: ${reason.message}`, {
        reason: reason.code,
        fix: REMEDIES[reason.code],
      })
    }),
  },
  {
    code: 'linkPrefixNotFollowed',
    check: 'prefix',
    seen: 'most nodes hear a new prefix, and the status of the pool does not have it',
    anchor: GUIDE.address,
    affects: ['pool'],
    ...forEachPool(({ pool, link, choice: { next } }) =>
      next === undefined
        ? undefined
        : fail(`most nodes hear ${next}, but pool ${pool.name} has ${describePrefixes(link)}`, {
            fix: "if this lasts, read the controller's log, and see that the CRDs are those of this release",
          }),
    ),
  },
  {
    code: 'linkPrefixIgnored',
    check: 'other-prefixes',
    seen: 'only some nodes hear a prefix, another router advertises it, or it would give addresses of another pool',
    anchor: GUIDE.address,
    ...forEachPool(({ pool, choice }) =>
      ignoredPrefixes(choice).map(({ code, message }) =>
        warn(`pool ${pool.name} ignores a prefix: ${message}`, {
          reason: code,
          fix:
            code === 'prefixOverlapsPool'
              ? 'give the pools different host parts'
              : 'find the device that advertises it, or leave it out of metallb.io/prefix-within',
        }),
      ),
    ),
  },
  {
    check: 'prefix',
    ...forEachPool(({ pool, link, status, choice: { votes }, isKnown }) => {
      const has = `pool ${pool.name} has ${describePrefixes(link)}`
      if (!isKnown || status === undefined) return unknown(`${has}; what the nodes hear is not known`)
      const { prefix } = status.current
      const summary = `${has}; ${votes.nodesHearing(prefix).length} of ${votes.voters.length} nodes hear it`
      return votes.isAdvertised(prefix) ? pass(summary) : unknown(summary)
    }),
  },
])

/** Routers advertise such an address as a part of the link, even if the nodes take no address with its prefix. */
export function hasPrefixOfLink({ cluster, explained }: ServiceSubject, ip: string): boolean {
  return ip.includes(':') && followedPools(cluster).some(({ pool }) => pool.name === explained?.allocation.pool)
}

function forEachPool(find: (followed: FollowedPool) => Findings): Pick<Problem, 'service' | 'config'> {
  const findAll = (cluster: Cluster, matters: (pool: Pool) => boolean): Finding[] =>
    followedPools(cluster)
      .filter(({ pool }) => matters(pool))
      .flatMap(followed => find(followed) ?? [])
  return {
    service: subject => findAll(subject.cluster, pool => servesIpv6(pool, subject)),
    config: ({ cluster }) => findAll(cluster, () => true),
  }
}

/** Whether the Service has an IPv6 address of the pool, or waits for one. */
function servesIpv6({ name }: Pool, { explained }: ServiceSubject): boolean {
  if (explained === undefined) return false
  const { pool, addresses, reasons } = explained.allocation
  if (pool !== undefined) return pool === name && explained.service.clusterIPs.some(text => text.includes(':'))
  return addresses.length === 0 && reasons.some(({ code, object }) => code === 'prefixUnknown' && object?.name === name)
}

function followedPools({ snapshot, configurationStates: states = [], pods, unread = [] }: Cluster): FollowedPool[] {
  if (!snapshot.pools?.some(({ metadata }) => metadata.annotations?.[PREFIX_FROM_INTERFACE] !== undefined)) return []
  const parsed = parseConfig({ pools: snapshot.pools })
  const pools = 'config' in parsed ? parsed.config.pools : []
  return pools.flatMap(pool => {
    const link = pool.linkPrefix
    if (link === undefined) return []
    const status = prefixStatusOf(snapshot.pools!.find(({ metadata }) => metadata.name === pool.name)!)
    const question = { pool, link, pools, status, reports: reportsOn(link.interface, states, pods) }
    const isKnown = states.length > 0 && !unread.includes('configurationstates')
    return { ...question, choice: choosePrefix(question), isKnown }
  })
}
