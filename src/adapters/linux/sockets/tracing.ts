/** Test packets on all interfaces, by packet sockets: packet(7). Needs CAP_NET_RAW only. */

import type { KernelDrops, PacketTrace, Tracing } from '../../../ports/index.ts'
import { AF_PACKET, closeInBackground, MSG_DONTWAIT, SOCK_RAW, sendto, socket } from '../ffi.ts'
import { listNeighbors, listQueues } from '../netlink/forwarding-tables.ts'
import { readIfThere } from '../netlink/node-network.ts'
import { queryKernel } from '../netlink/route-query.ts'
import { listen } from './capture.ts'
import { linkLayerAddress } from './packet-socket.ts'
import { readTraced, traceProgram } from './trace-format.ts'

const RECEIVE_BUFFER = 2 << 20

export const linuxTracing: Tracing = {
  open,
  forwardRoute: (source, destination, on) => queryKernel(query => query.forwardRoute(source, destination, on)),
  neighbors: listNeighbors,
  queues: listQueues,
  drops,
}

/** A socket does not receive what it sends itself, so there are two. */
function open(): PacketTrace {
  const capture = listen(traceProgram(), readTraced, RECEIVE_BUFFER)
  let sender: number | undefined
  return {
    ...capture,
    send(interfaceIndex, frame) {
      sender ??= socket(AF_PACKET, SOCK_RAW, 0)
      const to = linkLayerAddress(interfaceIndex, (frame[12]! << 8) | frame[13]!)
      sendto(sender, frame, frame.length, MSG_DONTWAIT, to, to.length)
    },
    close() {
      capture.close()
      if (sender !== undefined) closeInBackground(sender)
    },
  }
}

function drops(): KernelDrops {
  const ipsec = readIfThere('/proc/net/xfrm_stat')?.match(/\d+$/gm) ?? []
  return {
    ipsec: ipsec.reduce((sum, count) => sum + Number(count), 0),
    conntrack: statistic('nf_conntrack', 'drop'),
    neighbors: statistic('arp_cache', 'table_fulls') + statistic('ndisc_cache', 'table_fulls'),
  }
}

/** These files have a line of names, and one of hexadecimal numbers for each CPU: lnstat(8). */
function statistic(file: string, name: string): number {
  const [names = [], ...rows] = (readIfThere(`/proc/net/stat/${file}`) ?? '').split('\n').map(line => line.split(/ +/))
  return rows.reduce((sum, row) => sum + Number.parseInt(row[names.indexOf(name)] ?? '0', 16), 0)
}
