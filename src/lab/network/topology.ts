/**
 * The plan of a lab: its namespaces, links and addresses. There are two networks, so that tests can cut one of them:
 *
 *   LAN  192.168.10.0/24  bridge in namespace `switch`: router .1, client .2, nodes .11 and up, Services .200 and up
 *   mgmt 10.254.0.0/24    bridge in namespace `control`: API server and controller .1, nodes .11 and up
 *
 * Each node also has a bridge `cni0` for its Pods, 10.244.N.0/24. LAN and Pods have IPv6 addresses too, in
 * fd00:192:168:10::/64 and fd00:10:244:N::/64, which end in the same number as the IPv4 address.
 */

/** A machine on the LAN. */
export interface Machine {
  readonly name: string
  readonly netns: string
  readonly address: string
  readonly address6: string
  readonly mac: string
}

export interface NodePlan extends Machine {
  /** Changes when the node is renumbered. */
  address: string
  /** Counted from 1. */
  readonly index: number
  readonly mgmt: string
  readonly podCidr: string
  readonly podGateway: string
  readonly podCidr6: string
  readonly podGateway6: string
}

export interface Plan {
  readonly name: string
  /** Namespace with the bridge of the LAN, whose ports have the names of the machines. */
  readonly switch: string
  /** Namespace of API server and controller, with the bridge of the management network. */
  readonly control: string
  readonly router: Machine
  readonly client: Machine
  readonly nodes: readonly NodePlan[]
}

export const CONTROL_ADDRESS = '10.254.0.1'
/** Addresses of the LAN for Services; no machine uses them. */
export const SERVICE_RANGE = '192.168.10.200-192.168.10.250'
/** The same for IPv6. */
export const SERVICE_RANGE6 = 'fd00:192:168:10::200-fd00:192:168:10::250'
export const POD_CIDR = '10.244.0.0/16'
export const POD_CIDR6 = 'fd00:10:244::/48'
export const MAX_NODES = 50

/** Throws RangeError for an invalid name or number of nodes. */
export function planLab(name: string, nodes: number): Plan {
  if (!/^[a-z0-9]([a-z0-9-]{0,18}[a-z0-9])?$/.test(name))
    throw new RangeError(`lab name '${name}': up to 20 lower-case letters, digits and inner dashes`)
  if (!Number.isInteger(nodes) || nodes < 1 || nodes > MAX_NODES)
    throw new RangeError(`a lab has 1 to ${MAX_NODES} nodes, not ${nodes}`)
  return {
    name,
    switch: netnsOf(name, 'switch'),
    control: netnsOf(name, 'control'),
    router: machine(name, 'router', 1),
    client: machine(name, 'client', 2),
    nodes: Array.from({ length: nodes }, (_, i) => nodePlan(name, i + 1)),
  }
}

/** The prefix of every namespace of a lab. */
export function netnsPrefix(name: string): string {
  return `metallb-${name}.`
}

export function netnsOf(name: string, part: string): string {
  return netnsPrefix(name) + part
}

/** All namespaces of the plan, without those of Pods. */
export function namespacesOf(plan: Plan): string[] {
  return [plan.switch, plan.control, plan.router.netns, plan.client.netns, ...plan.nodes.map(node => node.netns)]
}

function machine(lab: string, name: string, host: number): Machine {
  const mac = `02:00:00:00:00:${String(host).padStart(2, '0')}` // ends like the IPv4 address, for readable captures
  const addresses = { address: `192.168.10.${host}`, address6: `fd00:192:168:10::${host}` }
  return { name, netns: netnsOf(lab, name), ...addresses, mac }
}

function nodePlan(lab: string, index: number): NodePlan {
  const host = index + 10
  return {
    ...machine(lab, `node${index}`, host),
    index,
    mgmt: `10.254.0.${host}`,
    podCidr: `10.244.${index}.0/24`,
    podGateway: `10.244.${index}.1`,
    podCidr6: `fd00:10:244:${index}::/64`,
    podGateway6: `fd00:10:244:${index}::1`,
  }
}
