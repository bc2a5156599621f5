/**
 * The rules of the layer 2 election. Speakers that elect by different rules give an address two owners or none, so a
 * rule applies only while every member has the level that it needs. `levels.ts` finds that out.
 */

/** A speaker's level is the last release that has added a rule which it knows. Upstream's speakers send no report. */
export const LEVELS = ['no report', '0.1.0', '0.2.0', '0.3.0', '0.4.0', '0.5.0'] as const
export type Level = (typeof LEVELS)[number]

export interface Needs {
  readonly level: Level
  /** Without memberlist no speaker has a report. The rule applies all the same, because a pool has to ask for it. */
  readonly alsoWithoutMemberlist?: true
}

/** What a node should fulfil. The rules narrow the candidates in this order, and none removes the last one. */
export const NARROWING_RULES = {
  /** With `share-local-services`, it can serve the oldest of the Services on the address. */
  servesOldestService: { level: '0.3.0', alsoWithoutMemberlist: true },
  /** It has a working link in the address's subnet. An unhealthy node may still serve, an unreachable one does not. */
  isInSubnet: { level: '0.2.0' },
  /** For IPv6, it has a link-local address. */
  canDoNdp: { level: '0.5.0' },
  /** It has the address on an interface. Even if it is unhealthy, no other owner would stop its kernel's answers. */
  hasAddress: { level: '0.4.0' },
  /** Its kube-proxy passes the health check. */
  forwards: { level: '0.1.0' },
  /** It has not lacked the API server for long. */
  hasApiServer: { level: '0.5.0' },
  /** With policy Local, its kube-proxy already uses its endpoints. */
  usesEndpoints: { level: '0.1.0' },
  /** With `share-local-services`, it can serve each further Service, and uses its endpoints, from old to young. */
  servesYoungerServices: { level: '0.3.0', alsoWithoutMemberlist: true },
  /**
   * It has a Node object. Speakers that started after a deletion do not know the node, and elect another one. So this
   * rule comes before all that only prefer one working node to another.
   */
  hasNodeObject: { level: 'no report' },
  /** With policy Local, it has an endpoint that is not terminating. Those still serve, so this rule comes late. */
  isNotTerminating: { level: '0.1.0' },
  /** It is not drained. */
  isNotDrained: { level: '0.1.0' },
  /** It is not in hold-down. */
  isNotHeld: { level: 'no report' },
  /** It is the node that the Service's annotation prefers. */
  isPreferredNode: { level: '0.1.0' },
} as const satisfies Record<string, Needs>

/** Among the rest, the advertisements' highest preference wins. A tie goes to these, and else to the lowest hash. */
const TIE_BREAKERS = {
  /** With `--no-fail-back`, it is the owner that the controller has recorded in the Service's status. */
  isOwnerInStatus: { level: '0.3.0' },
  /** While that rule does not apply, the copy of the record in an annotation counts. */
  isOwnerInAnnotation: { level: '0.2.0' },
} as const satisfies Record<string, Needs>

export type NarrowingRule = keyof typeof NARROWING_RULES
export type RuleName = NarrowingRule | keyof typeof TIE_BREAKERS
export const RULES: Readonly<Record<RuleName, Needs>> = { ...NARROWING_RULES, ...TIE_BREAKERS }
