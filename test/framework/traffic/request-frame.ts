import type { Address, Mac } from '../../../src/core/ip/index.ts'
import { encodeArp, REQUEST } from '../../../src/protocols/arp/index.ts'
import { ETHERTYPE_ARP, ETHERTYPE_IPV6, encodeFrame } from '../../../src/protocols/ethernet/index.ts'
import { encodePacket, groupMac, solicitedNode } from '../../../src/protocols/ndp/index.ts'

/** An ARP request or a neighbor solicitation, by the family of the target. */
export function requestFrame(source: Mac, sender: Address, target: Address): Uint8Array {
  if (target.family === 'ipv4') {
    const targetMac = '00:00:00:00:00:00' as Mac
    const payload = encodeArp({ operation: REQUEST, senderMac: source, senderIp: sender, targetMac, targetIp: target })
    return encodeFrame({ destination: 'ff:ff:ff:ff:ff:ff' as Mac, source, etherType: ETHERTYPE_ARP, payload })
  }
  const destination = solicitedNode(target.value)
  const message = { kind: 'solicitation', target: target.value, linkLayer: source } as const
  const payload = encodePacket({ source: sender.value, destination, message })
  return encodeFrame({ destination: groupMac(destination), source, etherType: ETHERTYPE_IPV6, payload })
}
