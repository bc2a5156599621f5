import type { Pool } from '../../../../core/config/index.ts'
import {
  describePrefixes,
  ignoredPrefixes,
  type MissingPrefixCode,
  missingPrefix,
} from '../../../../core/link-prefix/index.ts'
import type { Cluster } from '../../../source/index.ts'
import { type FollowedPool, followedPools } from '../../causes/link-prefixes.ts'
import type { ServiceSubject } from '../../facts.ts'
import { type Finding, fail, pass, unknown, warn } from '../../finding.ts'
import { defineProblems, type Findings, type Problem } from '../../problem.ts'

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
    affects: ['pool'],
    ...forEachPool(followed => {
      const reason = missingPrefix(followed, followed.choice)
      if (reason === undefined || !followed.isKnown) return undefined
      // With a prefix, silent speakers only mean that the next change would be missed.
      const finding = followed.status === undefined || reason.code === 'prefixWithdrawn' ? fail : warn
      return finding(`pool ${followed.pool.name} gets no prefix from its link`, {
        cause: reason.message,
        reason: reason.code,
        fix: REMEDIES[reason.code],
      })
    }),
  },
  {
    code: 'linkPrefixNotFollowed',
    check: 'prefix',
    seen: 'most nodes hear a new prefix, and the status of the pool does not have it',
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
    ...forEachPool(({ pool, choice }) =>
      ignoredPrefixes(choice).map(({ code, message }) =>
        warn(`pool ${pool.name} ignores a prefix`, {
          cause: message,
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
