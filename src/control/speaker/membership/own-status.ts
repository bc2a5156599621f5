/** What this speaker says about itself, by memberlist and by heartbeats. */
import type { NodeReport } from '../../../core/announcement/index.ts'
import { type Heartbeats, STARTING } from '../../../ports/index.ts'
import type { MemberlistMembership } from './memberlist.ts'
import type { GossipedStatus } from './meta.ts'
import { withReport } from './node-reports.ts'

export class OwnStatus {
  readonly #memberlist: MemberlistMembership
  readonly #heartbeats: Heartbeats | undefined
  #status: GossipedStatus = { ...STARTING, stable: false, macs: [] }
  #interfaces: readonly string[] | undefined
  #report: NodeReport | undefined

  constructor(memberlist: MemberlistMembership, heartbeats: Heartbeats | undefined) {
    this.#memberlist = memberlist
    this.#heartbeats = heartbeats
  }

  get current(): GossipedStatus {
    return this.#status
  }

  change(change: Partial<GossipedStatus>): void {
    this.#status = { ...this.#status, ...change }
    const { macs, stable, isolated, announceRequest, ...status } = this.#status
    this.#memberlist.setStatus(this.#status)
    this.#heartbeats?.setStatus(status)
  }

  /** Returns whether anything new was published. */
  setInterfaces(interfaces: readonly string[]): boolean {
    this.#interfaces = interfaces
    return this.#publishList()
  }

  /** Returns whether anything new was published. */
  setReport(report: NodeReport): boolean {
    this.#report = report
    return this.#publishList()
  }

  #publishList(): boolean {
    const interfaces = withReport(this.#interfaces, this.#report)
    if (interfaces?.join('/') === this.#status.interfaces?.join('/')) return false
    this.change({ interfaces })
    return true
  }
}
