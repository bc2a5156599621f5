/** The answers at /debug/v1/state. */
import * as z from 'zod/mini'
import type { Forwarding } from '../core/announcement/index.ts'
import type { Cni, DataPlane } from '../core/kubernetes/data-plane.ts'
import type { Reason } from '../core/reasons/reason.ts'
import type { CertificateFault } from '../ports/index.ts'
import { bgpSessions, lowTtl, sessionTrouble } from './bgp.ts'
import { count, fields, flag, type TypeOf, text, texts, word } from './fields.ts'

const explanation = {
  message: text,
  statement: z.optional(text),
  cause: z.optional(text),
  fix: z.optional(text),
  object: z.optional(fields({ kind: text, name: text, namespace: z.optional(text) })),
  field: z.optional(text),
}
const reason = fields({ code: word<Reason['code']>(), ...explanation })
const reasons = z.array(reason)

/** What the API server does not know. */
const speakerView = fields({
  /** Flags that change decisions. */
  options: fields({
    ignoreExcludeLb: flag,
    lbClass: text,
    drainCordoned: z.optional(flag),
    balanced: z.optional(flag),
  }),
  state: z.optional(word<SpeakerStateName>()),
  /** Why the speaker decides nothing yet; absent if it does. */
  waiting: z.optional(text),
  /** Nodes whose speaker runs; absent if membership is off and every Node counts. */
  members: z.optional(texts),
  /** Members in hold-down. */
  held: texts,
  /** Present if the speaker sees too few speakers to announce by layer 2. */
  minority: z.optional(fields({ seen: count, expected: count })),
  /** Usable interfaces that members publish. */
  interfaces: z.record(text, texts),
  /** What members say about their nodes. */
  reports: z.optional(
    z.record(
      text,
      fields({
        forwarding: word<Forwarding>(),
        failingPorts: z.array(count),
        drainCordoned: flag,
        portless: z.optional(z.literal(true)),
        runsKubeProxy: z.optional(z.literal(true)),
        keepsConnections: z.optional(z.literal(true)),
        isAgentSilent: z.optional(z.literal(true)),
        outdated: z.optional(flag),
        withoutNdp: z.optional(texts),
        downPeers: z.optional(texts),
        subnets: z.optional(z.union([texts, z.literal('unknown')])),
        addresses: z.optional(z.union([texts, z.literal('unknown')])),
      }),
    ),
  ),
  /** Present if the speaker's own node fails kube-proxy's health check. */
  notForwarding: z.optional(reason),
})
export type SpeakerView = TypeOf<typeof speakerView>

/**
 * - `invalid`: `object` breaks a rule. Of several errors it is the first.
 * - `writeFailed`: the FRRConfiguration cannot be written. `cause` is the API server's error.
 * - `conversionFailed`, `reloadFailed`: frr-k8s or FRR refuses it. `message` has their words, without secrets.
 */
const configRefusal = fields({
  code: word<'invalid' | 'writeFailed' | 'conversionFailed' | 'reloadFailed'>(),
  ...explanation,
})
export type ConfigRefusal = TypeOf<typeof configRefusal>

const configStatus = fields({
  /** When the configuration in force was applied, in RFC 3339. Absent if there is none. */
  since: z.optional(text),
  /** Why the newest configuration is not in force. Absent if it is. */
  refused: z.optional(text),
  /** The same as fields, if it has one of their codes. */
  refusal: z.optional(configRefusal),
  /**
   * Objects that differ between the configuration in force and the cluster, as `IPAddressPool blue changed`. Sorted.
   */
  differs: texts,
  /** With `?generations=true`: of each object in force, by kind and name. Absent if there is no configuration. */
  generations: z.optional(z.record(text, text)),
})
export type ConfigStatus = TypeOf<typeof configStatus>

/**
 * Where the layer 2 clients of a Service send their packets, as far as the answering node knows. `being called` means
 * that gratuitous packets are repeated.
 */
const clientsView = fields({ at: word<'here' | 'elsewhere' | 'being called'>(), message: text })
export type ClientsView = TypeOf<typeof clientsView>

const decision = { node: text, announces: flag, reasons }

/** What the node decides for one Service (`explainLayer2` and `explainBgp` of core), and what it announces. */
const speakerVerdict = fields({
  layer2: fields({ ...decision, interfaces: z.union([texts, z.literal('all')]), score: count }),
  bgp: fields({ ...decision, warnings: reasons, prefixes: texts, peers: texts }),
  /** For the Service's layer 2 addresses. */
  role: z.optional(word<Layer2Role>()),
  /** Absent if the election alone explains the role. */
  whyRole: z.optional(reason),
  /** Absent if the node does not answer for the Service. */
  clients: z.optional(clientsView),
  /** Addresses announced now. */
  announced: fields({ bgp: texts, layer2: texts }),
})
export type SpeakerVerdict = TypeOf<typeof speakerVerdict>

