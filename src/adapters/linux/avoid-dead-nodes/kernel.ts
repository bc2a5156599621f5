import { createSocket } from 'node:dgram'
import type { Address, Family } from '../../../core/ip/index.ts'
import type { AvoidanceKernel, Detour } from '../../../ports/index.ts'
import { deleteConnections } from '../netlink/conntrack.ts'
import { LEASE, LEASE_ELEMENTS } from '../nftables/lease.ts'
import { PROTOCOLS } from '../nftables/packets.ts'
import { tablesNamed } from '../nftables/synced-table.ts'
import { RENEWAL, rulesetOf } from './ruleset.ts'

/** Needs CAP_NET_ADMIN. Its socket stays open until the process ends. */
export class LinuxAvoidance implements AvoidanceKernel {
  readonly #tables = tablesNamed('metallb-avoid-dead-nodes')
  readonly #port: number
  readonly #installed = new Set<Family>()

  constructor(port: number) {
    this.#port = port
  }

  test(): void {
    for (const table of this.#tables) {
      const any = { address: { family: table.family, value: 1n }, port: 1 }
      table.test(rulesetOf(table.family, [{ ...any, protocol: 'tcp', dead: [], targets: [any] }], this.#port))
    }
  }

  install(detours: readonly Detour[]): void {
    for (const table of this.#tables) {
      const { family } = table
      const own = detours.filter(({ address }) => address.family === family)
      if (own.length > 0) {
        table.write(rulesetOf(family, own, this.#port), () => table.additions(LEASE, [LEASE_ELEMENTS[family]]))
        this.#installed.add(family)
      } else if (this.#installed.delete(family)) table.remove()
    }
    this.renewLease()
  }

  renewLease(): void {
    for (const family of this.#installed) {
      const socket = createSocket(family === 'ipv4' ? 'udp4' : 'udp6')
      socket.once('error', () => socket.close())
      socket.send(RENEWAL, this.#port, () => socket.close()) // to the loopback address
    }
  }

  releaseFlows(unanswered: readonly Detour[], udp: readonly Detour[]): Promise<void> {
    const unansweredPairs = pairsOf(unanswered)
    const udpPairs = pairsOf(udp)
    return deleteConnections(({ isTranslated, isAnswered, protocol, destination, target }) => {
      if (!isTranslated) return false
      const pair = pairOf(destination, target)
      return isAnswered ? protocol === PROTOCOLS.udp && udpPairs.has(pair) : unansweredPairs.has(pair)
    })
  }

  remove(): void {
    this.#installed.clear()
    for (const table of this.#tables) table.remove()
  }
}

const pairOf = (service: Address, pod: Address): string => `${service.value} ${pod.value}`

function pairsOf(detours: readonly Detour[]): Set<string> {
  return new Set(detours.flatMap(({ address, dead }) => dead.map(pod => pairOf(address, pod.address))))
}
