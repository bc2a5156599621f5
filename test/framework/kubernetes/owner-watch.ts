/** Lets the router send ARP requests without pause, and records which nodes answer each of them. */
import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import { node, router } from './cluster.ts'

export const REQUEST_INTERVAL_MS = 100

export class OwnerWatch {
  /** By address: for each request, the MACs that answered before the next one. */
  readonly #answers = new Map<string, Set<string>[]>()
  readonly #processes: ChildProcess[] = []

  static async start(addresses: readonly string[]): Promise<OwnerWatch> {
    const watch = new OwnerWatch()
    // The filter leaves out gratuitous ARP, which is broadcast.
    const tcpdump = router.start(['tcpdump', '-elnti', 'eth0', `arp and ether host ${router.mac}`])
    watch.#processes.push(tcpdump)
    createInterface({ input: tcpdump.stdout! }).on('line', line => watch.#record(line))
    await once(tcpdump.stderr!, 'data') // "listening on eth0"
    for (const address of addresses) {
      watch.#answers.set(address, [])
      watch.#processes.push(
        router.start(['arping', '-q', '-W', `${REQUEST_INTERVAL_MS / 1000}`, '-i', 'eth0', address]),
      )
    }
    return watch
  }

  /** The most requests in a row for one address that several nodes answered. */
  longestOverlap(): number {
    let longest = 0
    for (const requests of this.#answers.values()) {
      let run = 0
      for (const { size } of requests) {
        run = size > 1 ? run + 1 : 0
        longest = Math.max(longest, run)
      }
    }
    return longest
  }

  /** Whether all answers to the last `count` requests for each address came from its node. */
  answeredOnlyBy(owners: ReadonlyMap<string, string>, count: number): boolean {
    return [...owners].every(([address, name]) => {
      const answered = this.#answers.get(address)!.filter(({ size }) => size > 0)
      return answered.length >= count && answered.slice(-count).every(macs => [...macs].join() === node(name).mac)
    })
  }

  async stop(): Promise<void> {
    await Promise.all(this.#processes.map(child => child.kill() && once(child, 'exit')))
  }

  #record(line: string): void {
    const [, requested = ''] = /who-has (\S+)/.exec(line) ?? []
    // The Ethernet source tells which node answered: an interim owner also sends replies that name the owner's MAC.
    const [, mac = '', answered = ''] = /^([0-9a-f:]{17}) > .* Reply (\S+) is-at/.exec(line) ?? []
    this.#answers.get(requested)?.push(new Set())
    this.#answers.get(answered)?.at(-1)?.add(mac)
  }
}
