/** Lets a host send ARP requests without pause, and records who answers when. */
import type { ChildProcess } from 'node:child_process'
import type { Host } from '../../../src/lab/index.ts'
import { type Capture, capture } from './capture.ts'

const INTERVAL_MS = 20
/** A former owner that still answers would be among so many answers. */
const RECENT_ANSWERS = 20

export class ArpAnswers {
  readonly #capture: Capture
  readonly #senders: readonly ChildProcess[]

  static async start(host: Host, addresses: readonly string[]): Promise<ArpAnswers> {
    const replies = await capture(`arp and ether dst ${host.mac}`, ['-e', '-tt'], host.netns)
    const send = (address: string) => host.start(['arping', '-q', '-W', `${INTERVAL_MS / 1000}`, '-i', 'eth0', address])
    return new ArpAnswers(replies, addresses.map(send))
  }

  private constructor(replies: Capture, senders: readonly ChildProcess[]) {
    this.#capture = replies
    this.#senders = senders
  }

  /** The MACs that have answered for the address. */
  answerers(address: string): string[] {
    return [...new Set(this.#answers(address).map(({ mac }) => mac))]
  }

  lastAnswerer(address: string): string | undefined {
    return this.#answers(address).at(-1)?.mac
  }

  isAnsweredOnlyBy(address: string, mac: string): boolean {
    const recent = this.#answers(address).slice(-RECENT_ANSWERS)
    return recent.length === RECENT_ANSWERS && recent.every(answer => answer.mac === mac)
  }

  firstAnswerAt(address: string, from: number): number | undefined {
    return this.#answers(address).find(({ at }) => at >= from)?.at
  }

  /** The longest time without an answer that ends between these two moments, counted from the first at the earliest. */
  longestGapMs(address: string, from: number, to = Infinity): number {
    const times = this.#answers(address).flatMap(({ at }) => (at >= from && at <= to ? at : []))
    return times.length === 0 ? Infinity : Math.round(Math.max(...times.map((at, i) => at - (times[i - 1] ?? from))))
  }

  async stop(): Promise<void> {
    for (const sender of this.#senders) sender.kill()
    await this.#capture.end()
  }

  #answers(address: string): { at: number; mac: string }[] {
    return this.#capture.lines.flatMap(line => {
      const [, seconds, mac, answered] = /^(\S+) (\S+) > .* Reply (\S+) is-at/.exec(line) ?? []
      return answered === address ? { at: 1000 * Number(seconds), mac: mac! } : []
    })
  }
}
