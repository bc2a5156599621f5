/** The part that answers ARP and NDP. It runs apart from the control plane, which only gives it the desired table. */
import type { Address, Mac } from '../core/ip/index.ts'

/** The time limits of a hand-over between two living nodes. */
export const HANDOVER_MS = {
  /** How long the node that gains an address waits for its node agent. */
  agent: 4000,
  /**
   * How long the node that loses it goes on answering. That outlasts the wait of a returning node: 2 s for the other
   * speakers and the API server, and then the time for its agent.
   */
  answers: 7000,
} as const

export interface AnnouncedAddress {
  readonly address: Address
  /** Names of the interfaces to answer on, or every usable one. */
  readonly interfaces: ReadonlySet<string> | 'all'
  /** Further interfaces, which wait until the speaker has caught up after the loss of their carrier. */
  readonly pausedOn?: readonly string[]
  /**
   * Nodes that owned the address before, the last owner first. This node asks the last owner to release the address,
   * and sends no gratuitous packets as long as each of them still forwards.
   */
  readonly previousOwners?: readonly string[]
  /**
   * The MACs of the previous owner whose speaker is absent. Meanwhile replies name the one that answers on the link.
   */
  readonly previousMacs?: readonly Mac[]
}

/** A node that owned addresses before. Its kernel may still forward, and answers for the node's own addresses. */
export interface PreviousOwner {
  readonly node: string
  /** Addresses of its own. */
  readonly addresses: readonly Address[]
}

export interface Layer2Responder {
  /**
   * Replaces the whole table; it has one row for each address. Addresses that are new or gained an interface are
   * announced by gratuitous packets, if necessary after one of their previous owners stops forwarding. Addresses that
   * are gone are no longer answered once the promise resolves. While one is listed as `handedOver`, it is still
   * answered as before, except on the links on which its new owner has been heard.
   */
  update(
    table: readonly AnnouncedAddress[],
    previousOwners?: readonly PreviousOwner[],
    handedOver?: readonly Address[],
  ): Promise<void>
  /**
   * This speaker stops. Resolves when the responder is ready to release addresses to new owners: now other speakers may
   * learn that this one stops. `released` resolves when each address has a new owner, after a second at the latest.
   * Until `update` or the end of the process, addresses without a new owner are still answered.
   */
  releaseAddresses(): Promise<{ readonly released: Promise<void> }>
  /** Called when a previous owner answers on no link any more, so that gratuitous packets are sent on all. */
  onPreviousOwnerLost(listener: (node: string) => void): () => void
  /** Other hosts have sent gratuitous packets for these addresses of `handedOver`, which move the clients. */
  onNewOwners(listener: (heard: readonly NewOwner<Address>[]) => void): () => void
  /**
   * A link is back, and the responder has asked for the addresses that it had on it. It answers for the unanswered ones
   * already, although they are `pausedOn` that link.
   */
  onLinkScanned(listener: (scan: LinkScan<Address>) => void): () => void
}

export interface NewOwner<A> {
  readonly address: A
  readonly interface: string
}

export interface LinkScan<A> {
  readonly interface: string
  readonly addresses: readonly A[]
  readonly result: ScanResult
}

/** Another host claims an address that this node announces on the interface. */
export interface AddressClaim {
  readonly ip: string
  readonly mac: Mac
  readonly interface: string
  /** How often since the last report. */
  readonly count: number
}

export interface AddressClaims {
  /** Called at most once a second for each address and MAC. The result ends the subscription. */
  onClaim(listener: (claim: AddressClaim) => void): () => void
  /** Announces one address of the table again. */
  reannounce(address: Address): void
  /**
   * Sends an ARP or NDP request for the address on the interface. Resolves with the MACs of other hosts that answered.
   * A speaker that is handing the address over does not answer.
   */
  whoHas(address: Address, on: string): Promise<readonly Mac[]>
}

export interface GratuitousRepetitions {
  /**
   * Sends one more gratuitous announcement for these addresses of the table, after all other frames. Call it every
   * second, also without addresses: what still waits for the limit of frames is dropped when the calls end.
   */
  repeat(addresses: readonly Address[]): void
}

export interface ScanMode {
  /** Who is to answer. `owners` leaves out a speaker that is handing the address over. */
  readonly asks: 'owners' | 'all hosts'
  /** An address counts as unanswered after so many rounds of requests, each of which takes 0.1 s. */
  readonly attempts: number
}

/** For each address of the scan, the MACs of the hosts that have answered; undefined if no request could be sent. */
export type ScanResult = readonly (readonly Mac[] | undefined)[]

export interface AddressScans {
  /** Sends ARP or NDP requests for the addresses, on the interface with this index. */
  scan(addresses: readonly Address[], link: number, mode: ScanMode): Promise<ScanResult>
  /** Asks the owners once, and resolves with the addresses without an answer. */
  findUnanswered(addresses: readonly Address[], link: number): Promise<readonly Address[]>
}

export interface ConflictProbes {
  /**
   * Sends one probe on each link for an address of the table: ARP (RFC 5227) or NDP (RFC 4862 section 5.4).
   * Until the promise resolves, claims of the address go to `onAnswer` instead of the listeners of `onClaim`.
   */
  probe(address: Address, links: readonly NetworkInterface[], onAnswer: (claim: AddressClaim) => void): Promise<void>
}

export interface RequestCounts {
  /** How many requests for the address have arrived since this node announces it; undefined if it does not. */
  requestsFor(address: Address): number | undefined
}

/** A network interface as the kernel describes it. */
export interface NetworkInterface {
  readonly index: number
  readonly name: string
  readonly mac?: Mac
  /** IFF_UP: administratively up. */
  readonly up: boolean
  /** IFF_LOWER_UP: the link has carrier. */
  readonly carrier: boolean
  /** No host was heard since the carrier came back: the switch port may not forward yet. */
  readonly isSilent?: true
  readonly broadcast: boolean
  readonly noArp: boolean
  /** Index of the bridge, bond or VRF it belongs to. */
  readonly master?: number
  /** Without those that duplicate address detection still checks or has refused. */
  readonly addresses: readonly InterfaceAddress[]
}

export interface InterfaceAddress {
  readonly address: Address
  /** Prefix length in bits. */
  readonly length: number
  /**
   * Must not be the source of new connections (RFC 4862 section 5.5.4). keepalived marks its IPv6 addresses like this.
   */
  readonly deprecated?: true
  /** Changes every few hours or days, for privacy (RFC 8981). */
  readonly temporary?: true
}

export interface Interfaces {
  current(): readonly NetworkInterface[]
  /** Called after links or addresses changed. */
  subscribe(listener: () => void): () => void
}
