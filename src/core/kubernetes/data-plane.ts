/** What translates the addresses of Services into those of Pods on a node. */

export interface DataPlane {
  /**
   * - `netfilter`: kube-proxy's rules, in iptables or nftables mode. Only then does conntrack show the connections.
   * - `ipvs`: kube-proxy in IPVS mode.
   * - `replaced`: the CNI does it in place of kube-proxy.
   * - `unknown`: the evidence shows none of these.
   */
  readonly kind: 'netfilter' | 'ipvs' | 'replaced' | 'unknown'
  /** A CNI on the node that moves packets past netfilter, with or without kube-proxy. */
  readonly cni?: Cni['name']
  /** The finding and its evidence, as a sentence. */
  readonly message: string
}

const CNIS = [
  // Calico has this interface only in eBPF mode.
  { name: 'Calico', interface: 'bpfin.cali', alwaysReplaces: true },
  { name: 'OVN-Kubernetes', interface: 'ovn-k8s-mp0', alwaysReplaces: true },
  { name: 'Cilium', interface: 'cilium_host', alwaysReplaces: false },
  { name: 'Antrea', interface: 'antrea-gw0', alwaysReplaces: false },
  { name: 'Kube-OVN', interface: 'ovn0', alwaysReplaces: false },
] as const

export type Cni = (typeof CNIS)[number]

/** How a CNI differs from kube-proxy, where a feature has to allow for it. */
export type Quirk =
  /** It takes the packets of its connections before netfilter does, so conntrack shows none of them. */
  | 'hidesConnections'
  /** It sends no reset for a packet of an unknown connection. The connection stalls, and can resume later. */
  | 'sendsNoResets'
  /** The node does not receive its own broadcasts. */
  | 'dropsOwnBroadcasts'

const QUIRKS: ReadonlyMap<string, readonly Quirk[]> = new Map<Cni['name'], Quirk[]>([
  ['Calico', ['hidesConnections', 'sendsNoResets', 'dropsOwnBroadcasts']],
])

/** `cni` is a name as in `DataPlane`. */
export function hasQuirk(cni: string | undefined, quirk: Quirk): boolean {
  return QUIRKS.get(cni ?? '')?.includes(quirk) ?? false
}

export const IPVS_INTERFACE = 'kube-ipvs0'

export interface DataPlaneEvidence {
  readonly cni: Cni | undefined
  readonly hasIpvsInterface: boolean
  /** kube-proxy itself has answered lately, and not another program on its health port. */
  readonly hasKubeProxyAnswered: boolean
  /** False also without NET_ADMIN, and with legacy iptables. */
  readonly seesKubeProxyRules: boolean
  /** Whether conntrack has shown a translated connection lately. Absent without NET_ADMIN. */
  readonly hasSeenDnat?: boolean
}

export function findCni(hasInterface: (name: string) => boolean): Cni | undefined {
  return CNIS.find(cni => hasInterface(cni.interface))
}

export function dataPlaneOf(evidence: DataPlaneEvidence): DataPlane {
  const { cni, hasIpvsInterface, hasKubeProxyAnswered, seesKubeProxyRules, hasSeenDnat } = evidence
  const found = (kind: DataPlane['kind'], message: string) => ({ kind, ...(cni && { cni: cni.name }), message })
  const unknown = (why: string) => found('unknown', `it is not known what translates the Services (${why})`)
  if (cni?.alwaysReplaces) return found('replaced', `${cni.name} replaces kube-proxy (the node has ${cni.interface})`)
  // After a migration, kube-proxy's rules and interface stay until the node reboots.
  if (cni && !hasKubeProxyAnswered) return unknown(`kube-proxy does not answer, and ${cni.name} may replace it`)
  if (hasIpvsInterface) return found('ipvs', `kube-proxy is in IPVS mode (the node has ${IPVS_INTERFACE})`)
  // The CNI may take all packets before they reach the rules of a running kube-proxy.
  if (cni && hasSeenDnat === false) return unknown(`conntrack shows no DNAT, and ${cni.name} may bypass kube-proxy`)
  if (!hasKubeProxyAnswered && !seesKubeProxyRules) return unknown('kube-proxy does not answer')
  return found('netfilter', "kube-proxy's netfilter rules translate the Services")
}

export function isKubeProxy({ kind }: DataPlane): boolean {
  return kind === 'netfilter' || kind === 'ipvs'
}

export function mayBeReplaced(dataPlane: DataPlane): boolean {
  return dataPlane.cni !== undefined && !isKubeProxy(dataPlane)
}
