/** The one-line help of each command. */
export const SUMMARIES = {
  bundle: 'writes everything for a bug report into one file, without secrets',
  completion: 'prints a completion script for your shell',
  convert: 'converts BGPPeers between their versions, and the configuration of MetalLB before 0.13 to objects',
  demo: 'shows a Service, its address, and a failover in a cluster on this machine',
  diagnose: 'finds the problem that keeps clients from reaching a Service, and suggests a remedy',
  drain: 'moves addresses and routes away from a node, and waits until they have moved',
  explain: 'shows why a Service has an address or none, and why each node announces it or not',
  get: 'lists addresses, pools or nodes',
  lab: 'runs a bare-metal cluster in network namespaces on this machine',
  move: 'moves the layer 2 address of a Service to a node, and waits until it has moved',
  plan: 'shows what a configuration change would do to addresses and announcements',
  probe: 'sends ARP or NDP requests for an address from the nodes, and shows who answers',
  show: 'shows BGP and BFD sessions, and the routes that speakers advertise',
  spread: 'spreads the layer 2 addresses that nodes keep with --no-fail-back, and waits until they have moved',
  status: 'shows the problems that the cluster reports, without sending traffic',
  ui: 'opens a page that shows the cluster, the path to each Service, and what changes',
  undrain: 'lets a drained node announce again, and waits until it does',
  validate: 'checks a configuration, and shows what applying files would change',
} as const

export type CommandName = keyof typeof SUMMARIES
