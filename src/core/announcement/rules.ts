/**
 * The rules of the layer 2 election. Speakers that elect by different rules give an address two owners or none.
 * Upstream's speakers lack most of these rules, and send no report about their node. So most rules apply only while
 * every member sends a report. `common-rules.ts` finds that out.
 */

/** When a rule applies. Without memberlist no speaker has a report, but a pool can still ask for some rules. */
type Condition = 'always' | 'with reports' | 'with reports or without memberlist'

/** What a node should fulfil. The rules narrow the candidates in this order, and none removes the last one. */
export const NARROWING_RULES = {
  /** With `share-local-services`, the node can serve the oldest of the Services on the address. */
  servesOldestService: 'with reports or without memberlist',
  /** The node has a working link in the subnet. An unhealthy node may still serve, an unreachable one does not. */
  isInSubnet: 'with reports',
  /** For IPv6, the node has a link-local address. */
  canDoNdp: 'with reports',
  /** The node has the address on an interface. Its kernel would answer beside any other owner, healthy or not. */
  hasAddress: 'with reports',
  /** The node's kube-proxy passes the health check. */
  forwards: 'with reports',
  /** The node has not lacked the API server for long. */
  hasApiServer: 'with reports',
  /** With policy Local, the node's kube-proxy already uses its endpoints. */
  usesEndpoints: 'with reports',
  /** With `share-local-services`, the node serves each further Service with its endpoints, from old to young. */
  servesYoungerServices: 'with reports or without memberlist',
  /**
   * The node has a Node object. Speakers that started after a deletion do not know the node, and elect another one.
   * So this rule comes before all that only prefer one working node to another.
   */
  hasNodeObject: 'always',
  /** With policy Local, the node has a non-terminating endpoint. Terminating ones still serve, so this comes late. */
  isNotTerminating: 'with reports',
  /** The node is not drained. */
  isNotDrained: 'with reports',
  /** The node is not in hold-down. */
  isNotHeld: 'always',
  /** The node is the one that the Service's annotation prefers. */
  isPreferredNode: 'with reports',
} as const satisfies Record<string, Condition>

/** Among the rest, the advertisements' highest preference wins. This rule decides a tie, or else the lowest hash. */
const TIE_BREAKERS = {
  /** With `--no-fail-back`, the node is the owner that the controller has recorded. */
  isRecordedOwner: 'with reports',
} as const satisfies Record<string, Condition>

export type NarrowingRule = keyof typeof NARROWING_RULES
export type RuleName = NarrowingRule | keyof typeof TIE_BREAKERS
export const RULES: Readonly<Record<RuleName, Condition>> = { ...NARROWING_RULES, ...TIE_BREAKERS }