const sessionView = fields({
  peer: text,
  /** The router's address on this node, or the interface of an unnumbered peer. */
  address: z.optional(text),
  /** The same, if it is a default gateway. The BGPPeer then has a session for each. */
  gateway: z.optional(text),
  /** The node's own address in the session, if it is known. */
  localAddress: z.optional(text),
  /** As in RFC 4271 section 8.2.2, or `unknown` if frr-k8s has the session and does not report it. */
  state: text,
  /** Why the session is not established. */
  why: z.optional(text),
  ...sessionTrouble,
  /** The Service's prefixes that the peer does not get, and why. */
  notSent: texts,
  /** The same as fields. Absent if there are none. */
  unsent: z.optional(z.array(fields({ prefix: text, reason: fields(explanation) }))),
  /** The state of BFD, if the peer has a BFD profile. */
  bfd: z.optional(text),
  bfdLowTtl: z.optional(lowTtl),
  /** If several sessions in a row have ended within seconds: how many, and why the last one did. */
  flaps: z.optional(fields({ count, why: text, byBfd: flag })),
})
export type SessionView = TypeOf<typeof sessionView>

/** Packets that were refused within the last minute, by kind of error and, for memberlist, by speaker. */
const refusedPacket = fields({
  protocol: word<'memberlist' | 'heartbeat'>(),
  /** The protocol's error code, such as `BAD_KEY`. */
  code: text,
  /** The source address of the last one. */
  from: text,
})
export type RefusedPacket = TypeOf<typeof refusedPacket>

/** `probes` go to kubelet and kube-proxy. An answer of either is enough. */
export type PeerCheck = 'heartbeats' | 'ping' | 'probes'

/** A check that gets no answer from nodes whose speakers run. Its silence is then no sign of a failure. */
const blockedCheck = fields({
  check: word<PeerCheck>(),
  /** What a firewall has to admit, such as `UDP 7947`. */
  traffic: text,
  nodes: texts,
  /** The enabled options that cannot work for these nodes. */
  disables: texts,
  message: text,
  fix: text,
})
export type BlockedCheck = TypeOf<typeof blockedCheck>

/** What the speaker has learned about its node and network while all was well. */
const learned = fields({
  /** What translates the Services on the node. */
  dataPlane: fields({
    kind: word<DataPlane['kind']>(),
    cni: z.optional(word<Cni['name']>()),
    message: text,
  }),
  blockedChecks: z.optional(z.array(blockedCheck)),
})
export type Learned = TypeOf<typeof learned>

const common = {
  node: text,
  speaker: speakerView,
  configuration: configStatus,
  learned: z.optional(learned),
  refusedPackets: z.optional(z.array(refusedPacket)),
  /** The address that memberlist is bound to, if no interface of the node has it any more. */
  lostAddress: z.optional(text),
  /** Speakers whose last probe by memberlist got no answer by UDP, and whose heartbeats do not arrive. */
  failedProbes: z.optional(z.array(fields({ node: text, answersByTcp: flag }))),
}

/** What was negotiated with the router, as far as the BGP mode reports it. */
const sessionTimers = fields({
  peer: text,
  holdMs: z.optional(count),
  /** The router's detection time, while BFD is up. */
  bfdMs: z.optional(count),
})
export type SessionTimers = TypeOf<typeof sessionTimers>

/** The answer to `?service=NAMESPACE/NAME`. */
export const serviceView = fields({
  ...common,
  /** Absent if the speaker does not know the Service. */
  verdict: z.optional(speakerVerdict),
  /** Includes the peers that get the Service's prefixes. */
  sessions: z.array(sessionView),
  /** Of all established sessions of the node. */
  timers: z.optional(z.array(sessionTimers)),
})
export type ServiceView = TypeOf<typeof serviceView>

/** The answer without a query. */
export const speakerState = fields({ ...common, bgp: bgpSessions })
export type SpeakerState = TypeOf<typeof speakerState>

/** The part of that answer that `show bgp` needs. */
export const speakerSessions = fields({ node: text, bgp: bgpSessions })
export type SpeakerSessions = TypeOf<typeof speakerSessions>

const refusedCertificate = fields({ problem: word<CertificateFault>(), code: text, server: text, at: text })
export type RefusedCertificate = TypeOf<typeof refusedCertificate>

/** The answer at /debug/v1/contact of the health port: what keeps a speaker or controller from the API server. */
export const contact = fields({
  refusedCertificate: z.optional(refusedCertificate),
  /** The address of the API server, if the kernel has no route to it. */
  unrouted: z.optional(text),
})
export type Contact = TypeOf<typeof contact>

export type SpeakerStateName =
  'Starting' | 'Active' | `Isolated(${'peers' | 'API' | 'address'})` | 'Rejoining' | 'Held' | 'Stopping'

/** What a node does for a layer 2 address. The speaker's README explains each. */
export type Layer2Role =
  'Standby' | 'HandingOver' | 'Waiting' | 'Yielded' | 'Paused' | 'Interim' | 'Retaining' | 'Owner'
