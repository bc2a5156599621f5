/**
 * A holder is a node that has connections to an address. Its kernel answers our probes even while the node hangs. So
 * when its agent stops sending claims, its kubelet or kube-proxy must respond, or it gets no more packets.
 */
import { formatAddress } from '../../../core/ip/index.ts'
import type { Logger } from '../../../ports/index.ts'
import { type Host, type NodeVerdict, NodeVerdicts, type ProbeOptions } from '../../shared/node-verdict/index.ts'
import type { Link } from './links.ts'

interface SilentHolder {
  readonly host: Host
  readonly link: Link
  readonly haveClaimsEnded: boolean
}

export class SilentHolders {
  readonly #verdicts: NodeVerdicts
  readonly #log: Logger
  /** By address and interface. */
  #silent = new Map<string, SilentHolder>()
  readonly #watches = new Map<string, () => void>()
  readonly #lastVerdicts = new Map<string, NodeVerdict>()
  #holders = 0

  constructor(options: ProbeOptions & { readonly log: Logger }) {
    this.#log = options.log
    this.#verdicts = new NodeVerdicts(
      {
        hostsOf: holder => [this.#silent.get(holder)!.host],
        livenessOf: holder => (this.#silent.has(holder) ? 'dead' : 'alive'),
        count: () => this.#holders,
      },
      options,
    )
  }

  /** Call it in every step. */
  update(links: readonly Link[]): void {
    if (this.#silent.size === 0 && !links.some(({ holders }) => holders.hasOverduePeer)) return
    this.#silent = new Map()
    this.#holders = 0
    for (const link of links)
      for (const { address, areClaimsOverdue, haveClaimsEnded } of link.holders.peers('reachable')) {
        this.#holders++
        if (!areClaimsOverdue) continue
        const host = address.family === 'ipv6' ? { address, scope: link.device.name } : { address }
        this.#silent.set(`${formatAddress(address)} on ${link.device.name}`, { host, link, haveClaimsEnded })
      }
    for (const holder of this.#watches.keys()) if (!this.#silent.has(holder)) this.#forget(holder)
    for (const holder of this.#silent.keys()) if (!this.#watches.has(holder)) this.#watch(holder)
    for (const [holder, verdict] of this.#lastVerdicts) this.#removeIfFailed(holder, verdict)
  }

  #watch(holder: string): void {
    const end = this.#verdicts.watch(holder, verdict => this.#lastVerdicts.set(holder, verdict))
    this.#watches.set(holder, end)
  }

  /** A reset cannot be undone, so a node that may only be pausing has time to return with its connections. */
  #removeIfFailed(holder: string, { code, message }: NodeVerdict): void {
    const { host, link, haveClaimsEnded } = this.#silent.get(holder)!
    // The probes of its kernel remove an unreachable node, counting from its last answer.
    if (code === 'serving' || code === 'unreachable' || !haveClaimsEnded) return
    link.holders.remove(host.address)
    const msg = `the connections of ${holder} are no longer kept: ${message}`
    this.#log.info({ op: 'keepConnections', reason: code, msg })
  }

  #forget(holder: string): void {
    this.#watches.get(holder)?.()
    this.#watches.delete(holder)
    this.#lastVerdicts.delete(holder)
    this.#verdicts.forget(holder)
  }
}
