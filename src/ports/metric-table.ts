/**
 * Every metric of the daemons, by who exports it. docs/reference/metrics.md is generated from here. Upstream's metrics
 * have upstream's help texts.
 */
import type { MetricDescription } from './metrics.ts'

// The annotation lets the bundler leave out the tables that a program does not use.
/* @__NO_SIDE_EFFECTS__ */
function gauge(name: string, help: string, labels: readonly string[] = []): MetricDescription<'gauge'> {
  return { type: 'gauge', name, help, labels }
}

/* @__NO_SIDE_EFFECTS__ */
function counter(name: string, help: string, labels: readonly string[] = []): MetricDescription<'counter'> {
  return { type: 'counter', name, help, labels }
}

const POOL = ['pool']
const IP = ['ip']
const PEER = ['peer', 'vrf']
const REASON = ['reason']

export const PROCESS_METRICS = {
  buildInfo: gauge('metallb_build_info', 'Build information of this process; the value is always 1', [
    'version',
    'commit',
    'branch',
  ]),
  apiRequests: counter(
    'rest_client_requests_total',
    'Number of HTTP requests, partitioned by status code, method, and host.',
    ['code', 'method', 'host'],
  ),
  cpu: counter('process_cpu_seconds_total', 'Total user and system CPU time spent in seconds.'),
  startTime: gauge('process_start_time_seconds', 'Start time of the process since unix epoch in seconds.'),
  residentMemory: gauge('process_resident_memory_bytes', 'Resident memory size in bytes.'),
  openFds: gauge('process_open_fds', 'Number of open file descriptors.'),
  maxFds: gauge('process_max_fds', 'Maximum number of open file descriptors.'),
  heapUsed: gauge('nodejs_heap_size_used_bytes', 'Bytes of the heap in use.'),
  heapTotal: gauge('nodejs_heap_size_total_bytes', 'Bytes of the heap.'),
  nodeVersion: gauge('nodejs_version_info', 'Node.js version.', ['version']),
}

export const CONFIG_METRICS = {
  updates: counter('metallb_k8s_client_updates_total', 'Number of k8s object updates that have been processed.'),
  updateErrors: counter(
    'metallb_k8s_client_update_errors_total',
    'Number of k8s object updates that failed for some reason.',
  ),
  loaded: gauge(
    'metallb_k8s_client_config_loaded_bool',
    '1 if the MetalLB configuration was successfully loaded at least once.',
  ),
  stale: gauge(
    'metallb_k8s_client_config_stale_bool',
    '1 if running on a stale configuration, because the latest config failed to load.',
  ),
  lastSuccess: gauge(
    'metallb_config_last_success_timestamp_seconds',
    'Unix time at which the configuration was last found to be valid and in force; 0 before',
  ),
  lastError: gauge(
    'metallb_config_last_error_timestamp_seconds',
    'Unix time at which the configuration was last refused; 0 before',
  ),
}

