/** The ports that a Service must not take from a node by chance, in a pool that has only addresses of nodes. */
import type { Pool } from '../config/index.ts'
import { type Reason, worded } from '../reasons/reason.ts'
import { poolReason } from './refusal.ts'

/** kube-proxy would send their connections to the Service's Pods, which locks people out of the node or the cluster. */
const PORTS_OF_NODES: ReadonlyMap<string, string> = new Map([
  ['TCP/22', 'SSH'],
  ['TCP/6443', 'the API server'],
  ['TCP/10250', 'kubelet'],
])

/** The first of a Service's ports that nodes need themselves. */
export function portOfNodeIn(ports: readonly string[]): string | undefined {
  return ports.find(port => PORTS_OF_NODES.has(port))
}

export function portOfNodeReason(pool: Pool, port: string): Reason {
  const user = PORTS_OF_NODES.get(port)
  const wording = worded({
    statement: `has only addresses of nodes, where the Service would take port ${port} from ${user}`,
    fix: 'change the port, or request the address with the annotation metallb.io/loadBalancerIPs',
  })
  return { ...poolReason(pool, 'portOfNode', wording.message), ...wording }
}
