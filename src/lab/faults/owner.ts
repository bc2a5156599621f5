import type { Host } from '../network/machine.ts'
import type { NodePlan } from '../network/topology.ts'

/**
 * Makes the kernel resolve an IPv6 address again and prints the MAC address. ndisc6 cannot do this: it ignores replies
 * from link-local addresses, which speakers send.
 */
const RESOLVE = `ip neigh flush to "$0" dev eth0
bash -c 'echo >/dev/udp/'"$0"/9
for i in 1 2 3 4 5 6 7 8 9 10; do
  ip -6 neigh show "$0" dev eth0 | sed -n 's/.*lladdr \\([0-9a-f:]*\\).*/\\1/p' | grep . && exit
  sleep 0.1
done`

/** A request takes one second. The timeout keeps a program that hangs from blocking later requests. */
const TIMEOUT_MS = 20_000

/**
 * Returns the node that answers ARP or NDP requests of `client` for the address; undefined if none does. If arping
 * prints several replies, as it may on a busy machine or while an address moves, the first one counts.
 */
export async function ownerOf(
  address: string,
  client: Pick<Host, 'exec'>,
  nodes: readonly Pick<NodePlan, 'name' | 'mac'>[],
): Promise<string | undefined> {
  const arping = ['arping', '-r', '-C', '1', '-w', '1', '-i', 'eth0', address]
  const command = address.includes(':') ? ['sh', '-c', RESOLVE, address] : arping
  const { stdout } = await client.exec(command, { timeoutMs: TIMEOUT_MS })
  const [first] = stdout.trim().split(/\s+/)
  return nodes.find(({ mac }) => mac === first)?.name
}
