import type { DatagramSocket } from '../../../ports/index.ts'
import { openUdp } from '../../system/udp.ts'
import { ON_LINK_TTL } from './ruleset.ts'

/** For the messages between the nodes of a link, in both IP families. Rejects if the port is in use. */
export async function openLinkSocket(port: number): Promise<DatagramSocket> {
  const open = (address: string) => openUdp({ address, port, linkTtl: ON_LINK_TTL })
  const ipv4 = await open('0.0.0.0')
  const ipv6 = await open('::').catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'EAFNOSUPPORT') return undefined
    throw error
  })
  return {
    send: (data, to, toPort) => (to.includes(':') ? ipv6 : ipv4)?.send(data, to, toPort),
    receive(listener) {
      ipv4.receive(listener)
      ipv6?.receive(listener)
    },
    async close() {
      await Promise.all([ipv4.close(), ipv6?.close()])
    },
  }
}
