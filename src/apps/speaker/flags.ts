import { MAX_PAUSE_MS } from '../../core/announcement/index.ts'
import { parseDuration } from '../../core/config/index.ts'
import { DEFAULT_DETECTION_MS } from '../../protocols/heartbeat/index.ts'
import { FEW_ADDRESSES, FRAMES_PER_SECOND } from '../../protocols/responder/index.ts'
import { commonFlags } from '../common-flags.ts'
import { Fatal } from '../daemon.ts'
import type { FlagSpecs, FlagValues } from '../flags.ts'

export const speakerFlags = {
  ...commonFlags,
  'node-name': { type: 'string', default: '', env: 'METALLB_NODE_NAME', help: 'name of this node (required)' },
  host: {
    type: 'string',
    default: '',
    env: 'METALLB_HOST',
    help: "address of the metrics in a Pod of upstream's 0.14 or 0.15, empty for all; ignored in other Pods",
  },
  'ml-bindaddr': {
    type: 'string',
    default: '',
    env: 'METALLB_ML_BIND_ADDR',
    help: 'address for memberlist and heartbeats between speakers; empty turns both off',
  },
  'ml-bindport': { type: 'string', default: '', env: 'METALLB_ML_BIND_PORT', help: 'memberlist port; empty: 7946' },
  'ml-labels': {
    type: 'string',
    default: '',
    env: 'METALLB_ML_LABELS',
    help: 'label selector that finds the other speaker pods; empty turns it off',
  },
  'ml-secret-key-path': {
    type: 'string',
    default: '',
    env: 'METALLB_ML_SECRET_KEY_PATH',
    help: 'directory with the file secretkey; empty: not authenticated',
  },
  'ml-fast': {
    type: 'bool',
    default: true,
    help: "use fast memberlist timing between speakers that support it; upstream's speakers keep their usual timing",
  },
  'heartbeat-port': {
    type: 'string',
    default: '',
    env: 'METALLB_HEARTBEAT_PORT',
    help: 'UDP port of the heartbeats; empty: the port after ml-bindport; 0 turns them off',
  },
  'failure-detection-time': {
    type: 'string',
    default: '',
    help:
      'layer 2: all addresses leave a node after this time without heartbeats, ' +
      `from ${DEFAULT_DETECTION_MS}ms up to 30s; ` +
      `empty: ${DEFAULT_DETECTION_MS}ms where a move loses nothing, and ${MAX_PAUSE_MS / 1000}s elsewhere; ` +
      `for hypervisors that pause machines, set it to the longest pause plus ${DEFAULT_DETECTION_MS}ms`,
  },
  'fast-failover': {
    type: 'bool',
    default: false,
    help:
      'layer 2: send heartbeats five times as often, so that among 3 to 16 speakers all addresses leave a node ' +
      'after 80 ms of silence; ' +
      'a machine that stalls for 50 ms can then lose its addresses, so use it on quiet nodes, with SYS_NICE',
  },
  'kube-proxy-health-address': {
    type: 'string',
    default: '127.0.0.1:10256',
    help: "kube-proxy's health port, which shows whether this node forwards Service traffic; empty: do not check it",
  },
  'node-agent-port': {
    type: 'int',
    default: 17474,
    help: "the node agent's --health-probe-port, where the speaker reads its state and waits for its rules; 0: off",
  },
  'avoid-dead-nodes-port': {
    type: 'int',
    default: 0,
    help: 'tell the node agent on this UDP port of the loopback interface which nodes have failed; 0: off',
  },
  'keep-connections-port': {
    type: 'int',
    default: 0,
    help: 'as for the node agent: after a start, other nodes are preferred until its rules work, for 30 s at most',
  },
  'ml-wan-config': { type: 'bool', default: false, help: 'timing for wide-area networks' },
  'ignore-exclude-lb': {
    type: 'bool',
    default: false,
    help: 'announce even from nodes labelled node.kubernetes.io/exclude-from-external-load-balancers',
  },
  'balanced-placement': {
    type: 'bool',
    default: false,
    help:
      'layer 2: spread addresses evenly over the nodes; ' +
      "set it on all speakers or none, and not together with upstream's speakers",
  },
  'require-majority': {
    type: 'bool',
    default: false,
    help:
      'layer 2: announce nothing while this speaker reaches only a minority of the speakers; ' +
      'on an even split, the half with the lowest node name continues',
  },
  'hold-down': {
    type: 'string',
    default: '0',
    help:
      'layer 2: how long a node that returns leaves its addresses to other nodes, e.g. 60s; ' +
      'longer if it fails repeatedly; 0: it takes them back at once',
  },
  'gratuitous-arp-interval': {
    type: 'string',
    default: '0',
    env: 'METALLB_GRATUITOUS_ARP_INTERVAL',
    help: 'repeat gratuitous ARP at this interval, e.g. 30s, or 30 for seconds; 0: do not repeat it',
  },
  'arp-frames-per-second': {
    type: 'int',
    default: undefined,
    env: 'METALLB_ARP_FRAMES_PER_SECOND',
    help:
      'limit of unsolicited ARP frames per second and interface; ' +
      `not set: a node with up to ${FEW_ADDRESSES} addresses stays below the 15 ` +
      'at which ARP inspection shuts a port; ' +
      `set it to ${FRAMES_PER_SECOND} for more addresses on such a switch; 0: no limit`,
  },
  'quiet-takeover': {
    type: 'string',
    default: '5m',
    env: 'METALLB_QUIET_TAKEOVER',
    help:
      'how long gratuitous ARP is suppressed after a speaker stopped or fell silent, ' +
      'so that clients stay with a node that still serves; 0: not at all',
  },
  'reply-with-previous-mac': {
    type: 'bool',
    default: true,
    env: 'METALLB_REPLY_WITH_PREVIOUS_MAC',
    help:
      "layer 2: while another node's speaker is absent, name that node's MAC in ARP and NDP replies; " +
      'turn it off for switches and gateways that expect a reply on the port of its MAC',
  },
  'bgp-listen-port': {
    type: 'int',
    default: 0,
    env: 'METALLB_BGP_LISTEN_PORT',
    help: 'TCP port for incoming BGP sessions (179 needs NET_BIND_SERVICE); 0: only the speaker opens sessions',
  },
  'bgp-listen-address': {
    type: 'string',
    default: '',
    env: 'METALLB_BGP_LISTEN_ADDRESS',
    help: 'local address of bgp-listen-port; empty: all',
  },
  'bgp-ready-timeout': {
    type: 'string',
    default: '60s',
    env: 'METALLB_BGP_READY_TIMEOUT',
    help: 'how long a starting speaker stays unready while a BGP peer does not have its routes; 0s: not at all',
  },
  'bgp-shutdown-grace': {
    type: 'string',
    default: '0s',
    env: 'METALLB_BGP_SHUTDOWN_GRACE',
    help:
      'graceful shutdown (RFC 8326): how long BGP peers are asked to prefer other nodes before the speaker stops; ' +
      '0s: not at all',
  },
  'drain-cordoned': {
    type: 'bool',
    default: false,
    env: 'METALLB_DRAIN_CORDONED',
    help:
      'treat a cordoned node as if labelled metallb.io/drain: ' +
      'layer 2 addresses leave it, and BGP peers are asked to prefer other nodes (RFC 8326)',
  },
  'frrk8s-metric-names': {
    type: 'bool',
    default: false,
    help: 'also export the BGP and BFD metrics under the names of frr-k8s, e.g. frrk8s_bgp_session_up',
  },
  'strict-native': {
    type: 'bool',
    default: false,
    help: "reject configurations that upstream's native BGP mode rejects",
  },
  'bgp-debounce-timeout': {
    type: 'string',
    default: '3000',
    env: 'METALLB_BGP_DEBOUNCE_TIMEOUT',
    help: 'FRR mode: milliseconds between reloads',
  },
  'frrk8s-namespace': {
    type: 'string',
    default: '',
    env: 'FRRK8S_NAMESPACE',
    help: 'namespace of the FRRConfigurations',
  },
  'frrk8s-secret-passthrough': {
    type: 'bool',
    default: false,
    help: 'pass references to password Secrets on to frr-k8s',
  },
  'active-tests': {
    type: 'bool',
    default: true,
    help: 'let metallbctl send test packets from this node and capture those of clients',
  },
} as const satisfies FlagSpecs

