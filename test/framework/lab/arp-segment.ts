// An Ethernet segment for the ARP tests. The bridge and each node have their own namespaces; the test process is the
// client.
import { type ChildProcess, execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { extname } from 'node:path'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import { NetlinkReader } from '../../../src/adapters/linux/netlink/reader.ts'
import { HOST_AND_BROADCAST, PacketSocket } from '../../../src/adapters/linux/sockets/packet-socket.ts'
import { formatAddress, type Mac, parseAddress } from '../../../src/core/ip/index.ts'
import { waitFor } from '../../../src/lab/wait.ts'
import { type ArpPacket, decodeArp, encodeArp, REQUEST } from '../../../src/protocols/arp/index.ts'
import { decodeFrame, ETHERTYPE_ARP, encodeFrame } from '../../../src/protocols/ethernet/index.ts'
import { ROUNDS_MS } from '../../../src/protocols/responder/index.ts'
import type { Command } from './arp-node.ts'
import { enterFreshNetwork } from './fresh-network.ts'

/** `npm run test:kernel` runs both files as bundles. */
const PROGRAM = fileURLToPath(new URL(`./arp-node${extname(import.meta.url)}`, import.meta.url))
export const BRIDGE = `l2e${process.pid}br`
const CLIENT_IP = '10.77.0.35'
const BROADCAST = 'ff:ff:ff:ff:ff:ff' as Mac
const NOBODY = '00:00:00:00:00:00' as Mac

const made: string[] = []
const running = new Set<ChildProcess>()

export function ip(...words: string[]): void {
  execFileSync('ip', words.join(' ').split(' '), { stdio: ['ignore', 'ignore', 'inherit'] })
}

/** Creates the segment and moves this process into a new namespace as its client. Must be called first, and once. */
export function buildSegment(): void {
  enterFreshNetwork()
  addNamespace(BRIDGE)
  ip('-n', BRIDGE, 'link add br0 type bridge mcast_snooping 0')
  ip('-n', BRIDGE, 'link set br0 up')
  ip('link add eth0 type veth peer name client netns', BRIDGE)
  ip('-n', BRIDGE, 'link set client master br0 up')
  ip('addr add', `${CLIENT_IP}/24 dev eth0`)
  ip('link set eth0 up')
}

export async function tearDown(): Promise<void> {
  for (const child of running) child.kill('SIGKILL')
  await Promise.all([...running].map(child => once(child, 'exit')))
  for (const name of made.reverse()) ip('netns del', name)
}

function addNamespace(name: string): void {
  ip('netns add', name)
  made.push(name)
}

export class Node {
  readonly namespace: string
  readonly child: ChildProcess
  readonly lines: Record<string, unknown>[] = []
  readonly #port: string

  private constructor(namespace: string, port: string, child: ChildProcess) {
    this.namespace = namespace
    this.#port = port
    this.child = child
    running.add(child)
    child.on('exit', () => running.delete(child))
    createInterface({ input: child.stdout! }).on('line', line => this.lines.push(JSON.parse(line)))
  }

  /** `wrapper`: a command prefix, for example to drop capabilities. */
  static async start(name: string, options: { wrapper?: string[]; worker?: URL; env?: object } = {}): Promise<Node> {
    const namespace = `l2e${process.pid}${name}`
    if (!made.includes(namespace)) {
      addNamespace(namespace)
      Node.#addInterface(namespace, 'eth0', `port-${name}`)
    }
    const words = ['netns', 'exec', namespace, ...(options.wrapper ?? []), process.execPath, PROGRAM]
    if (options.worker !== undefined) words.push(options.worker.href)
    const env = { ...process.env, ...options.env }
    const child = spawn('ip', words, { stdio: ['pipe', 'pipe', process.env.ARP_DEBUG ? 'inherit' : 'ignore'], env })
    const node = new Node(namespace, `port-${name}`, child)
    await node.line(line => line.ready === true)
    return node
  }

  static #addInterface(namespace: string, name: string, port: string): void {
    // Runs in the node's namespace, because before Linux 6.13 the name must also be free where the command runs.
    ip('-n', namespace, 'link add', name, 'type veth peer name', port, 'netns', BRIDGE)
    ip('-n', BRIDGE, 'link set', port, 'master br0 up')
    ip('-n', namespace, 'link set', name, 'up')
  }

  addInterface(name: string): void {
    Node.#addInterface(this.namespace, name, `${this.#port}${name}`)
  }

  /** Runs `ip link set …` in the node's namespace. */
  setLink(...words: string[]): void {
    ip('-n', this.namespace, 'link set', ...words)
  }

  mac(name = 'eth0'): Mac {
    const out = execFileSync('ip', ['-n', this.namespace, '-j', 'link', 'show', name], { encoding: 'utf8' })
    return (JSON.parse(out) as { address: Mac }[])[0]!.address
  }

  send(command: Command): void {
    this.child.stdin!.write(`${JSON.stringify(command)}\n`)
  }

  async update(...table: [ip: string, interfaces: 'all' | string[]][]): Promise<void> {
    const from = this.lines.length
    this.send({ do: 'update', table })
    await this.line(line => line.applied === table.length, from)
  }

  /** Waits for the first output line from index `from` on that matches. */
  line(matches: (line: Record<string, unknown>) => boolean, from = 0): Promise<Record<string, unknown>> {
    return waitFor(() => this.lines.slice(from).find(matches), `a line of ${this.namespace}`)
  }

  logged(event: string, from = 0): Promise<Record<string, unknown>> {
    return this.line(line => (line.fields as { event?: string } | undefined)?.event === event, from)
  }
}

