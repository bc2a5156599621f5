/** Finds routers on the links of unnumbered peers by their router advertisements. */
import type { Address, Mac } from '../../../core/ip/index.ts'
import type { Clock, Interfaces, Link, NetworkInterface, OpenRouterLink, Timer } from '../../../ports/index.ts'
import { DecodeError } from '../../../protocols/bytes/index.ts'
import { RouterDiscovery } from '../../../protocols/ndp/index.ts'

const MOST_BYTES = 512

/** Links are polled, since no event reports new frames: often until a router is found, less often afterwards. */
const SEEKING_MS = 50
const WATCHING_MS = 250
/** Frames read in one go, so that a flood of them does not block everything else. */
const AT_ONCE = 64
/** How soon a link that could not be opened is tried again. */
const RETRY_MS = 5000

export interface Routers {
  /**
   * Advertises this node on the interface, and calls the listener now and whenever the known routers change.
   * Returns a function that stops this.
   */
  watch(interfaceName: string, listener: (known: KnownRouters) => void): () => void
}

export interface KnownRouters {
  /** Sorted link-local addresses of the routers whose advertisements are still valid. */
  readonly routers: readonly Address[]
  /** Why no router can be found: the interface is missing, down, without an address, or cannot be opened. */
  readonly problem?: string
}

export interface LinkRoutersOptions {
  readonly interfaces: Interfaces
  readonly clock: Clock
  readonly open: OpenRouterLink
}

export class LinkRouters implements Routers {
  readonly #options: LinkRoutersOptions

  constructor(options: LinkRoutersOptions) {
    this.#options = options
  }

  watch(interfaceName: string, listener: (known: KnownRouters) => void): () => void {
    const watch = new Watch(interfaceName, listener, this.#options)
    return () => watch.close()
  }
}

class Watch {
  readonly #name: string
  readonly #listener: (known: KnownRouters) => void
  readonly #options: LinkRoutersOptions
  readonly #frame = new Uint8Array(MOST_BYTES)
  readonly #unsubscribe: () => void
  #attached: { readonly key: string; readonly link: Link; readonly discovery: RouterDiscovery } | undefined
  #problem: string | undefined
  #lastReport: string | undefined
  #timer: Timer | undefined

  constructor(name: string, listener: (known: KnownRouters) => void, options: LinkRoutersOptions) {
    this.#name = name
    this.#listener = listener
    this.#options = options
    this.#unsubscribe = options.interfaces.subscribe(() => this.#attach())
    this.#attach()
  }

  close(): void {
    this.#unsubscribe()
    this.#detach()
  }

  /** To be called when the interface appeared, disappeared or changed. */
  #attach(): void {
    const { interfaces, clock, open } = this.#options
    const found = interfaces.current().find(({ name }) => name === this.#name)
    const self = attachmentOf(found)
    const key = 'problem' in self ? '' : `${self.index} ${self.mac} ${self.address}`
    if (this.#attached !== undefined && this.#attached.key === key) return
    this.#detach()
    if ('problem' in self) this.#problem = `interface ${this.#name} ${self.problem}`
    else {
      try {
        const link = open(self.index)
        this.#attached = { key, link, discovery: new RouterDiscovery(self, clock.monotonic()) }
        this.#problem = undefined
      } catch (error) {
        this.#problem = `interface ${this.#name}: ${(error as Error).message}`
        this.#timer = clock.after(RETRY_MS, () => this.#attach())
      }
    }
    if (this.#attached === undefined) this.#report()
    else this.#look()
  }

  #detach(): void {
    this.#timer?.cancel()
    this.#attached?.link.close()
    this.#attached = undefined
  }

  #look(): void {
    const { clock } = this.#options
    const { link, discovery } = this.#attached!
    const nowMs = clock.monotonic()
    for (let taken = 0; taken < AT_ONCE; taken++) {
      const length = link.receive(this.#frame)
      if (length < 0) break
      this.#receive(discovery, this.#frame.slice(0, length), nowMs)
    }
    for (const frame of discovery.tick(nowMs)) this.#send(link, frame)
    this.#timer = clock.after(discovery.routers.length === 1 ? WATCHING_MS : SEEKING_MS, () => this.#look())
    this.#report()
  }

  #receive(discovery: RouterDiscovery, frame: Uint8Array, nowMs: number): void {
    try {
      discovery.receive(frame, nowMs)
    } catch (error) {
      if (!(error instanceof DecodeError)) throw error // RFC 4861 tells receivers to ignore invalid packets
    }
  }

  /** Ignores failures: the link may have just disappeared, which netlink reports separately. */
  #send(link: Link, frame: Uint8Array): void {
    try {
      link.send(frame)
    } catch {
      // the next advertisement is sent as planned
    }
  }

  #report(): void {
    const routers = this.#attached?.discovery.routers ?? []
    const text = `${routers.join()} ${this.#problem ?? ''}`
    if (text === this.#lastReport) return
    this.#lastReport = text
    const known: Address[] = routers.map(value => ({ family: 'ipv6', value }))
    this.#listener({ routers: known, ...(this.#problem !== undefined && { problem: this.#problem }) })
  }
}

interface Attachable {
  readonly index: number
  readonly mac: Mac
  readonly address: bigint
}

/** An address is listed only after duplicate address detection. Until then the link has to wait. */
function attachmentOf(found: NetworkInterface | undefined): Attachable | { readonly problem: string } {
  if (found === undefined) return { problem: "doesn't exist on this host" }
  const { index, mac, addresses } = found
  if (!found.up || !found.carrier) return { problem: found.up ? 'has no carrier' : 'is down' }
  if (mac === undefined) return { problem: 'is not an Ethernet interface' }
  const own = addresses.find(({ address }) => address.family === 'ipv6' && address.value >> 118n === 0x3fan)
  return own ? { index, mac, address: own.address.value } : { problem: 'has no link-local IPv6 address' }
}
