/**
 * Every annotation, label and condition under metallb.io. docs/reference/annotations.md is generated from here, and
 * test/contract/repository/reference.test.ts compares keys and ranges with the code that reads them.
 */

export interface Annotation {
  /** Without `metallb.io/`. */
  readonly name: string
  /** What comes before `metallb.io/`, with its dot. */
  readonly subdomain?: string
  readonly on: string
  /** A description, or the lowest and the highest whole number. */
  readonly value: string | readonly [number, number]
  readonly help: string
  readonly type?: 'label' | 'condition'
  /** The page in docs that explains it. */
  readonly guide?: string
}

const BOOLEAN = '`true` or `false`'

export const USER_ANNOTATIONS: readonly Annotation[] = [
  {
    name: 'address-pool',
    on: 'Service',
    value: 'name of a pool',
    help: 'Requests an address from this pool.',
    guide: 'guide/first-steps.md#choosing-the-address',
  },
  {
    name: 'loadBalancerIPs',
    on: 'Service',
    value: 'an address, or one of each family with a comma',
    help: 'Requests these addresses. Not together with `spec.loadBalancerIP`.',
    guide: 'guide/first-steps.md#choosing-the-address',
  },
  {
    name: 'allow-shared-ip',
    on: 'Service',
    value: 'any text',
    help: 'Services with the same text and different ports may share an address.',
    guide: 'guide/shared-address.md',
  },
  {
    name: 'addresses-per-family',
    on: 'Service',
    value: [1, 8],
    help: 'Requests several addresses of each family.',
    guide: 'reference/addresses.md#several-addresses-of-one-family',
  },
  {
    name: 'preferred-node',
    on: 'Service',
    value: 'name of a node',
    help: 'This node announces the Service by layer 2 whenever it can.',
    guide: 'guide/maintenance.md#move-one-service',
  },
  {
    name: 'remove-endpoints',
    on: 'Service',
    value: BOOLEAN,
    help: '`true` adds the Service to the back ends of fast endpoint removal. `false` exempts its Pods.',
    guide: 'guide/high-availability.md#fast-endpoint-removal',
  },
  {
    name: 'quarantine',
    on: 'IPAddressPool',
    value: 'a duration up to `168h`',
    help: 'No other Service gets a released address for this time.',
    guide: 'guide/pools.md#reservations-quotas-and-quarantine',
  },
  {
    name: 'reservations',
    on: 'IPAddressPool',
    value: 'JSON list of `{"addresses": [...], "owner": "NAMESPACE/NAME", "note": "..."}`',
    help: 'Only the owner gets these addresses. Without an owner, no Service does.',
    guide: 'guide/pools.md#reservations-quotas-and-quarantine',
  },
  {
    name: 'quotas',
    on: 'IPAddressPool',
    value: 'JSON object of namespace to number; `*` for all others',
    help: 'Limits how many Services of a namespace have addresses of the pool.',
    guide: 'guide/pools.md#reservations-quotas-and-quarantine',
  },
  {
    name: 'exclusive',
    on: 'IPAddressPool',
    value: BOOLEAN,
    help: 'The Services that `serviceAllocation` selects get no address from unrestricted pools when this one is full.',
  },
  {
    name: 'share-within-namespace',
    on: 'IPAddressPool',
    value: BOOLEAN,
    help: 'Only Services of one namespace may share an address.',
    guide: 'guide/shared-address.md',
  },
  {
    name: 'share-local-services',
    on: 'IPAddressPool',
    value: BOOLEAN,
    help: 'Services with `externalTrafficPolicy: Local` may share an address with Services that select other Pods.',
    guide: 'guide/shared-address.md',
  },
  {
    name: 'prefix-from-interface',
    on: 'IPAddressPool',
    value: 'name of an interface',
    help: 'The IPv6 entries of the pool are host parts, and get the prefix that routers advertise on this link.',
    guide: 'guide/dhcp.md#an-ipv6-prefix-that-changes',
  },
  {
    name: 'prefix-within',
    on: 'IPAddressPool',
    value: 'IPv6 CIDRs with commas',
    help: 'Only an advertised prefix within these is used. Default `2000::/3`.',
    guide: 'reference/addresses.md#ipv6-prefixes',
  },
  {
    name: 'keep-old-prefix',
    on: 'IPAddressPool',
    value: 'a duration up to `168h`',
    help: 'How long the old addresses are answered after a change of the prefix. Default `10m`.',
    guide: 'guide/dhcp.md#an-ipv6-prefix-that-changes',
  },
  {
    name: 'dhcp-interface',
    on: 'IPAddressPool',
    value: 'name of an interface',
    help: 'The DHCP server on this interface chooses the IPv4 addresses, within `spec.addresses`.',
    guide: 'guide/dhcp.md',
  },
  {
    name: 'dhcp-mac',
    on: 'IPAddressPool',
    value: '`service` or `node`',
    help: "Whether the DHCP server sees a MAC for each lease, which is the default, or the node's MAC.",
    guide: 'guide/dhcp.md#limits-of-dhcp',
  },
  {
    name: 'dhcp-cluster-name',
    on: 'IPAddressPool',
    value: 'up to 20 lower-case letters and digits',
    help: 'Becomes part of the names of leases, for several clusters with one DHCP server.',
    guide: 'guide/dhcp.md#reserving-an-address',
  },
  {
    name: 'passive',
    on: 'BGPPeer',
    value: BOOLEAN,
    help: 'Only the router opens the session. Needs `--bgp-listen-port`.',
    guide: 'reference/bgp.md#sessions',
  },
  {
    name: 'ttl-security',
    on: 'BGPPeer',
    value: [1, 254],
    help: 'TTL security (GTSM, RFC 5082): the largest number of hops to the router.',
    guide: 'reference/bgp.md#security',
  },
  {
    name: 'tcp-ao-secret',
    on: 'BGPPeer',
    value: 'name of a Secret of type `metallb.io/tcp-ao`',
    help: 'Signs the session with TCP-AO (RFC 5925) instead of a password.',
    guide: 'reference/bgp.md#security',
  },
  {
    name: 'bgp-role',
    on: 'BGPPeer',
    value: '`customer`, `provider`, `peer`, `rs` or `rs-client`',
    help: 'The local role (RFC 9234) towards a router of another AS.',
    guide: 'reference/bgp.md#security',
  },
  {
    name: 'add-path',
    on: 'BGPPeer',
    value: [1, 64],
    help: 'Sends a copy of the path (RFC 7911) for each ready endpoint of the node, up to this number.',
    guide: 'reference/bgp.md#weights',
  },
  {
    name: 'long-lived-graceful-restart',
    on: 'BGPPeer',
    value: [1, 16_777_215],
    help: 'Seconds for which the router keeps stale routes (RFC 9494). Needs `enableGracefulRestart`.',
    guide: 'reference/bgp.md#bfd-and-restarts',
  },
  {
    name: 'node-overrides',
    on: 'BGPPeer',
    value: 'JSON list',
    help: 'Other AS numbers, peer address, source address or router ID on some nodes.',
    guide: 'guide/bgp.md#other-settings-on-some-nodes',
  },
  {
    name: 'peer-from',
    on: 'BGPPeer',
    value: '`default-gateways`, `default-gateways-ipv4` or `default-gateways-ipv6`',
    help: 'Each node opens a session to every next hop of its default routes, instead of `peerAddress`.',
    guide: 'guide/bgp.md#one-bgppeer-for-all-racks',
  },
  {
    name: 'as-path-prepend',
    on: 'BGPAdvertisement',
    value: [0, 10],
    help: 'Prepends the local AS this many more times. `spec.asPathPrepend` does the same, and wins.',
  },
  { name: 'med', on: 'BGPAdvertisement', value: [0, 4_294_967_295], help: 'The MULTI_EXIT_DISC of the routes.' },
  {
    name: 'link-bandwidth',
    on: 'BGPAdvertisement',
    value: [1, 1_000_000],
    help: 'Sends the link-bandwidth community with this many Mbit/s for each ready endpoint.',
    guide: 'reference/bgp.md#weights',
  },
  {
    name: 'drain',
    on: 'Node',
    type: 'label',
    value: 'anything but `false`',
    help: 'Layer 2 addresses leave the node, and routers are asked to prefer other nodes.',
    guide: 'guide/maintenance.md#reboot-a-node',
  },
  {
    name: 'return-path-gateways',
    on: 'Node',
    value: 'addresses with commas',
    help: 'The gateways to which the return path sends replies.',
    guide: 'guide/return-path.md#name-a-gateway',
  },
]

