/** The links on which this node exchanges packets with others, once for each IP family. */
import {
  type Address,
  formatAddress,
  hasSubnet,
  isInSubnet,
  isLinkLocal,
  parseAddress,
  prefixOf,
  prefixRange,
  sameAddress,
} from '../../../core/ip/index.ts'
import type {
  Datagram,
  DatagramSocket,
  InterfaceAddress,
  LinkAddress,
  NetworkInterface,
  PassingKernel,
} from '../../../ports/index.ts'
import { decodeMessage, HolderLink } from '../../../protocols/holders/index.ts'

export interface LinksOptions {
  readonly socket: DatagramSocket
  readonly port: number
  readonly isService: (address: Address) => boolean
  readonly kernel: Pick<PassingKernel, 'linksWithClients'>
}

export interface Link {
  readonly device: NetworkInterface
  readonly own: Address
  /** An address on the link, as sockets take it. */
  readonly textOf: (address: Address) => string
  readonly holders: HolderLink
}

/** RFC 4291 section 2.7.1 */
const ALL_NODES = 'ff02::1'

export const isOn = ({ device, own }: Link, { index, address }: LinkAddress): boolean =>
  device.index === index && own.family === address.family

export class Links {
  all: readonly Link[] = []
  readonly #options: LinksOptions

  constructor(options: LinksOptions) {
    this.#options = options
  }

  /** A link without carrier stays, so that the node still knows the holders when it is back. */
  update(interfaces: readonly NetworkInterface[], isOfPods: (address: Address) => boolean): void {
    this.all = interfaces.flatMap(device => {
      const subnets = device.addresses.filter(hasSubnet)
      if (!device.broadcast || device.noArp || subnets.every(({ address }) => isOfPods(address))) return []
      const ipv4 = subnets.find(({ address }) => address.family === 'ipv4')
      const ipv6 = device.addresses.find(({ address }) => address.family === 'ipv6' && isLinkLocal(address))
      return [ipv4, ipv6].flatMap(source => (source ? this.#linkOf(device, source) : []))
    })
  }

  receive({ data, from }: Datagram): void {
    const [text = '', zone] = from.split('%')
    const sender = parseAddress(text)
    const message = sender && decodeMessage(data, sender.family)
    if (sender === undefined || message === undefined) return
    // Two interfaces of this node may be on one link.
    const isOwn = this.all.some(({ device }) => device.addresses.some(({ address }) => sameAddress(address, sender)))
    for (const { device, own, holders } of this.all) {
      const isNeighbor = sender.family === 'ipv4' ? isInSubnet(sender, device) : zone === device.name
      if (isNeighbor && own.family === sender.family) holders.receive(message, isOwn ? own : sender)
    }
  }

  #linkOf(device: NetworkInterface, { address: own, length }: InterfaceAddress): Link {
    const { socket, port, isService, kernel } = this.#options
    const { index, name } = device
    const known = this.all.find(link => link.device.index === index && sameAddress(link.own, own))
    if (known?.device.name === name) {
      if (device.carrier && !known.device.carrier) known.holders.listenAfterReturn()
      return { ...known, device }
    }
    const broadcast = { ...own, value: prefixRange(prefixOf(own, length)).last }
    const textOf = (to: Address | undefined) =>
      own.family === 'ipv4' ? formatAddress(to ?? broadcast) : `${to ? formatAddress(to) : ALL_NODES}%${name}`
    const send = (message: Uint8Array, to?: Address) => socket.send(message, textOf(to), port)
    const hasClients = () => kernel.linksWithClients().includes(index)
    return { device, own, textOf, holders: new HolderLink({ index, own, isService, hasClients, send }) }
  }
}