export const CONTROLLER_METRICS = {
  addresses: gauge('metallb_allocator_addresses_total', 'Number of usable IP addresses, per pool', POOL),
  ipv4Addresses: gauge('metallb_allocator_ipv4_addresses_total', 'Number of usable IPV4 addresses, per pool', POOL),
  ipv6Addresses: gauge('metallb_allocator_ipv6_addresses_total', 'Number of usable IPV6 addresses, per pool', POOL),
  inUse: gauge('metallb_allocator_addresses_in_use_total', 'Number of IP addresses in use, per pool', POOL),
  ipv4InUse: gauge('metallb_allocator_ipv4_addresses_in_use_total', 'Number of IPV4 addresses in use, per pool', POOL),
  ipv6InUse: gauge('metallb_allocator_ipv6_addresses_in_use_total', 'Number of IPV6 addresses in use, per pool', POOL),
  services: gauge('metallb_allocator_services_allocated_total', 'Number of services allocated, per pool', POOL),
  autoAssign: gauge('metallb_allocator_auto_assign', '1 if the pool assigns addresses automatically, else 0', POOL),
  hostAddressAssigned: gauge(
    'metallb_allocator_host_address_assigned',
    '1 while a service has the IP of a gateway, or one that a node has on an interface but not in its status',
    ['service', 'ip'],
  ),
  pending: gauge(
    'metallb_allocator_service_pending',
    '1 while a service of type LoadBalancer has no address, with the reason of its condition',
    ['service', 'reason'],
  ),
  prefixes: gauge(
    'metallb_pool_prefix_info',
    '1 for each prefix that a pool has from its link; the state is current or old',
    ['pool', 'prefix', 'state'],
  ),
  prefixAdvertised: gauge(
    'metallb_pool_prefix_advertised',
    '1 while a pool has a prefix from its link that is advertised to most nodes',
    POOL,
  ),
  prefixChanges: counter('metallb_pool_prefix_changes_total', 'Times that the prefix of a pool was replaced', POOL),
  certificateExpiry: gauge(
    'metallb_webhook_certificate_expiry_timestamp_seconds',
    'Unix time at which the certificate of the webhook server expires',
  ),
  deadNodePods: counter(
    'metallb_controller_dead_node_pods_total',
    'Pods on unreachable nodes that were removed from their Services or kept, by reason',
    ['action', 'reason'],
  ),
}

export const SPEAKER_METRICS = {
  announced: gauge(
    'metallb_speaker_announced',
    'Services being announced from this node. ' +
      'This is desired state, it does not guarantee that the routing protocols have converged.',
    ['service', 'protocol', 'node', 'ip'],
  ),
  notAnnounced: gauge(
    'metallb_speaker_service_not_announced',
    '1 while a service that has an address is not announced from this node, with the most specific reason',
    ['service', 'protocol', 'node', 'reason'],
  ),
  offNetwork: gauge(
    'metallb_speaker_services_off_network',
    'Number of Services that this node announces without a working link in their subnet, while another node has one',
  ),
  notForwarding: gauge(
    'metallb_speaker_node_not_forwarding',
    "1 while this node fails kube-proxy's health check: nodeNotForwarding, or noNodeForwards if all nodes do",
    ['node', 'reason'],
  ),
  nodeAgentProblem: gauge(
    'metallb_speaker_node_agent_problem',
    '1 for each problem that the node agent on this node reports',
    ['node', 'feature', 'reason'],
  ),
  bgpPeers: gauge('metallb_speaker_bgp_peers', 'Number of BGPPeers, by whether they select this node', ['selected']),
  blockedChecks: gauge(
    'metallb_speaker_blocked_check_nodes',
    'Number of running nodes that do not answer a check, by its traffic and the enabled options that need it',
    ['traffic', 'disables'],
  ),
  members: gauge(
    'metallb_memberlist_members',
    'Number of speakers that memberlist knows, this one included, by state: alive or suspect',
    ['state'],
  ),
  healthScore: gauge(
    'metallb_memberlist_health_score',
    "Memberlist's health score of this node: 0 is healthy, higher means that it gets answers too late",
  ),
  joinFailures: counter('metallb_memberlist_join_failures_total', 'Number of times a speaker could not be joined'),
  memberlistRefused: counter(
    'metallb_memberlist_packets_refused_total',
    'Number of refused memberlist packets, by reason',
    REASON,
  ),
  heartbeatRefused: counter(
    'metallb_heartbeat_packets_refused_total',
    'Number of refused heartbeat packets, by reason',
    REASON,
  ),
}

