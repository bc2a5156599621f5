import type { OpenDhcpLinks } from '../../../ports/index.ts'
import { ETHERTYPE_ARP, ETHERTYPE_IPV4 } from '../../../protocols/ethernet/index.ts'
import { HOST_AND_BROADCAST, type Instruction, PacketSocket } from './packet-socket.ts'

/** UDP to port 68. Frames for other MACs pass too, because some servers ignore the request for a broadcast. */
const TO_DHCP_CLIENTS: readonly Instruction[] = [
  [0x30, 0, 0, 14 + 9], // load the protocol
  [0x15, 0, 4, 17], // UDP, or else drop
  [0xb1, 0, 0, 14], // load the length of the IP header
  [0x48, 0, 0, 14 + 2], // load the destination port behind it
  [0x15, 0, 1, 68], // 68, or else drop
  [0x06, 0, 0, 1514],
  [0x06, 0, 0, 0],
]

/** Needs CAP_NET_RAW. The node's own DHCP client keeps its port and all its packets. @throws SystemError */
export const openDhcpLinks: OpenDhcpLinks = index => {
  const dhcp = new PacketSocket(index, ETHERTYPE_IPV4, TO_DHCP_CLIENTS)
  try {
    return { dhcp, arp: new PacketSocket(index, ETHERTYPE_ARP, HOST_AND_BROADCAST) }
  } catch (error) {
    dhcp.close()
    throw error
  }
}
