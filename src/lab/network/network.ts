/** Creates and removes the namespaces and links of a lab, with one `ip -batch` call for each namespace. */
import { CommandError, must, type RunOptions, run } from '../host/command.ts'
import { CONTROL_ADDRESS, type Machine, type NodePlan, namespacesOf, netnsPrefix, type Plan } from './topology.ts'

/** The command prefix that runs a program inside the namespace. The process keeps its pid. */
export function inside(netns: string): string[] {
  return ['nsenter', `--net=/run/netns/${netns}`]
}

/** Runs one `ip` command per line, inside a namespace if one is given. Rejects if any of them fails. */
export async function ip(netns: string | undefined, lines: readonly string[], options: RunOptions = {}): Promise<void> {
  const where = netns === undefined ? [] : ['-n', netns]
  await must(['ip', ...where, '-batch', '-'], { ...options, input: `${lines.join('\n')}\n` })
}

/** `uplinks`: adds a direct link without addresses between each node and the router, for BGP unnumbered. */
export async function buildNetwork(plan: Plan, { uplinks = false } = {}): Promise<void> {
  await ip(
    undefined,
    namespacesOf(plan).map(netns => `netns add ${netns}`),
  )
  await Promise.all([ip(plan.switch, switchLinks(plan)), ip(plan.control, controlLinks(plan))])
  await Promise.all([
    setUpMachine(plan.router, [], ['ipv4/ip_forward=1', 'ipv6/conf/all/forwarding=1']),
    setUpMachine(plan.client, defaultRoutes(plan.router), ['ipv6/conf/eth0/accept_redirects=0']),
    ...plan.nodes.map(node => setUpMachine(node, nodeLinks(node, plan), NODE_SYSCTLS)),
  ])
  if (uplinks) await addUplinks(plan)
}

/** Removes every remaining namespace of the lab, Pods included. Another process may do the same at the same time. */
export async function removeNetwork(name: string): Promise<void> {
  const left = await namespacesLeft(name)
  if (left.length === 0) return
  const input = left.map(netns => `netns delete ${netns}\n`).join('')
  const { stderr } = await run(['ip', '-force', '-batch', '-'], { input })
  if ((await namespacesLeft(name)).length > 0) throw new CommandError(`cannot remove namespaces: ${stderr.trim()}`)
}

export async function namespacesLeft(name: string): Promise<string[]> {
  const { stdout } = await run(['ip', 'netns', 'list'])
  const names = stdout.split('\n').map(line => line.split(' ')[0] ?? '')
  return names.filter(netns => netns.startsWith(netnsPrefix(name)))
}

/** Creates the namespace of a Pod, connected to the pod bridge of its node, which is its default gateway. */
export async function addPod(node: NodePlan, { netns, address, address6, mac }: Machine): Promise<void> {
  const port = portOf(address)
  await ip(undefined, [`netns add ${netns}`])
  await ip(node.netns, [
    `link add ${port} type veth peer name eth0 address ${mac} netns ${netns}`,
    `link set dev ${port} master cni0`,
    `link set dev ${port} up`,
  ])
  const gateway = { address: node.podGateway, address6: node.podGateway6 }
  await ip(netns, ['link set dev lo up', ...lanLinks({ address, address6 }), ...defaultRoutes(gateway)])
}

/** The link goes first: sockets that are still closing keep the namespace, and the next Pod needs the link's name. */
export async function removePod(netns: string): Promise<void> {
  await ip(netns, ['link delete eth0'])
  await ip(undefined, [`netns delete ${netns}`])
}

/** Replaces the IPv4 address of a node, in the plan too. The routes to its Pods follow. */
export async function renumberNode(plan: Plan, node: NodePlan, address: string): Promise<void> {
  await must([...inside(node.netns), 'sh', '-c', 'echo 1 >/proc/sys/net/ipv4/conf/eth0/promote_secondaries'])
  await ip(node.netns, [`addr add ${address}/24 dev eth0`, `addr delete ${node.address}/24 dev eth0`])
  node.address = address
  await ip(plan.control, [`route replace ${address} via ${node.mgmt}`])
  for (const other of plan.nodes.filter(other => other !== node))
    await ip(other.netns, [`route replace ${node.podCidr} via ${address} dev eth0 onlink`])
}