/** Sends and receives ARP packets on an interface of the client. */
export class Client {
  readonly received: ArpPacket[] = []
  readonly #socket: PacketSocket
  readonly #mac: Mac
  readonly #buffer = new Uint8Array(128)

  constructor(name = 'eth0') {
    const reader = new NetlinkReader()
    const { index, mac } = reader.current().find(link => link.name === name)!
    reader.close()
    this.#mac = mac!
    this.#socket = new PacketSocket(index, ETHERTYPE_ARP, HOST_AND_BROADCAST)
  }

  listen(): ArpPacket[] {
    for (let length = this.#socket.receive(this.#buffer); length >= 0; length = this.#socket.receive(this.#buffer))
      this.received.push(decodeArp(decodeFrame(this.#buffer.slice(0, length)).payload))
    return this.received
  }

  /** Discards the packets received so far. */
  clear(): void {
    this.listen()
    this.received.length = 0
  }

  /** Sends a packet, with a VLAN tag (IEEE 802.1Q) if `vlan` is given. */
  send(packet: ArpPacket, vlan?: number): void {
    const ends = { destination: BROADCAST, source: packet.senderMac, etherType: ETHERTYPE_ARP }
    const frame = encodeFrame({ ...ends, payload: encodeArp(packet) })
    const tag = vlan === undefined ? [] : [0x81, 0x00, vlan >> 8, vlan & 255]
    this.#socket.send(Uint8Array.of(...frame.subarray(0, 12), ...tag, ...frame.subarray(12)))
  }

  sendRequest(text: string, vlan?: number): void {
    const ends = { senderIp: parseAddress(CLIENT_IP)!, targetMac: NOBODY, targetIp: parseAddress(text)! }
    this.send({ operation: REQUEST, senderMac: this.#mac, ...ends }, vlan)
  }

  close(): void {
    this.#socket.close()
  }

  /** The MAC addresses that replied to this client for the address. */
  answers(text: string): Mac[] {
    const mine = this.listen().filter(
      ({ targetMac, senderIp }) => targetMac === this.#mac && formatAddress(senderIp) === text,
    )
    return mine.map(({ senderMac }) => senderMac)
  }

  /** The MAC addresses that sent gratuitous ARP for the address. */
  gratuitous(text: string): Mac[] {
    const packets = this.listen().filter(
      ({ targetMac, senderIp }) => targetMac === BROADCAST && formatAddress(senderIp) === text,
    )
    return packets.map(({ senderMac }) => senderMac)
  }

  /**
   * Calls `announce`, and waits for the last round of gratuitous ARP for the address. The limit of frames decides how
   * many come before it, so the round is known by its time.
   */
  async untilLastRound(text: string, announce: () => Promise<unknown>): Promise<void> {
    const lastRoundAt = performance.now() + ROUNDS_MS.at(-1)!
    await announce()
    let earlier = 0
    await waitFor(() => {
      const count = this.gratuitous(text).length
      if (performance.now() < lastRoundAt) earlier = count
      return count > earlier
    }, `the last round of ${text}`)
  }

  /** Repeats requests until a reply arrives. */
  resolve(text: string): Promise<Mac> {
    this.clear()
    return this.resolveMore(text)
  }

  /** The same, without discarding earlier packets. */
  resolveMore(text: string): Promise<Mac> {
    return waitFor(() => {
      this.sendRequest(text)
      return this.answers(text)[0]
    }, `a reply for ${text}`)
  }
}
