/** Asks for the addresses of the Services on the management network, to which the benchmark's process is connected. */
import { setTimeout as sleep } from 'node:timers/promises'
import { HOST_AND_BROADCAST, PacketSocket } from '../../src/adapters/linux/sockets/packet-socket.ts'
import { BROADCAST, type Mac, parseAddress } from '../../src/core/ip/index.ts'
import { must, type NodePlan } from '../../src/lab/index.ts'
import { CONTROL_ADDRESS } from '../../src/lab/network/topology.ts'
import { decodeArp, REPLY, requestFrame } from '../../src/protocols/arp/index.ts'
import { decodeFrame, ETHERTYPE_ARP } from '../../src/protocols/ethernet/index.ts'
import { balancerAddress } from '../churn/objects.ts'

const INTERVAL_MS = 10
const TIMEOUT_MS = 120_000

async function linkOf(name: string, ...ipOptions: string[]): Promise<{ ifindex: number; address: Mac }> {
  return JSON.parse(await must(['ip', ...ipOptions, '-json', 'link', 'show', name]))[0]
}

/** Returns a function that asks until this node replies. Replies of other nodes with its MAC do not count. */
export async function arpClient(node: NodePlan, services: number): Promise<() => Promise<void>> {
  const ours = await linkOf('mgmt')
  const theirs = await linkOf('mgmt0', '-n', node.netns)
  const socket = new PacketSocket(ours.ifindex, ETHERTYPE_ARP, HOST_AND_BROADCAST)
  const addresses = Array.from({ length: services }, (_, n) => parseAddress(balancerAddress(n))!)
  const requests = addresses.map(to => requestFrame(ours.address, parseAddress(CONTROL_ADDRESS)!, to, BROADCAST))
  const buffer = new Uint8Array(128)

  function isReply(): boolean {
    const { source, destination, payload } = decodeFrame(buffer)
    const { operation, senderIp } = decodeArp(payload)
    const isForService = addresses.some(({ value }) => value === senderIp.value)
    return source === theirs.address && destination === ours.address && operation === REPLY && isForService
  }

  function takeReplies(): number {
    let count = 0
    while (socket.receive(buffer) >= 0) if (isReply()) count++
    return count
  }

  return async () => {
    takeReplies() // those of the speaker before
    for (let waitedMs = 0; takeReplies() === 0; waitedMs += INTERVAL_MS) {
      if (waitedMs > TIMEOUT_MS) throw new Error(`${node.name} does not reply to ARP requests`)
      for (const request of requests) socket.send(request)
      await sleep(INTERVAL_MS)
    }
  }
}
