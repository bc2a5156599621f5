/** The one-line help of each command, under what a person wants to do. `--help` prints them in this order. */
export const GROUPS = {
  'Find a problem': {
    status: 'shows the problems that the cluster reports, without sending traffic',
    diagnose: 'finds the problem that keeps clients from reaching a Service, and suggests a remedy',
    explain: 'shows why a Service has an address or none, and why each node announces it or not',
    test: 'tests failover in your network: brings a temporary address to each node, and connects to it',
    probe: 'sends ARP or NDP requests for an address from the nodes, and shows who answers',
    bundle: 'writes everything for a bug report into one file, without secrets',
  },
  'Look at the cluster': {
    get: 'lists addresses, pools, nodes, or what a dead node would cost',
    show: 'shows BGP and BFD sessions, and the routes that speakers advertise',
    ui: 'opens a page that shows the cluster, the path to each Service, and what changes',
  },
  'Change the configuration': {
    validate: 'checks a configuration, and shows what applying files would change',
    plan: 'shows what a configuration change would do to addresses and announcements',
    convert: 'converts BGPPeers between their versions, and the configuration of MetalLB before 0.13 to objects',
  },
  'Move traffic between nodes': {
    drain: 'moves addresses and routes away from a node, and waits until they have moved',
    undrain: 'lets a drained node announce again, and waits until it does',
    move: 'moves the layer 2 address of a Service to a node, and waits until it has moved',
    spread: 'spreads the layer 2 addresses that nodes keep with --no-fail-back, and waits until they have moved',
  },
  'Install MetalLB': {
    install: "installs or upgrades MetalLB, or takes over upstream's installation",
  },
  'Try MetalLB on this machine': {
    demo: 'shows a Service, its address, and a failover in a cluster on this machine',
    lab: 'runs a bare-metal cluster in network namespaces on this machine',
  },
  'Get help': {
    docs: 'lists the pages of the manual, or prints one',
    completion: 'prints a completion script for your shell',
  },
} as const

type Heading = keyof typeof GROUPS

export type CommandName = { [H in Heading]: keyof (typeof GROUPS)[H] }[Heading]

export const SUMMARIES: Readonly<Record<CommandName, string>> = Object.assign({}, ...Object.values(GROUPS))
