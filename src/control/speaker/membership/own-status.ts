/** What this speaker says about itself, by memberlist and by heartbeats. */
import { type NodeReport, sameReport } from '../../../core/announcement/index.ts'
import { type Heartbeats, STARTING } from '../../../ports/index.ts'
import { fitHealth } from './fit-health.ts'
import type { MemberlistMembership } from './memberlist.ts'
import type { GossipedStatus } from './meta.ts'

export class OwnStatus {
  readonly #memberlist: MemberlistMembership
  readonly #heartbeats: Heartbeats | undefined
  #status: GossipedStatus = { ...STARTING, stable: false, macs: [] }
  #interfaces: readonly string[] | undefined
  #report: NodeReport | undefined
  #subnets: readonly string[] | undefined
  #addresses: readonly string[] = []

  constructor(memberlist: MemberlistMembership, heartbeats: Heartbeats | undefined) {
    this.#memberlist = memberlist
    this.#heartbeats = heartbeats
  }

  get current(): GossipedStatus {
    return this.#status
  }

  change(change: Partial<GossipedStatus>): void {
    this.#status = { ...this.#status, ...change }
    const { macs, stable, isolated, returning, announceRequest, ...status } = this.#status
    this.#memberlist.setStatus(this.#status)
    this.#heartbeats?.setStatus(status)
  }

  /** Returns whether anything new was published. */
  setInterfaces(interfaces: readonly string[]): boolean {
    this.#interfaces = interfaces
    return this.#publishHealth()
  }

  /** Returns whether anything new was published. */
  setReport(report: NodeReport): boolean {
    this.#report = report
    return this.#publishHealth()
  }

  /** Returns whether anything new was published. */
  setSubnets(subnets: readonly string[]): boolean {
    this.#subnets = subnets
    return this.#publishHealth()
  }

  /** Returns whether anything new was published. */
  setAddresses(addresses: readonly string[]): boolean {
    this.#addresses = addresses
    return this.#publishHealth()
  }

  #publishHealth(): boolean {
    const { interfaces, report } = fitHealth({
      interfaces: this.#interfaces,
      report: this.#report && { ...this.#report, subnets: this.#subnets, addresses: this.#addresses },
    })
    const before = this.#status
    if (interfaces?.join('/') === before.interfaces?.join('/') && sameReport(report, before.report)) return false
    this.change({ interfaces, report })
    return true
  }
}
