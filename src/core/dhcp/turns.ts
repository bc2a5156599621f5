/**
 * When a node acts on a lease. One node comes first, and the others follow if the stored lease does not change. So it
 * does not matter why that node fails: it may be dead, lack the interface, or run upstream's speaker.
 */
import { type Binding, type DhcpLease, overdueAt } from './lease.ts'

/** A node that gets no offer may be the only one that does not reach the server. */
const PATIENCE_MS = 60_000
/** Not at once: two nodes that take each other for dead would pass the lease back and forth. */
const DEAD_MS = 15_000
const RELEASE_MS = 2000
const STEP_MS = 1000
/** Every node has had its turn after this time. */
const ROUND_MS = 5000

/** How long after the last change of a lease `node` takes it over, to request an address or to release it. */
export function takeoverDelayMs(lease: DhcpLease, node: string, members: ReadonlySet<string>): number {
  if (lease.node === node) return 0
  const others = [...new Set([...members, node])].filter(name => name !== lease.node).sort()
  // The turn goes round, so that it reaches every node.
  const ring = [
    ...others.filter(name => name > (lease.node ?? '')),
    ...others.filter(name => name < (lease.node ?? '')),
  ]
  const turnMs = ring.indexOf(node) * Math.min(STEP_MS, ROUND_MS / ring.length)
  if (lease.node === undefined) return turnMs
  if (lease.release) return RELEASE_MS + turnMs
  return (members.has(lease.node) ? PATIENCE_MS : DEAD_MS) + turnMs
}

/**
 * How long after T1 a node renews a lease that another node renewed last. `share`, from 0 to 1, spreads the nodes.
 * Without the API server no node sees the renewals of others, so each renews by itself.
 */
export function standbyDelayMs(binding: Binding, share: number): number {
  return (overdueAt(binding) - binding.renewAt) * (0.3 + 0.4 * share)
}