const MAX_FRAMES_PER_SECOND = 10_000

export type SpeakerFlags = FlagValues<typeof speakerFlags>

/** Flags that are always durations. `--failure-detection-time` may be empty too. */
export const DURATIONS = [
  'gratuitous-arp-interval',
  'quiet-takeover',
  'hold-down',
  'bgp-ready-timeout',
  'bgp-shutdown-grace',
] as const

/** @throws Fatal */
export function checkArpRate(flags: SpeakerFlags): void {
  const provided = flags['arp-frames-per-second']
  if (provided === undefined) return
  const msg = `invalid --arp-frames-per-second, must be 0 to ${MAX_FRAMES_PER_SECOND}`
  if (provided < 0 || provided > MAX_FRAMES_PER_SECOND) throw new Fatal({ op: 'startup', msg, provided })
}

/** Returns milliseconds. @throws Fatal unless the value is a duration of 0 or more */
export function readDuration(flags: SpeakerFlags, flag: (typeof DURATIONS)[number] | 'failure-detection-time'): number {
  const provided = flags[flag]
  // Upstream has this flag too, and takes a number of seconds.
  const isSeconds = flag === 'gratuitous-arp-interval' && /^[0-9]+$/.test(provided)
  const nanoseconds = parseDuration(isSeconds ? `${provided}s` : provided)
  if (nanoseconds !== undefined && nanoseconds >= 0n) return Number(nanoseconds / 1_000_000n)
  const msg = `invalid --${flag}, must be a duration such as 30s`
  throw new Fatal({ op: 'startup', msg, provided })
}