/**
 * The name of the Pod's port on the bridge. It derives from the address, because interface names have at most 15
 * characters.
 */
function portOf(address: string): string {
  return `veth${address.split('.').slice(2).join('-')}`
}

const BRIDGE = 'type bridge stp_state 0 forward_delay 0 mcast_snooping 0'

function port(bridge: string, name: string, netns: string, peer: string): string[] {
  return [
    `link add ${name} type veth peer name ${peer} netns ${netns}`,
    `link set dev ${name} master ${bridge}`,
    `link set dev ${name} up`,
  ]
}

function switchLinks({ router, client, nodes }: Plan): string[] {
  const ports = [router, client, ...nodes].flatMap(({ name, netns, mac }) =>
    port('br0', name, netns, `eth0 address ${mac}`),
  )
  return [`link add br0 ${BRIDGE}`, 'link set dev br0 up', ...ports]
}

function controlLinks({ nodes }: Plan): string[] {
  const ports = nodes.flatMap(({ name, netns }) => port('mgmt', name, netns, 'mgmt0'))
  const bridge = [`link add mgmt ${BRIDGE}`, `addr add ${CONTROL_ADDRESS}/24 dev mgmt`, 'link set dev mgmt up']
  // The API server connects to Pods for `kubectl port-forward`, which a kubelet would do on the node.
  const pods = nodes.flatMap(({ address, podCidr, mgmt }) =>
    [address, podCidr].map(to => `route add ${to} via ${mgmt}`),
  )
  return ['link set dev lo up', ...bridge, ...ports, ...pods]
}

/** The link is called `uplink` on the node and has the name of the node on the router. */
async function addUplinks({ router, nodes }: Plan): Promise<void> {
  const ends = nodes.flatMap(({ name, netns }) => [
    `link add ${name} type veth peer name uplink netns ${netns}`,
    `link set dev ${name} up`,
  ])
  await ip(router.netns, ends)
  await Promise.all(nodes.map(({ netns }) => ip(netns, ['link set dev uplink up'])))
}

function nodeLinks(node: NodePlan, { nodes, router }: Plan): string[] {
  const others = nodes.filter(other => other !== node)
  return [
    `addr add ${node.mgmt}/24 dev mgmt0`,
    'link set dev mgmt0 up',
    // Without an address of its own a bridge takes that of a port, and Pods lose their gateway when another Pod ends.
    `link add cni0 address ${node.mac.replace('02', '06')} ${BRIDGE}`,
    `addr add ${node.podGateway}/24 dev cni0`,
    `addr add ${node.podGateway6}/64 dev cni0 nodad`,
    'link set dev cni0 up',
    ...defaultRoutes(router),
    ...others.map(other => `route add ${other.podCidr} via ${other.address}`),
    ...others.map(other => `route add ${other.podCidr6} via ${other.address6}`),
  ]
}

/**
 * Nodes forward packets but send no ICMP redirects. A redirect would make clients bypass the node that translates the
 * addresses of their connection.
 */
const NODE_SYSCTLS = [
  'ipv4/ip_forward=1',
  'ipv4/conf/all/send_redirects=0',
  'ipv4/conf/eth0/send_redirects=0',
  'ipv4/conf/all/rp_filter=0',
  'ipv6/conf/all/forwarding=1',
]

type Addresses = Pick<Machine, 'address' | 'address6'>

/** `nodad`: the addresses are unique, so duplicate address detection would only cost time. */
function lanLinks({ address, address6 }: Addresses): string[] {
  return [`addr add ${address}/24 dev eth0`, `addr add ${address6}/64 dev eth0 nodad`, 'link set dev eth0 up']
}

function defaultRoutes({ address, address6 }: Addresses): string[] {
  return [`route add default via ${address}`, `route add default via ${address6}`]
}

async function setUpMachine(machine: Machine, lines: string[], sysctls: string[]): Promise<void> {
  await ip(machine.netns, ['link set dev lo up', ...lanLinks(machine), ...lines])
  const writes = sysctls.map(setting => setting.split('=')).map(([key, value]) => `echo ${value} >/proc/sys/net/${key}`)
  if (writes.length > 0) await must([...inside(machine.netns), 'sh', '-ec', writes.join('\n')])
}
