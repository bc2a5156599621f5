// The NDP side of the client on the segment of arp-segment.ts.

import { NetlinkReader } from '../../../src/adapters/linux/netlink/reader.ts'
import { NdpSocket } from '../../../src/adapters/linux/sockets/ndp-socket.ts'
import { type Mac, parseAddress } from '../../../src/core/ip/index.ts'
import { waitFor } from '../../../src/lab/wait.ts'
import { ETHERTYPE_IPV6, encodeFrame, linkLocal } from '../../../src/protocols/ethernet/index.ts'
import {
  type Advertisement,
  encodePacket,
  groupMac,
  type NdpMessage,
  readFrame,
  solicitedNode,
  textOf,
} from '../../../src/protocols/ndp/index.ts'

export interface Advertised {
  /** The link-local source address. */
  readonly from: string
  readonly mac: Mac
  readonly solicited: boolean
}

export class NdpClient {
  readonly #socket: NdpSocket
  readonly #mac: Mac
  readonly #linkLocal: bigint
  readonly #received: (Advertised & { readonly target: string })[] = []
  readonly #buffer = new Uint8Array(256)

  private constructor(index: number, mac: Mac, linkLocal: bigint) {
    this.#socket = new NdpSocket(index)
    this.#mac = mac
    this.#linkLocal = linkLocal
  }

  /** Resolves when eth0 has its link-local address. */
  static open(): Promise<NdpClient> {
    return waitFor(() => {
      const reader = new NetlinkReader()
      const eth0 = reader.current().find(({ name }) => name === 'eth0')!
      reader.close()
      const own = linkLocal(eth0)
      return own && new NdpClient(eth0.index, eth0.mac!, own.value)
    }, 'the link-local address of the client')
  }

  solicit(text: string): void {
    const target = parseAddress(text)!.value
    const destination = solicitedNode(target)
    const message: NdpMessage = { kind: 'solicitation', target, linkLayer: this.#mac }
    const payload = encodePacket({ source: this.#linkLocal, destination, message })
    const ends = { destination: groupMac(destination), source: this.#mac }
    this.#socket.send(encodeFrame({ ...ends, etherType: ETHERTYPE_IPV6, payload }))
  }

  /** The advertisements received for the address. */
  advertised(text: string): readonly Advertised[] {
    for (let length = this.#socket.receive(this.#buffer); length >= 0; length = this.#socket.receive(this.#buffer)) {
      const received = readFrame(this.#buffer.slice(0, length))
      if (received?.packet.message.kind !== 'advertisement') continue
      this.#received.push(advertised(received.packet.source, received.packet.message))
    }
    return this.#received.filter(({ target }) => target === text)
  }

  /** Discards the advertisements received so far. */
  clear(): void {
    this.advertised('')
    this.#received.length = 0
  }

  /** Repeats solicitations until a solicited advertisement arrives. */
  resolve(text: string): Promise<Advertised> {
    this.clear()
    return waitFor(() => {
      this.solicit(text)
      return this.advertised(text).find(({ solicited }) => solicited)
    }, `a reply for ${text}`)
  }

  close(): void {
    this.#socket.close()
  }
}

function advertised(source: bigint, { target, linkLayer, solicited }: Advertisement) {
  return { from: textOf(source), mac: linkLayer!, solicited, target: textOf(target) }
}
