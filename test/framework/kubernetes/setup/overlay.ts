/** A VXLAN overlay for the Pods' IPv4 traffic, with the interface, routes and neighbors that Flannel creates. */
import { inside, must, type NodePlan, type Plan, POD_CIDR } from '../../../../src/lab/index.ts'

/** VXLAN's headers take 50 bytes (RFC 7348 section 5). */
export const OVERLAY_MTU = 1450
const OVERLAY_INTERFACE = 'flannel.1'

const tunnelMac = ({ mac }: NodePlan) => mac.replace('02', '0a')
const tunnelAddress = ({ podCidr }: NodePlan) => podCidr.split('/')[0]

export async function addOverlay({ nodes }: Plan): Promise<void> {
  const dev = `dev ${OVERLAY_INTERFACE}`
  for (const node of nodes) {
    const vxlan = `type vxlan id 1 local ${node.address} dev eth0 dstport 8472 nolearning`
    const commands = [
      `ip link add ${OVERLAY_INTERFACE} address ${tunnelMac(node)} mtu ${OVERLAY_MTU} ${vxlan}`,
      `ip address add ${tunnelAddress(node)}/32 ${dev}`,
      `ip link set ${dev} up`,
    ]
    for (const other of nodes.filter(other => other !== node))
      commands.push(
        `ip route replace ${other.podCidr} via ${tunnelAddress(other)} ${dev} onlink`,
        `ip neighbor add ${tunnelAddress(other)} lladdr ${tunnelMac(other)} ${dev} nud permanent`,
        `bridge fdb add ${tunnelMac(other)} ${dev} dst ${other.address} self permanent`,
      )
    // As with Flannel, Pods reach the rest of the network from the address of their node.
    commands.push(`iptables -t nat -A POSTROUTING -s ${node.podCidr} ! -d ${POD_CIDR} -j MASQUERADE`)
    await must([...inside(node.netns), 'sh', '-ec', commands.join('\n')])
  }
}
