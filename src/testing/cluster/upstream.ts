import { type PodResource, pods } from '../../api/kubernetes/index.ts'
import { speakerAddresses } from '../../control/speaker/membership/index.ts'
import { formatAddress, parseAddress } from '../../core/ip/index.ts'
import { Listeners } from '../../core/listeners.ts'
import type { Clock, Informer, MemberEvent, Membership, Random, Task, Timer } from '../../ports/index.ts'
import { silent } from '../../ports/index.ts'
import { LAN, Memberlist } from '../../protocols/memberlist/index.ts'
import type { FakeKube } from '../fake-kube.ts'
import type { Network } from './network.ts'
import type { Process } from './process.ts'

export interface ReferenceOptions {
  readonly node: string
  readonly address: string
  readonly port: number
  readonly process: Process
  readonly network: Network
  readonly random: Random
  readonly kube: FakeKube
}

const REJOIN_MS = 60_000
const LEAVE_MS = 1000

/**
 * The membership of an upstream speaker: memberlist with LAN timing, without metadata, and a join each minute. It sends
 * no heartbeats, publishes no interfaces, and counts nodes that are held or cannot announce yet.
 */
export class UpstreamMembership implements Membership, Task {
  readonly name = 'memberlist'
  readonly #options: ReferenceOptions
  readonly #pods: Informer<PodResource>
  readonly #listeners = new Listeners<MemberEvent>()
  readonly #whenJoined: Promise<void>
  #resolveJoined = () => {}
  #joined = false
  #list: Memberlist | undefined
  #rejoin: Timer | undefined

  constructor(options: ReferenceOptions) {
    this.#options = options
    this.#pods = options.kube.informer(pods)
    this.#whenJoined = new Promise(resolve => {
      this.#resolveJoined = resolve
    })
  }

  async start(): Promise<void> {
    const { node: name, address, port, process, network, random } = this.#options
    const socket = network.open(process, address, port)
    const streams = network.streams(process, address)
    const own = parseAddress(address)!
    const clock: Clock = process
    this.#list = new Memberlist({
      name,
      address: own,
      port,
      config: LAN,
      clock,
      random,
      log: silent,
      socket,
      connect: streams.connect,
      event: event => this.#listeners.notify(event),
    })
    await streams.listen({ address: own, port }, stream => this.#list?.accept(stream))
    this.#list.start()
    void this.#join()
  }

  async stop(): Promise<void> {
    this.#rejoin?.cancel()
    await this.#list?.leave(LEAVE_MS)
    this.#list?.shutdown()
  }

  ready(): true {
    return true
  }

  presenceOf(node: string): 'heard' | 'silent' {
    return this.members().has(node) ? 'heard' : 'silent'
  }

  members(): ReadonlySet<string> {
    const present = this.#list?.present() ?? []
    return new Set([this.#options.node, ...present.map(({ name }) => name)])
  }

  get joined(): boolean {
    return this.#joined
  }

  whenJoined(): Promise<void> {
    return this.#whenJoined
  }

  subscribe(listener: (event: MemberEvent) => void): () => void {
    return this.#listeners.add(listener)
  }

  rejoin(): void {}

  activate(): void {}

  interfaces(): ReadonlyMap<string, ReadonlySet<string>> {
    return new Map()
  }

  publish(): void {}

  reports(): ReadonlyMap<string, never> {
    return new Map<string, never>()
  }

  report(): void {}

  isSettled(): boolean {
    return true
  }

  isCutOff(): boolean {
    return false
  }

  /** Joins all other speakers, one after the other. */
  async #join(): Promise<void> {
    const { node, port, process } = this.#options
    for (const address of speakerAddresses(this.#pods.list(), node, 'ipv4')) {
      const known = this.#list?.present().some(member => formatAddress(member.address) === address)
      if (!known) await this.#list?.join(parseAddress(address)!, port).catch(() => {})
    }
    this.#joined = true
    this.#resolveJoined()
    this.#rejoin = process.after(REJOIN_MS, () => void this.#join())
  }
}
