/** The result of a speaker's probe, as `metallbctl` reads it. */

/** Who answered for an address on one interface. */
export interface NeighborAnswer {
  readonly ip: string
  readonly interface: string
  /** Whether the address lies in a subnet of the interface. */
  readonly onLink: boolean
  /** If it is the last or the first address of that subnet, to which hosts open no connections. */
  readonly reserved?: 'broadcast' | 'network'
  /** Every other host that answered. */
  readonly answers: readonly { readonly mac: string /** If the MAC is that of a speaker. */; readonly node?: string }[]
}

/** A TCP connection that was tried from the node. */
export interface Connection {
  readonly address: string
  readonly port: number
  readonly to: 'endpoint' | 'clusterIP' | 'address'
  /** Absent: TCP. An endpoint counts as open to UDP unless its host says that nobody listens. */
  readonly protocol?: 'UDP'
  /** The node of the endpoint. */
  readonly on?: string
  readonly isOpen: boolean
  /** Why there was no connection. */
  readonly why?: string
  /** Packets of this length to the endpoint, or the answers to them, are lost, and short ones are not. */
  readonly loses?: number
}

/** What became of a client's first packet, which another node should forward to the endpoints. */
export interface ClientAttempt {
  /** The address for whose MAC the node asked: the Service's own by layer 2, that of the announcing node by BGP. */
  readonly via: string
  readonly address: string
  readonly port: number
  readonly answer: 'accepted' | 'refused' | 'none'
  /** Packets of this length are lost, and short ones are not. */
  readonly loses?: number
}

/** The answer to `&via=ADDRESS`. */
export interface ClientAnswer {
  readonly node: string
  readonly attempts: readonly ClientAttempt[]
}

/** An interface by which clients reach the node. */
export interface FacingInterface {
  readonly name: string
  readonly mac?: string
  readonly carrier: boolean
  readonly mtu?: number
  /** The larger of `all` and of the interface's own: 1 strict, 2 loose. */
  readonly rpFilter: number
  readonly isForwarding: boolean
  /** Wi-Fi that drops broadcasts. */
  readonly isDeaf: boolean
}

/** Whether packets of a client that come in by the interface are accepted. */
export interface ClientPath {
  readonly client: string
  readonly interface: string
  readonly isAccepted: boolean
  /** The interface by which replies would leave. Absent if there is no route. */
  readonly back?: string
}

/** The answer without a question about a Service or an address. */
export interface NodeFacts {
  readonly node: string
  readonly interfaces: readonly FacingInterface[]
  /** As in ProbeAnswer. */
  readonly clients: readonly ClientPath[]
  readonly hasReturnPath?: true
}

export interface ProbeAnswer {
  readonly node: string
  readonly neighbors: readonly NeighborAnswer[]
  /** By address that the node announces by layer 2: how many requests have arrived since. */
  readonly requests: Readonly<Record<string, number>>
  readonly interfaces: readonly FacingInterface[]
  readonly clients: readonly ClientPath[]
  /** `metallb return-path` has its rules on the node, so replies do not follow `back`. */
  readonly hasReturnPath?: true
  readonly connections: readonly Connection[]
  /** Addresses of endpoints that the speaker may not connect to. If there are any, it has not tried the Service's addresses either. */
  readonly untested?: readonly string[]
  /** Connections that the kernel tracks, and how many it can. New ones are dropped if the table is full. */
  readonly tracked?: { readonly count: number; readonly most: number }
}
