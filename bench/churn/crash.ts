/** Crashes the second node, and measures when the client has gratuitous ARP for the last of its addresses. */
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import { speakerPod } from '../../src/lab/cluster/objects.ts'
import { Host, ip, waitFor } from '../../src/lab/index.ts'
import type { Cluster } from './cluster.ts'
import { balancerAddress } from './objects.ts'

export interface Failover {
  readonly addresses: number
  readonly lastMs: number
}

const FRAME = /^([\d.]+) .*(?:tell|Reply) ([\d.]+)/

export async function prepareCrash(cluster: Cluster) {
  const { plan, processes } = cluster
  const node = plan.nodes[1]!
  const names = (await cluster.statusesOf(node)).map(({ metadata }) => metadata.labels!['metallb.io/service-name']!)
  const waiting = new Set(names.map(name => balancerAddress(Number(name.split('-')[1]))))
  const addresses = waiting.size
  let crashedAt = Number.POSITIVE_INFINITY
  let lastMs = 0
  // The times are the kernel's, so a busy reader does not change them.
  const filter = `arp and not ether src ${node.mac}`
  const capture = new Host(plan.client).start(['tcpdump', '-ttlni', 'eth0', '-s128', '-B16384', filter])
  createInterface({ input: capture.stdout! }).on('line', line => {
    const [, seconds, address = ''] = FRAME.exec(line) ?? []
    const afterMs = Number(seconds) * 1000 - crashedAt
    if (afterMs > 0 && waiting.delete(address)) lastMs = afterMs
  })
  await once(capture.stderr!, 'data')
  return {
    async crash(): Promise<void> {
      crashedAt = Date.now()
      // It is killed only without its link, because closed sockets would tell the others.
      processes.signal(({ name }) => name === speakerPod(node.name), 'SIGSTOP')
      await ip(plan.switch, [`link set dev ${node.name} down`])
      processes.signal(({ name }) => name === speakerPod(node.name), 'SIGKILL')
    },
    async recover(): Promise<Failover> {
      await waitFor(() => waiting.size === 0, `the ${addresses} addresses of ${node.name} to move`)
      capture.kill()
      await ip(plan.switch, [`link set dev ${node.name} up`])
      await cluster.startSpeaker(node)
      await cluster.settle(3)
      return { addresses, lastMs }
    },
  }
}
