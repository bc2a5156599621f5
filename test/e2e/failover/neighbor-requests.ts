// Sends an ARP or NDP request for an address every millisecond until SIGTERM, each from a different sender address.
// Prints statistics after every 100 replies and at the end. Run in a namespace: neighbor-requests.ts INTERFACE_INDEX
// MAC ADDRESS
import { NdpSocket } from '../../../src/adapters/linux/sockets/ndp-socket.ts'
import { HOST_AND_BROADCAST, PacketSocket } from '../../../src/adapters/linux/sockets/packet-socket.ts'
import { type Mac, parseAddress } from '../../../src/core/ip/index.ts'
import { decodeArp, REPLY } from '../../../src/protocols/arp/index.ts'
import { decodeFrame, ETHERTYPE_ARP } from '../../../src/protocols/ethernet/index.ts'
import { readFrame } from '../../../src/protocols/ndp/index.ts'
import { requestFrame } from '../../framework/traffic/request-frame.ts'

export interface RequestStatistics {
  /** Number of requests by the number of their replies: [0] got none. */
  readonly answers: readonly number[]
  /** The MAC addresses that replied, in order of their first reply. */
  readonly macs: readonly string[]
}

/** Replies contain the sender address of their request, which identifies the request. */
interface Requester {
  readonly socket: PacketSocket
  request(number: number): Uint8Array
  answered(frame: Uint8Array): { readonly request: number; readonly mac: string } | undefined
}

const LATE_MS = 1500
const PRINT_EVERY = 100
const [index = '', mac = '', text = ''] = process.argv.slice(2)
const target = parseAddress(text)!
const source = mac as Mac
/** Another run has other senders, or its requests would count as retries. */
const offset = BigInt(Date.now() % 2 ** 23)

function arpRequester(): Requester {
  const first = parseAddress('10.0.0.1')!.value + offset
  return {
    socket: new PacketSocket(Number(index), ETHERTYPE_ARP, HOST_AND_BROADCAST),
    request: number => requestFrame(source, { family: 'ipv4', value: first + BigInt(number) }, target),
    answered(frame) {
      const { operation, targetIp, senderIp } = decodeArp(decodeFrame(frame).payload)
      if (operation !== REPLY || senderIp.value !== target.value) return undefined
      return { request: Number(targetIp.value - first), mac: decodeFrame(frame).source }
    },
  }
}

function ndpRequester(): Requester {
  const first = parseAddress('fe80::a5c:0:1')!.value + offset
  return {
    socket: new NdpSocket(Number(index)),
    request: number => requestFrame(source, { family: 'ipv6', value: first + BigInt(number) }, target),
    answered(frame) {
      const received = readFrame(frame)
      if (received?.packet.message.kind !== 'advertisement') return undefined
      if (received.packet.message.target !== target.value) return undefined
      return { request: Number(received.packet.destination - first), mac: received.frame.source }
    },
  }
}

const { socket, request, answered } = target.family === 'ipv4' ? arpRequester() : ndpRequester()
const answers: number[] = []
const macs = new Set<string>()
let replies = 0
const buffer = new Uint8Array(256)

function read(): void {
  for (let length = socket.receive(buffer); length >= 0; length = socket.receive(buffer)) {
    const answer = answered(buffer.slice(0, length))
    if (answer === undefined || answers[answer.request] === undefined) continue
    answers[answer.request]!++
    macs.add(answer.mac)
    if (++replies % PRINT_EVERY === 0) printStatistics()
  }
}

function printStatistics(): void {
  const counts: number[] = [0, 0, 0]
  for (const count of answers) counts[count] = (counts[count] ?? 0) + 1
  console.log(JSON.stringify({ answers: counts, macs: [...macs] } satisfies RequestStatistics))
}

const asking = setInterval(() => socket.send(request(answers.push(0) - 1)), 1)
const reading = setInterval(read, 5)
process.on('SIGTERM', () => {
  clearInterval(asking)
  setTimeout(() => {
    clearInterval(reading)
    read()
    printStatistics()
    socket.close()
  }, LATE_MS)
})