export const LAYER2_METRICS = {
  requests: counter('metallb_layer2_requests_received', 'Number of layer2 requests received for owned IPs', IP),
  responses: counter(
    'metallb_layer2_responses_sent',
    'Number of layer2 responses sent for owned IPs in response to requests',
    IP,
  ),
  gratuitous: counter(
    'metallb_layer2_gratuitous_sent',
    'Number of gratuitous layer2 packets sent for owned IPs as a result of failovers',
    IP,
  ),
  lastGratuitous: gauge(
    'metallb_layer2_last_gratuitous_timestamp_seconds',
    'Unix time at which the last gratuitous layer2 packet was sent for the IP, to within a second',
    IP,
  ),
  ignored: counter(
    'metallb_layer2_requests_ignored_total',
    'Number of ARP and NDP packets that were not answered, by reason',
    ['interface', 'reason'],
  ),
  conflictsDetected: counter(
    'metallb_layer2_conflicts_detected',
    'Number of times another host was seen claiming a service IP announced by this node',
    IP,
  ),
  conflicts: counter(
    'metallb_layer2_conflicts_total',
    'Number of foreign claims of a service IP announced by this node, by MAC: 16 for each IP, then "other"',
    ['ip', 'mac'],
  ),
  addressConflict: gauge(
    'metallb_layer2_address_conflict',
    '1 while another host answers probes for a service IP announced by this node',
    ['ip', 'mac'],
  ),
  leaderChanges: counter(
    'metallb_layer2_leader_changes_total',
    'Number of times this node started or stopped announcing a service IP by layer 2',
    ['service', 'ip'],
  ),
  quietTakeovers: counter(
    'metallb_layer2_quiet_takeovers_total',
    'Services taken over without a gratuitous packet, because their former node went on forwarding',
  ),
}

export const BGP_METRICS = {
  up: gauge('metallb_bgp_session_up', 'BGP session state (1 is up, 0 is down)', PEER),
  announced: gauge(
    'metallb_bgp_announced_prefixes_total',
    'Number of prefixes currently being advertised on the BGP session',
    PEER,
  ),
  opensSent: counter('metallb_bgp_opens_sent', 'Number of BGP open messages sent', PEER),
  opensReceived: counter('metallb_bgp_opens_received', 'Number of BGP open messages received', PEER),
  updatesSent: counter('metallb_bgp_updates_total', 'Number of BGP UPDATE messages sent', PEER),
  updatesReceived: counter('metallb_bgp_updates_total_received', 'Number of BGP UPDATE messages received', PEER),
  keepalivesSent: counter('metallb_bgp_keepalives_sent', 'Number of BGP keepalive messages sent', PEER),
  keepalivesReceived: counter('metallb_bgp_keepalives_received', 'Number of BGP keepalive messages received', PEER),
  notificationsSent: counter('metallb_bgp_notifications_sent', 'Number of BGP notification messages sent', PEER),
  routeRefreshSent: counter('metallb_bgp_route_refresh_sent', 'Number of BGP route refresh messages sent', PEER),
  totalSent: counter('metallb_bgp_total_sent', 'Number of total BGP messages sent', PEER),
  totalReceived: counter('metallb_bgp_total_received', 'Number of total BGP messages received', PEER),
}

export const BGP_GATEWAY_METRICS = {
  gateways: gauge(
    'metallb_bgp_default_gateways',
    'Number of default gateways of the node for a BGPPeer with metallb.io/peer-from',
    ['bgp_peer'],
  ),
}

export const NATIVE_BGP_METRICS = {
  pending: gauge(
    'metallb_bgp_pending_prefixes_total',
    'Number of prefixes that should be advertised on the BGP session',
    PEER,
  ),
  received: gauge(
    'metallb_bgp_received_prefixes_total',
    'Number of prefixes that the peer has sent on the BGP session; none is used',
    PEER,
  ),
  state: gauge('metallb_bgp_session_state', 'Number of BGP sessions with the peer that are in the state', [
    'peer',
    'vrf',
    'state',
  ]),
  established: gauge(
    'metallb_bgp_session_established_timestamp_seconds',
    'Unix time at which the BGP session was established; absent while it is not',
    PEER,
  ),
  flaps: counter('metallb_bgp_session_flaps_total', 'Number of times that an established BGP session went down', PEER),
  notifications: counter(
    'metallb_bgp_notifications_total',
    'Number of BGP notification messages sent and received (RFC 4271 section 6): 32 kinds for each peer, then "other"',
    ['peer', 'vrf', 'direction', 'code', 'subcode'],
  ),
  lastError: gauge(
    'metallb_bgp_session_last_error_code',
    'Code times 256 plus subcode of the last BGP notification message, sent or received; absent before the first',
    PEER,
  ),
  malformedUpdates: counter(
    'metallb_bgp_malformed_updates_total',
    'Number of BGP UPDATE messages received with errors that affect routes but not the session (RFC 7606)',
    PEER,
  ),
  connectionsRefused: counter(
    'metallb_bgp_connections_refused_total',
    'Number of refused incoming BGP connections, by reason: unknownPeer or notExpected',
    REASON,
  ),
}

