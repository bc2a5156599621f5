/** A client behind the router of a lab or cluster, and a router that repeats ARP and NDP. */
import { existsSync } from 'node:fs'
import { Host, ip, netnsOf, type Plan } from '../../../../src/lab/index.ts'

/** Creates the client on the first call. It is removed with the lab. */
export async function clientBehindRouter(plan: Plan): Promise<Host> {
  const client = new Host({
    name: 'behind',
    netns: netnsOf(plan.name, 'behind'),
    address: '10.98.0.2',
    mac: '02:00:00:00:98:02',
  })
  if (existsSync(`/run/netns/${client.netns}`)) return client
  await ip(undefined, [`netns add ${client.netns}`])
  await ip(plan.router.netns, [
    `link add behind type veth peer name eth0 address ${client.mac} netns ${client.netns}`,
    'addr add 10.98.0.1/24 dev behind',
    'addr add fd00:10:98::1/64 dev behind nodad',
    'link set dev behind up',
  ])
  await ip(client.netns, [
    `addr add ${client.address}/24 dev eth0`,
    'addr add fd00:10:98::2/64 dev eth0 nodad',
    'link set dev eth0 up',
    'route add default via 10.98.0.1',
    'route add default via fd00:10:98::1',
  ])
  return client
}

/**
 * `probe`: the kernel checks the entry as it does every half minute on a real network, with three unicast requests and
 * then by broadcast (RFC 4861 section 7.3.3). `flush`: it forgets the entry, and asks by broadcast at once.
 */
export type Repetition = 'probe' | 'flush'

/**
 * Makes the router resolve the addresses again and again, until the returned function is called. By itself it would
 * not: over a veth, the flag with which the client's TCP confirms its neighbour also confirms the router's entry.
 */
export function repeatResolution(
  plan: Plan,
  addresses: readonly string[],
  how: Repetition = 'probe',
  intervalMs = 1000,
): () => void {
  const command = how === 'probe' ? 'neigh change & dev eth0 nud probe' : 'neigh delete & dev eth0'
  const script = `while sleep ${intervalMs / 1000}; do
    ip neigh show dev eth0 nud reachable nud stale nud delay | cut -d' ' -f1 | grep -Fx "$0" |
      sed 's/.*/${command}/' | ip -force -batch - 2>/dev/null
  done`
  const child = new Host(plan.router).start(['sh', '-c', script, addresses.join('\n')])
  return () => child.kill('SIGKILL')
}
