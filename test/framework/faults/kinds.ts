/** The kinds of faults, and what the active ones do to nodes and network. Injector and checker both go by this. */

/** The faults of random schedules, with real processes and in the simulation. */
export const FAULT_KINDS = [
  'link-down',
  'partition',
  'one-way-loss',
  'reboot',
  'node-removed',
  'node-renumbered',
  'node-burst',
  'api-unreachable',
  'speaker-frozen',
  'speaker-killed',
  'controller-killed',
  'rollout',
  'kube-proxy-stopped',
  'health-port-opens',
  'peer-secret-missing',
  'memberlist-secret-deleted',
  'invalid-configuration',
  'pods-move',
  'service-burst',
  /** All processes of the node are frozen, and its kernel answers. */
  'node-hangs',
  /** They are killed and kube-proxy's rules go, as by k3s-killall.sh. */
  'node-reset',
  /** They get SIGTERM, as before a planned reboot. */
  'node-shutdown',
] as const

/** Of the random schedules, only those of the simulation have these. */
export const SIMULATED_KINDS = [
  /** The node is new, and the Pod of its speaker is Pending. The repair lets it join. */
  'speaker-pending',
  'kubelet-stopped',
  /** The node has its link, but no IP address. */
  'address-lost',
  'node-drained',
  /** The node has the label that excludes it from load balancers. */
  'node-excluded',
  /** The speaker gets each change many seconds late, as on a node that is short of CPU time. */
  'watches-lag',
  'router-reboot',
  /** The speaker pauses for less than the others wait for it. */
  'speaker-stalls',
  'clock-jumps',
  /** The Node object is deleted, and the node runs on. The repair registers it again. */
  'node-deleted',
] as const

/** The simulation adds these to other faults, to make them harder. */
export const OVERLOAD_KINDS = [
  /** The speaker is short of CPU time, so its timers and packets arrive late and in bunches. */
  'speaker-slow',
  /** The API server refuses some requests, and the answers to others are lost. Watches go on. */
  'api-requests-fail',
] as const

/** No random schedule has these. */
type ScriptedKind =
  /** All processes of the node are killed and kube-proxy's rules stay, as by `kubeadm reset`. */
  | 'programs-killed'
  /** The node's firewall drops the packets that it should forward. */
  | 'forwarding-dropped'
  /** The switch answers ARP and NDP for the node's own addresses, also when the node is off (RFC 9161). */
  | 'arp-suppressed'
  | 'api-server-stopped'
  /** A stateless filter drops what the nodes `on` send to one port of the nodes `towards`. Only in the simulation. */
  | 'port-closed'
  /** The node agent is in a crash loop, or gets no processor. Its rules stay in the kernel. Only in the simulation. */
  | 'agent-killed'
  | 'agent-frozen'

/** What nodes send to each other. Heartbeats and memberlist's UDP use the same port at both ends. */
export const PORTS = ['heartbeats', 'memberlist-udp', 'memberlist-tcp', 'kubelet', 'kube-proxy', 'ping'] as const
export type Port = (typeof PORTS)[number]

export type FaultKind =
  (typeof FAULT_KINDS)[number] | (typeof SIMULATED_KINDS)[number] | (typeof OVERLOAD_KINDS)[number] | ScriptedKind

export interface Fault {
  readonly id: number
  readonly kind: FaultKind
  /** The machines that it hits. For `pods-move`: where the Pods go. */
  readonly on: readonly string[]
  /** The other side of a partition, or the machines that get no frames by one-way loss. */
  readonly towards?: readonly string[]
  /** Only for `port-closed`. */
  readonly port?: Port
}

/** In a partition or a one-way loss, the name of an API server that runs on no node. */
export const API_SERVER = 'api-server'

export const POWER_OFF: readonly FaultKind[] = ['reboot', 'node-removed', 'router-reboot']
/** These end all processes of a node. */
export const ENDS_PROGRAMS: readonly FaultKind[] = [...POWER_OFF, 'node-reset', 'node-shutdown', 'programs-killed']

