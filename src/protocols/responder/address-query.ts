import { macFromBytes } from '../../core/ip/index.ts'
import type { InterfaceIdentity, NeighborProtocol } from '../ethernet/index.ts'
import type { TakeoverMessages } from '../quiet-takeover/index.ts'
import type { Found, QuerySent } from './responder-events.ts'

export interface AddressQueryOptions<K> {
  readonly protocol: NeighborProtocol<K>
  readonly messages: Pick<TakeoverMessages<K>, 'ownerQuery'>
  /** The open interfaces, by index. */
  readonly interfaces: ReadonlyMap<number, InterfaceIdentity>
  /** Whether the limit of frames allows the query on the interface now. It is then sent. */
  readonly mayRequest: (link: number) => boolean
  readonly send: (link: number, frame: Uint8Array) => void
  readonly report: (event: QuerySent | Found) => void
}

/** Queries other hosts for an address, and reports their answers. A new query replaces the one before. */
export class AddressQuery<K> {
  readonly #options: AddressQueryOptions<K>
  #address: K | undefined
  /** The name of the interface on which the query has not been sent yet. */
  #waitsOn: string | undefined

  constructor(options: AddressQueryOptions<K>) {
    this.#options = options
  }

  get isWaiting(): boolean {
    return this.#waitsOn !== undefined
  }

  query(name: string, address: K): void {
    this.#address = address
    this.#waitsOn = name
  }

  /** Sends a waiting query if the limit of frames allows it. Forgets one whose interface is gone. */
  send(): void {
    if (this.#waitsOn === undefined) return
    const { messages, interfaces, mayRequest, send, report } = this.#options
    const found = [...interfaces].find(([, { name }]) => name === this.#waitsOn)
    if (found !== undefined) {
      const [link, on] = found
      if (!mayRequest(link)) return
      send(link, messages.ownerQuery(this.#address!, on))
      report({ kind: 'querySent' })
    }
    this.#waitsOn = undefined
  }

  /** Reports the frame if it answers the last query. */
  receive(frame: Uint8Array, length: number): void {
    if (this.#address === undefined) return
    const { protocol, report } = this.#options
    const reply = protocol.readReply(frame, length)
    if (reply?.target !== this.#address) return
    // The Ethernet source is the host that answers. An interim owner names another one.
    report({ kind: 'found', ip: protocol.text(this.#address), mac: macFromBytes(frame, 6) })
  }
}
