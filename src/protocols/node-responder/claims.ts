import type { AddressClaim } from '../../ports/index.ts'
import type { PacketDetails } from '../ethernet/index.ts'
import { LineLimit } from './line-limit.ts'

/** Claims of one address by one MAC are reported no more often than this. */
const REPORT_MS = 1000
/** Pairs of address and MAC that are remembered. MACs can be made up, so there may be any number. */
const MAX_CLAIMANTS = 1000

/** Counts how often other hosts claim announced addresses, and limits how often that is reported. */
export class ClaimCounter {
  readonly #limit: LineLimit
  readonly #claimants = new Map<string, { count: number; reportedMs: number }>()

  /** The addresses with a report in the current second. */
  #reported = { sinceMs: -Infinity, ips: new Set<string>() }

  /** The limit is for further claimants of an address. The first is always reported: ownership depends on it. */
  constructor(reportsPerSecond: number) {
    this.#limit = new LineLimit(reportsPerSecond)
  }

  /** The report that is due now, if any. */
  count({ ip, senderMAC: mac, interface: name }: PacketDetails, nowMs: number): AddressClaim | undefined {
    const claimant = this.#claimant(`${ip} ${mac}`)
    claimant.count++
    if (nowMs - claimant.reportedMs < REPORT_MS || !this.#mayReport(ip, nowMs)) return undefined
    const claim = { ip, mac, interface: name, count: claimant.count }
    claimant.count = 0
    claimant.reportedMs = nowMs
    return claim
  }

  #mayReport(ip: string, nowMs: number): boolean {
    if (nowMs - this.#reported.sinceMs >= REPORT_MS) this.#reported = { sinceMs: nowMs, ips: new Set() }
    if (this.#reported.ips.has(ip)) return this.#limit.pass(nowMs) !== undefined
    this.#reported.ips.add(ip)
    return true
  }

  #claimant(key: string): { count: number; reportedMs: number } {
    const known = this.#claimants.get(key)
    if (known !== undefined) return known
    if (this.#claimants.size >= MAX_CLAIMANTS) this.#claimants.clear()
    const fresh = { count: 0, reportedMs: -Infinity }
    this.#claimants.set(key, fresh)
    return fresh
  }
}