/** After these, no advertisement applies to a running node. */
export const DESELECTS: readonly FaultKind[] = ['node-excluded', 'node-deleted']

/** These leave every node healthy. */
export const HARMLESS: readonly FaultKind[] = [
  'node-burst',
  'service-burst',
  'api-unreachable',
  'controller-killed',
  'health-port-opens',
  'peer-secret-missing',
  'memberlist-secret-deleted',
  'invalid-configuration',
  'speaker-stalls',
  'clock-jumps',
  'api-requests-fail',
]

export class ActiveFaults {
  readonly all: readonly Fault[]
  /** The simulation asks for each packet. */
  readonly #passes: Record<string, Record<string, boolean>> = {}

  constructor(all: readonly Fault[] = []) {
    this.all = all
  }

  with(fault: Fault): ActiveFaults {
    return new ActiveFaults([...this.all, fault])
  }

  without({ id }: Fault): ActiveFaults {
    return new ActiveFaults(this.all.filter(fault => fault.id !== id))
  }

  has(...kinds: FaultKind[]): boolean {
    return this.all.some(({ kind }) => kinds.includes(kind))
  }

  hit(machine: string, ...kinds: FaultKind[]): boolean {
    return this.all.some(({ kind, on }) => kinds.includes(kind) && on.includes(machine))
  }

  hasPower(node: string): boolean {
    return !this.hit(node, ...POWER_OFF)
  }

  hasLink(machine: string): boolean {
    return !this.hit(machine, 'link-down', ...POWER_OFF)
  }

  runsPrograms(node: string): boolean {
    return !this.all.some(
      ({ kind, on }) => on.includes(node) && (kind === 'node-hangs' || ENDS_PROGRAMS.includes(kind)),
    )
  }

  runsKubeProxy(node: string): boolean {
    return this.runsPrograms(node) && !this.hit(node, 'kube-proxy-stopped')
  }

  /** The directions in which the switch drops all frames. */
  get dropped(): [from: string, to: string][] {
    const pairs = (from: readonly string[], to: readonly string[]) =>
      from.flatMap(a => to.map((b): [string, string] => [a, b]))
    return this.all.flatMap(({ kind, on, towards = [] }) => {
      if (kind === 'partition') return [...pairs(on, towards), ...pairs(towards, on)]
      return kind === 'one-way-loss' ? pairs(on, towards) : []
    })
  }

  closes(port: Port, from: string, to: string): boolean {
    return this.all.some(fault => fault.port === port && fault.on.includes(from) && fault.towards!.includes(to))
  }

  /** Whether frames get through in this direction. */
  passes(from: string, to: string): boolean {
    this.#passes[from] ??= {}
    const known = this.#passes[from]
    known[to] ??= this.hasLink(from) && this.hasLink(to) && !this.dropped.some(([a, b]) => a === from && b === to)
    return known[to]
  }

  /** The same for IP packets. */
  routes(from: string, to: string): boolean {
    const lacksAddress = ({ kind, on }: Fault) => kind === 'address-lost' && (on.includes(from) || on.includes(to))
    return this.passes(from, to) && !this.all.some(lacksAddress)
  }

  /** In both directions. */
  reach(a: string, b: string): boolean {
    return a === b || (this.routes(a, b) && this.passes(b, a))
  }

  /** Without `apiNode` the API server has a network of its own, which a node loses together with its link. */
  reachesApi(node: string, apiNode: string | undefined): boolean {
    if (this.hit(node, 'api-unreachable', 'address-lost', ...POWER_OFF)) return false
    return this.reach(node, apiNode ?? API_SERVER) && (apiNode === undefined || this.runsPrograms(apiNode))
  }
}

export function describeFault({ kind, on, towards, port }: Omit<Fault, 'id'>): string {
  return [kind, port, on.join(), towards && `towards ${towards.join()}`].filter(Boolean).join(' ')
}
