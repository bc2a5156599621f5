/** Measures the outage that a client sees when the node that owns an address fails. */
import { createInterface } from 'node:readline'
import type { Lab } from '../lab.ts'
import { waitFor } from '../wait.ts'
import { type Attempt, longestGap, Probe } from './probe.ts'

/** Times in milliseconds since 1970. */
export interface Failover {
  readonly before: string
  readonly after: string
  /** When the fault was injected. */
  readonly killedAt: number
  readonly lastResponse: number
  /** When the client's ARP table changed to the new owner, by a gratuitous ARP packet or an ARP reply. */
  readonly arpUpdatedAt: number
  readonly firstResponse: number
  /** The longest time between two responses, beginning with the last response before the fault. */
  readonly outageMs: number
  readonly attempts: readonly Attempt[]
}

/** Number of responses to wait for before the fault and after it. */
const MIN_RESPONSES = 20
/** Long enough for a web server on a busy machine. The probe sends further requests meanwhile. */
const RESPONSE_TIMEOUT_MS = 1000

export interface FailoverOptions {
  readonly timeoutMs?: number
  /** Injects the fault. Default: kills the node. */
  readonly injectFault?: (node: string) => Promise<void>
}

/** Injects a fault on the owner of an address while a client sends requests. Rejects if the address does not move. */
export async function measureFailover(lab: Lab, address: string, options: FailoverOptions = {}): Promise<Failover> {
  const { timeoutMs, injectFault = (node: string) => lab.kill(node) } = options
  const before = await waitFor(() => lab.owner(address), `a node to answer ARP for ${address}`)
  // The client may still use an interim owner.
  await lab.client.exec(['ip', 'neigh', 'flush', 'to', address, 'dev', 'eth0'])
  const probe = new Probe(lab.client, `http://${address}/`, 20, RESPONSE_TIMEOUT_MS)
  const arpTable = new ArpTable(lab, address)
  try {
    await waitFor(() => probe.responsesSince(0).length >= MIN_RESPONSES, `responses from ${address}`)
    const killedAt = Date.now()
    await injectFault(before)
    const recovered = () => probe.responsesSince(killedAt).length >= MIN_RESPONSES
    await waitFor(recovered, `responses from ${address} after the fault on ${before}`, timeoutMs)
    const { node: after, at: arpUpdatedAt } = await waitFor(
      () => arpTable.changes.find(({ node, at }) => at > killedAt && node !== before),
      "another owner in the client's ARP table",
    )
    const { attempts } = probe
    const { from: lastResponse, to: firstResponse, ms: outageMs } = longestGap(sinceLastBefore(killedAt, attempts))!
    return { before, after, killedAt, lastResponse, arpUpdatedAt, firstResponse, outageMs, attempts }
  } finally {
    arpTable.stop()
    await probe.stop()
  }
}

/**
 * The attempts from the last response before `time` on. Earlier gaps, as on a busy machine, are no part of the outage.
 */
function sinceLastBefore(time: number, attempts: readonly Attempt[]): Attempt[] {
  const before = attempts.filter(({ ended, error }) => error === undefined && ended <= time).map(({ ended }) => ended)
  const last = Math.max(...before)
  return attempts.filter(({ ended }) => ended >= last)
}

/** Records which node the client's ARP table has for the address. */
export class ArpTable {
  readonly changes: { readonly at: number; readonly node: string }[] = []
  readonly stop: () => void

  constructor(lab: Pick<Lab, 'client' | 'plan'>, address: string) {
    const monitor = lab.client.start(['ip', 'monitor', 'neigh', 'dev', 'eth0'])
    this.stop = () => monitor.kill('SIGKILL')
    createInterface({ input: monitor.stdout! }).on('line', line => {
      const node = lab.plan.nodes.find(({ mac }) => line.startsWith(`${address} `) && line.includes(`lladdr ${mac}`))
      if (node !== undefined) this.changes.push({ at: Date.now(), node: node.name })
    })
  }
}