const SERVICE_STATUS = 'ServiceL2Status, ServiceBGPStatus'

export const WRITTEN_ANNOTATIONS: readonly Annotation[] = [
  { name: 'ip-allocated-from-pool', on: 'Service', value: 'name of a pool', help: 'Where the addresses come from.' },
  {
    name: 'last-ips',
    subdomain: 'controller.',
    on: 'Service',
    value: '`namespace/name=address,…`',
    help: 'A copy of `LastAddresses`. A Service from a backup gets these addresses again if it may.',
    guide: 'reference/addresses.md#what-the-controller-records',
  },
  {
    name: 'layer2-owner',
    subdomain: 'controller.',
    on: 'Service',
    value: 'name of a node',
    help: 'A copy of `Layer2Owner`. Removing only this annotation lets the addresses fail back.',
    guide: 'guide/high-availability.md#no-fail-back',
  },
  {
    name: 'AddressAllocated',
    on: 'Service',
    type: 'condition',
    value: '`True` or `False`',
    help: 'Whether the Service has an address, and if not, why.',
    guide: 'reference/addresses.md#the-condition-of-a-service',
  },
  {
    name: 'AllocatedFromPool',
    on: 'Service',
    type: 'condition',
    value: '`True`',
    help: 'Its message is the pool of the addresses.',
    guide: 'reference/addresses.md#what-the-controller-records',
  },
  {
    name: 'LastAddresses',
    on: 'Service',
    type: 'condition',
    value: '`True`',
    help: 'Its message has the addresses that the Service has or last had.',
    guide: 'reference/addresses.md#what-the-controller-records',
  },
  {
    name: 'Layer2Owner',
    on: 'Service',
    type: 'condition',
    value: '`True`',
    help: 'With `--no-fail-back`: its message is the node that keeps the addresses.',
    guide: 'reference/addresses.md#what-the-controller-records',
  },
  {
    name: 'JoinedIPv4Address',
    on: 'Service',
    type: 'condition',
    value: '`True`',
    help: 'Since when it shares an IPv4 address that another Service had first.',
    guide: 'guide/shared-address.md',
  },
  { name: 'JoinedIPv6Address', on: 'Service', type: 'condition', value: '`True`', help: 'The same for IPv6.' },
  { name: 'node', on: SERVICE_STATUS, type: 'label', value: 'name of a node', help: 'The announcing node.' },
  { name: 'service-name', on: SERVICE_STATUS, type: 'label', value: 'name', help: 'The announced Service.' },
  { name: 'service-namespace', on: SERVICE_STATUS, type: 'label', value: 'namespace', help: 'Its namespace.' },
  {
    name: 'helm-entry',
    on: 'pools, advertisements, peers, BFD profiles and communities',
    type: 'label',
    value: 'its own name',
    help: "The object belongs to the chart's values. Without an entry it is deleted, unless a Service needs it.",
    guide: 'guide/gitops.md',
  },
  {
    name: 'job',
    on: 'Job',
    type: 'label',
    value: '`configure`',
    help: "The Job applies the chart's values. The next such Job removes it.",
    guide: 'guide/gitops.md',
  },
  {
    name: 'interim-owner',
    on: 'ServiceL2Status',
    type: 'label',
    value: '`true`',
    help: 'The node answers in place of an absent speaker, or is cut off from the others. It is not recorded as owner.',
    guide: 'guide/high-availability.md#no-fail-back',
  },
  {
    name: 'not-sent',
    on: 'ServiceBGPStatus',
    value: 'JSON',
    help: 'The peers whose established sessions cannot carry a route of the Service, with family and reason.',
    guide: 'reference/metallbctl.md#status',
  },
  {
    name: 'component-type',
    on: 'ConfigurationState',
    type: 'label',
    value: '`controller` or `speaker`',
    help: 'Whose state it is.',
  },
  { name: 'node-name', on: 'ConfigurationState', type: 'label', value: 'name of a node', help: "A speaker's node." },
  {
    name: 'certificate-sha256',
    on: 'ConfigurationState',
    value: 'fingerprint',
    help:
      'The certificate of the metrics port. ' +
      'Each controller has its own in `certificate-sha256.metallb.io/POD-UID`.',
    guide: 'guide/troubleshooting.md#rbac-for-querying-speakers',
  },
  {
    name: 'fast-endpoint-removal',
    on: 'ConfigurationState',
    value: '`true`',
    help: 'The controller asks the speakers to report unreachable nodes.',
    guide: 'guide/high-availability.md#fast-endpoint-removal',
  },
  {
    name: 'endpoint-removal-delay-ms',
    on: 'ConfigurationState',
    value: 'a number',
    help: 'A node that is back within this time keeps its endpoints and its UDP flows.',
    guide: 'concepts/node-failure.md#the-node-only-pauses',
  },
  {
    name: 'unreachable-nodes',
    on: 'ConfigurationState',
    value: 'JSON',
    help: "A speaker's report of unreachable nodes.",
    guide: 'guide/high-availability.md#fast-endpoint-removal',
  },
  {
    name: 'node-agent-problems',
    on: 'ConfigurationState',
    value: 'JSON',
    help: 'The problems of the node agent beside a speaker.',
    guide: 'reference/node-agent.md#problems',
  },
  {
    name: 'speaker-state',
    on: 'ConfigurationState',
    value: 'text',
    help: 'The state of a speaker that is isolated or held.',
    guide: 'reference/glossary.md#states-of-a-speaker',
  },
  {
    name: 'kube-proxy-replacement',
    on: 'ConfigurationState',
    value: 'text',
    help: 'The CNI that is known to replace kube-proxy on the node.',
    guide: 'reference/node-agent.md#data-planes',
  },
  {
    name: 'link-prefixes',
    on: 'ConfigurationState',
    value: 'JSON',
    help: 'The IPv6 prefixes that a speaker hears on the links that pools name.',
    guide: 'reference/addresses.md#ipv6-prefixes',
  },
  {
    name: 'host-addresses',
    on: 'ConfigurationState',
    value: 'JSON',
    help: "The gateways, LAN addresses and subnets of a speaker's node. They tell the controller what to skip.",
    guide: 'reference/addresses.md#addresses-that-others-use',
  },
  {
    name: 'address-conflicts',
    on: 'ConfigurationState',
    value: 'JSON',
    help: 'The addresses that a speaker announces and another host answers for, with its MAC.',
    guide: 'guide/pools.md#addresses-of-other-hosts',
  },
  {
    name: 'refresh-requested',
    on: 'BGPSessionState',
    value: 'time',
    help: 'A starting speaker makes frr-k8s report its sessions sooner.',
  },
]
