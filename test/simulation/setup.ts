/** What a simulated cluster consists of. */

import type { Options } from '../framework/faults/scenario.ts'
import type { WatchedService } from '../framework/guarantees/history.ts'
import type { Conditions } from './network/links.ts'
import { nodeNames } from './network/plan.ts'

export interface ServicePlan extends WatchedService {
  /** Services with the same app have the same Pods. */
  readonly app: string
  readonly created?: string
  readonly annotations?: Readonly<Record<string, string>>
}

export interface Setup extends Options {
  /** For delays and losses. */
  readonly seed: number
  readonly services: readonly ServicePlan[]
  /** By app: the nodes that have a Pod at the start. Default: all. */
  readonly placement?: Readonly<Record<string, readonly string[]>>
  /** The node with the API server and the controller. Default: they run elsewhere. */
  readonly apiNode?: string
  /** How long watches take to open again. */
  readonly catchUpMs: number
  readonly conditions?: Partial<Conditions>
  /** Flags of the speakers on which no guarantee depends. */
  readonly flags?: readonly string[]
  /** Only with `fastEndpointRemoval`. */
  readonly removeBackendEndpoints?: boolean
  /** A stateful firewall admits heartbeats only as replies. */
  readonly heartbeatsPassAsReplies?: boolean
  /** After a link flap or a hang, the node's agent gets no processor for so long. */
  readonly agentDelayMs?: number
  /** The nodes that run upstream's speaker. */
  readonly upstream?: readonly string[]
}

export const POOLS = { layer2: ['10.0.16.0/20', '2001:db8::1:0/112'], bgp: ['10.1.16.0/20'] }

/** `index` gives it its name and its address. */
export function servicePlan(
  index: number,
  kind: 'arp' | 'ndp' | 'bgp' = 'arp',
  policy: ServicePlan['policy'] = 'Cluster',
): ServicePlan {
  const host = `${16 + (index >> 8)}.${index & 255}`
  const address = { arp: `10.0.${host}`, ndp: `2001:db8::1:${index}`, bgp: `10.1.${host}` }[kind]
  const app = policy.toLowerCase()
  return {
    name: `${kind}-${app}-${index}`,
    protocol: kind === 'bgp' ? 'bgp' : 'layer2',
    policy,
    app,
    addresses: [address],
  }
}

/** The Services of the setup, and those that share their addresses. A sharer's app has the name of the sharer. */
export function allServices({ services }: Setup): ServicePlan[] {
  const [earlier, later] = ['2026-01-01T00:00:00Z', '2026-01-02T00:00:00Z']
  return services.flatMap(({ sharer, ...service }): ServicePlan[] => {
    if (sharer === undefined) return [service]
    const { name, isOlder } = sharer
    return [
      { ...service, created: isOlder ? later : earlier },
      { ...service, name, app: name, policy: 'Local', created: isOlder ? earlier : later },
    ]
  })
}

/** What a user has who sets nothing. */
export const DEFAULT_OPTIONS = {
  flags: [],
  without: [],
  fastFailover: undefined,
  detectionSeconds: undefined,
  requireMajority: false,
  balancedPlacement: false,
  holdDownSeconds: 0,
  noFailBack: false,
  fastEndpointRemoval: false,
  keepConnections: false,
  namesInterface: false,
} as const satisfies Partial<Setup>

/** The set for high availability, without avoiding dead nodes, which is not simulated. */
export const HIGH_AVAILABILITY = {
  ...DEFAULT_OPTIONS,
  keepConnections: true,
  agentDelayMs: 1000,
  noFailBack: true,
  fastEndpointRemoval: true,
  removeBackendEndpoints: true,
  removalDelayMs: 4000,
}

/** A cluster without options, whose Services use ARP and the policy Cluster. */
export function plainSetup(nodes: number, addresses = 16): Setup {
  return {
    seed: 1,
    nodes: nodeNames(nodes),
    services: Array.from({ length: addresses }, (_, i) => servicePlan(i)),
    catchUpMs: 100,
    ...DEFAULT_OPTIONS,
    bfd: false,
    bgpNodes: [],
    hasHealthPort: true,
  }
}
