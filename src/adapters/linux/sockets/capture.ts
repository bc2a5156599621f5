/** A capture on all interfaces, as `tcpdump -i any` makes it: packet(7). Needs CAP_NET_RAW. */
import { endianness } from 'node:os'
import { macFromBytes } from '../../../core/ip/index.ts'
import type { Capture, CaptureFilter } from '../../../ports/index.ts'
import { AF_PACKET, bind, closeInBackground, MSG_DONTWAIT, recvfrom, SOCK_DGRAM, socket } from '../ffi.ts'
import { CAPTURED_BYTES, captureProgram, OUTGOING, type PacketOrigin, readCaptured } from './capture-format.ts'
import { attachFilter, droppedBy, type Instruction, linkLayerAddress } from './packet-socket.ts'
import { growReceiveBuffer } from './socket-options.ts'

/** ETH_P_ALL. Only such a socket also gets the packets that leave. */
const EVERY_TYPE = 3
const EVERY_INTERFACE = 0
/** A flood must not keep the speaker busy. The kernel drops what is not read. */
const MAX_PER_READ = 256

/** @throws SystemError EPERM without CAP_NET_RAW */
export function openCapture(filter: CaptureFilter): Capture {
  return listen(captureProgram(filter), readCaptured)
}

type Parser<T> = (packet: Uint8Array, origin: PacketOrigin) => T | undefined

/** `bufferBytes`: room for more packets than the kernel's default gives. */
export function listen<T>(program: readonly Instruction[], parse: Parser<T>, bufferBytes?: number): Capture<T> {
  const fd = socket(AF_PACKET, SOCK_DGRAM, 0) // protocol 0: nothing arrives before the filter is in place
  try {
    attachFilter(fd, program)
    if (bufferBytes !== undefined) growReceiveBuffer(fd, bufferBytes)
    bind(fd, linkLayerAddress(EVERY_INTERFACE, EVERY_TYPE))
  } catch (error) {
    closeInBackground(fd)
    throw error
  }
  return { read: () => readFrom(fd, parse), hasDropped: () => droppedBy(fd) > 0, close: () => closeInBackground(fd) }
}

function readFrom<T>(fd: number, parse: Parser<T>): T[] {
  const [packet, from] = [new Uint8Array(CAPTURED_BYTES), new Uint8Array(20)]
  const found: T[] = []
  for (let count = 0; count < MAX_PER_READ; count++) {
    if (recvfrom(fd, packet, packet.length, MSG_DONTWAIT, from, [from.length]) < 0) break
    const captured = parse(packet, originOf(from))
    if (captured !== undefined) found.push(captured)
  }
  return found
}

/** struct sockaddr_ll {u16 family; be16 protocol; int ifindex; u16 hatype; u8 pkttype; u8 halen; u8 addr[8]} */
function originOf(from: Uint8Array): PacketOrigin {
  const view = new DataView(from.buffer)
  return {
    etherType: view.getUint16(2),
    interfaceIndex: view.getInt32(4, endianness() === 'LE'),
    isOutgoing: from[10] === OUTGOING,
    mac: macFromBytes(from, 12),
  }
}
