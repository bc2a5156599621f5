/** What this speaker says about itself, by memberlist and by heartbeats. */
import { linkTag, type NodeReport, sameReport, UNNAMED_LINKS } from '../../../core/announcement/index.ts'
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
  #withoutNdp: readonly string[] = []
  #addresses: readonly string[] = []
  #agent = { keepsConnections: false, isSilent: false }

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
  setSubnets(subnets: readonly string[], withoutNdp: readonly string[]): boolean {
    this.#subnets = subnets
    this.#withoutNdp = withoutNdp
    return this.#publishHealth()
  }

  /** Returns whether anything new was published. */
  setAddresses(addresses: readonly string[]): boolean {
    this.#addresses = addresses
    return this.#publishHealth()
  }

  /** Returns whether anything new was published. */
  setAgent(change: { keepsConnections: boolean } | { isSilent: boolean }): boolean {
    this.#agent = { ...this.#agent, ...change }
    return this.#publishHealth()
  }

  #publishHealth(): boolean {
    const published = [UNNAMED_LINKS, ...(this.#interfaces ?? [])]
    const withoutNdp = published.filter(name => this.#withoutNdp.includes(name)).map(linkTag)
    const { interfaces, report } = fitHealth({
      interfaces: this.#interfaces,
      report: this.#report && {
        ...this.#report,
        subnets: this.#subnets,
        addresses: this.#addresses,
        withoutNdp,
        ...(this.#agent.keepsConnections && !this.#agent.isSilent && { keepsConnections: true }),
        ...(this.#agent.isSilent && { isAgentSilent: true }),
      },
    })
    const before = this.#status
    if (interfaces?.join('/') === before.interfaces?.join('/') && sameReport(report, before.report)) return false
    this.change({ interfaces, report })
    return true
  }
}
