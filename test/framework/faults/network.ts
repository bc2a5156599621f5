/** Changes to the switch and to the kernel of a node, which are the same in the lab and on real Kubernetes. */
import { faultRules, inside, ip, must, NO_FAULTS, type NodePlan, type Plan } from '../../../src/lab/index.ts'

/** Changes a machine's port on the switch: `down`, `up`, or `nomaster` to stop forwarding while the carrier stays. */
export function setPort(plan: Plan, machine: string, settings: string): Promise<void> {
  return ip(plan.switch, [`link set ${machine} ${settings}`])
}

/** Replaces the directions in which the switch drops all frames. */
export async function dropFrames(plan: Plan, oneWay: readonly [from: string, to: string][]): Promise<void> {
  await must([...inside(plan.switch), 'nft', '-f', '-'], { input: faultRules({ ...NO_FAULTS, oneWay }) })
}

export async function setArpSuppression(plan: Plan, node: NodePlan, isOn: boolean): Promise<void> {
  const { name, mac, address, address6 } = node
  const verb = isOn ? 'replace' : 'delete'
  await must(['bridge', '-n', plan.switch, 'fdb', verb, mac, 'dev', name, 'master', 'static'])
  await ip(
    plan.switch,
    [address, address6].map(one => `neighbor ${verb} ${one} lladdr ${mac} dev br0`),
  )
  await setPort(plan, name, `type bridge_slave neigh_suppress ${isOn ? 'on' : 'off'}`)
}

/** Replaces a table of nftables on the node. Without chains, the table is deleted. */
export async function setTable({ netns }: { netns: string }, name: string, chains: readonly string[]): Promise<void> {
  const table = chains.length === 0 ? '' : `table inet ${name} {\n${chains.join('\n')}\n}\n`
  const input = `add table inet ${name}\ndelete table inet ${name}\n${table}`
  await must([...inside(netns), 'nft', '-f', '-'], { input })
}

/** Removes all rules of the node, and the connections that they have translated. */
export async function deleteRules({ netns }: { netns: string }): Promise<void> {
  await must([...inside(netns), 'sh', '-ec', 'nft flush ruleset; conntrack --flush'])
}

/** The two IPv4 addresses between which a node is renumbered. */
export function addressesOf({ index }: NodePlan): string[] {
  return [10, 110].map(first => `192.168.10.${first + index}`)
}