export const BFD_METRICS = {
  up: gauge('metallb_bfd_session_up', 'BFD session state (1 is up, 0 is down)', PEER),
  controlInput: counter('metallb_bfd_control_packet_input', 'Number of received BFD control packets', PEER),
  controlOutput: counter('metallb_bfd_control_packet_output', 'Number of sent BFD control packets', PEER),
  echoInput: counter('metallb_bfd_echo_packet_input', 'Number of received BFD echo packets', PEER),
  echoOutput: counter('metallb_bfd_echo_packet_output', 'Number of sent BFD echo packets', PEER),
  upEvents: counter('metallb_bfd_session_up_events', 'Number of BFD session up events', PEER),
  downEvents: counter('metallb_bfd_session_down_events', 'Number of BFD session down events', PEER),
  notifications: counter('metallb_bfd_zebra_notifications', 'Number of BFD zebra notifications', PEER),
}

export const NATIVE_BFD_METRICS = {
  late: counter(
    'metallb_bfd_scheduler_late_total',
    'Number of times the BFD thread ran later than one transmit interval',
  ),
  discarded: counter('metallb_bfd_packets_discarded_total', 'Number of BFD packets discarded, by reason', REASON),
}

export const DHCP_LEASE_METRICS = {
  leases: gauge('metallb_dhcp_leases', 'DHCP leases, by state: bound, overdue (not renewed in time) or pending', [
    'pool',
    'state',
  ]),
  nextExpiry: gauge(
    'metallb_dhcp_next_expiry_timestamp_seconds',
    'When the first DHCP lease of the pool ends unless it is renewed, since unix epoch',
    POOL,
  ),
  lost: counter(
    'metallb_dhcp_leases_lost_total',
    'Number of DHCP leases that expired or that the server refused',
    POOL,
  ),
}

export const DHCP_CLIENT_METRICS = {
  sent: counter('metallb_dhcp_messages_sent_total', 'Number of DHCP messages sent', ['type']),
  received: counter('metallb_dhcp_messages_received_total', "Number of DHCP answers to this node's messages", ['type']),
}

export const RETURN_PATH_METRICS = {
  addresses: gauge('metallb_return_path_addresses', 'Service addresses whose replies take the return path'),
  nextHops: gauge('metallb_return_path_next_hops', 'Routers to which this node returns replies'),
  problems: gauge('metallb_return_path_problems', 'Current problems of the return path; the log names them'),
}

export const KEEP_CONNECTIONS_METRICS = {
  addresses: gauge(
    'metallb_keep_connections_addresses',
    'Service addresses whose unknown connections this node passes on',
  ),
  problems: gauge(
    'metallb_keep_connections_problems',
    'Current reasons why connections are not kept; the log names them',
  ),
}

export const AVOID_DEAD_NODES_METRICS = {
  nodes: gauge('metallb_avoid_dead_nodes_nodes', 'Nodes to whose Pods this node sends no new connection'),
  problems: gauge(
    'metallb_avoid_dead_nodes_problems',
    'Current reasons why dead nodes are not avoided; the log names them',
  ),
}

export const PING_METRICS = {
  problems: gauge('metallb_ping_problems', 'Current reasons why ping is not answered; the log names them'),
}
