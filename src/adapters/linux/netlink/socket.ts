/**
 * Sockets for routing netlink (netlink(7), rtnetlink(7)): notifications of changes, and dumps of all links or
 * addresses.
 */
import { endianness } from 'node:os'
import {
  AF_NETLINK,
  bind,
  close,
  ERRNO,
  errno,
  MSG_DONTWAIT,
  POLLIN,
  poll,
  recv,
  SOCK_RAW,
  SystemError,
  send,
  socket,
} from '../ffi.ts'
import { growReceiveBuffer } from '../sockets/socket-options.ts'
import { dumpRequest } from './message.ts'

const NETLINK_ROUTE = 0
export const GROUP = {
  interfaces: 0x1 | 0x10 | 0x100, // RTMGRP_LINK, RTMGRP_IPV4_IFADDR, RTMGRP_IPV6_IFADDR
  routes: 0x40 | 0x400 | 0x8000_0000, // RTMGRP_IPV4_ROUTE, RTMGRP_IPV6_ROUTE, the bit of RTNLGRP_NEXTHOP
}
/** The message of a link with many virtual functions fills half of it. */
const BUFFER_BYTES = 65536
/** The kernel fills the whole buffer. A hundred addresses at a time are enough, because requests wait meanwhile. */
const ADDRESS_BUFFER_BYTES = 8192
/** Room for about 8,000 notifications. */
const RECEIVE_BUFFER = 8 << 20
const ANSWER_TIMEOUT_MS = 1000
const LITTLE = endianness() === 'LE'

export interface NetlinkSocket {
  readonly fd: number
  /**
   * The next datagram, valid until the next call. 'lost' once after messages were dropped because the buffer was full.
   */
  receive(): Uint8Array | 'none' | 'lost'
  close(): void
}

export interface Netlink {
  /** Notifications of changes from now on. @throws SystemError */
  subscribe(): NetlinkSocket
  /** All links, or all addresses. @throws SystemError */
  dump(what: 'links' | 'addresses'): NetlinkSocket
}

export class RoutingNetlink implements Netlink {
  readonly #receiveBuffer: number

  constructor(receiveBuffer = RECEIVE_BUFFER) {
    this.#receiveBuffer = receiveBuffer
  }

  subscribe(groups = GROUP.interfaces): NetlinkSocket {
    const fd = open(groups)
    growReceiveBuffer(fd, this.#receiveBuffer)
    return new Subscription(fd, BUFFER_BYTES)
  }

  dump(what: 'links' | 'addresses'): NetlinkSocket {
    const fd = open(0)
    const request = dumpRequest(what, 1, LITTLE)
    if (send(fd, request, request.length, 0) >= 0)
      return new Answer(fd, what === 'links' ? BUFFER_BYTES : ADDRESS_BUFFER_BYTES)
    const error = new SystemError('send', errno())
    close(fd)
    throw error
  }
}

class Subscription implements NetlinkSocket {
  readonly fd: number
  readonly #buffer: Buffer

  constructor(fd: number, bytes: number) {
    this.fd = fd
    this.#buffer = Buffer.allocUnsafeSlow(bytes)
  }

  receive(): Uint8Array | 'none' | 'lost' {
    for (;;) {
      const length = recv(this.fd, this.#buffer, this.#buffer.length, MSG_DONTWAIT)
      if (length >= 0) return this.#buffer.subarray(0, length)
      if (errno() === ERRNO.ENOBUFS) return 'lost'
      if (errno() !== ERRNO.EINTR) return 'none'
    }
  }

  close(): void {
    close(this.fd)
  }
}

/** A dump. The kernel writes each part when the one before it was read, so `receive` need not wait long. */
class Answer extends Subscription {
  override receive(): Uint8Array | 'none' | 'lost' {
    const descriptor = new DataView(new ArrayBuffer(8))
    descriptor.setInt32(0, this.fd, LITTLE)
    descriptor.setInt16(4, POLLIN, LITTLE)
    const ready = poll(new Uint8Array(descriptor.buffer), 1, ANSWER_TIMEOUT_MS)
    if (ready === 0) throw new Error(`netlink: no answer within ${ANSWER_TIMEOUT_MS} ms`)
    return super.receive()
  }
}

/** Notifications of another netlink protocol. @throws SystemError */
export function subscribeTo(protocol: number, groups: number): NetlinkSocket {
  return new Subscription(open(groups, protocol), BUFFER_BYTES)
}

function open(groups: number, protocol = NETLINK_ROUTE): number {
  const fd = socket(AF_NETLINK, SOCK_RAW, protocol)
  const address = new DataView(new ArrayBuffer(12)) // struct sockaddr_nl {u16 family; u16; u32 pid; u32 groups}
  address.setUint16(0, AF_NETLINK, LITTLE)
  address.setUint32(8, groups, LITTLE)
  try {
    bind(fd, new Uint8Array(address.buffer))
    return fd
  } catch (error) {
    close(fd)
    throw error
  }
}
