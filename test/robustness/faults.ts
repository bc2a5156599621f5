/** The kinds of faults, and what the active ones do to nodes and network. Injector and checker both go by this. */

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
] as const
export type FaultKind = (typeof FAULT_KINDS)[number]

export interface Fault {
  readonly id: number
  readonly kind: FaultKind
  /** The machines that it hits. For `pods-move`: where the Pods go. */
  readonly on: readonly string[]
  /** The other side of a partition, or the machines that get no frames by one-way loss. */
  readonly towards?: readonly string[]
}

export const POWER_OFF: readonly FaultKind[] = ['reboot', 'node-removed']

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
]

export class ActiveFaults {
  readonly all: readonly Fault[]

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

  runsKubeProxy(node: string): boolean {
    return !this.hit(node, 'kube-proxy-stopped', ...POWER_OFF)
  }

  /** The directions in which the switch drops all frames. */
  get dropped(): [from: string, to: string][] {
    const pairs = (from: readonly string[], to: readonly string[]) =>
      from.flatMap(a => to.map((b): [string, string] => [a, b]))
    return this.all.flatMap(({ kind, on, towards = [] }) =>
      kind === 'partition' ? [...pairs(on, towards), ...pairs(towards, on)] : pairs(on, towards),
    )
  }

  /** In both directions. */
  reach(a: string, b: string): boolean {
    if (a === b) return true
    return this.hasLink(a) && this.hasLink(b) && !this.dropped.some(pair => pair.includes(a) && pair.includes(b))
  }

  /** Without `apiNode` the API server has a network of its own, which a node loses together with its link. */
  reachesApi(node: string, apiNode: string | undefined): boolean {
    if (this.hit(node, 'api-unreachable', ...POWER_OFF)) return false
    return apiNode === undefined ? this.hasLink(node) : this.reach(node, apiNode)
  }
}

export function describeFault({ kind, on, towards }: Fault): string {
  return [kind, on.join(), towards && `towards ${towards.join()}`].filter(Boolean).join(' ')
}
