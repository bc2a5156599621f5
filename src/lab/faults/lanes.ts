/**
 * Watches a failover at every place where it happens: heartbeats on the wire, the election, the client's ARP table, and
 * its requests.
 */
import { closeSync, existsSync, openSync, readSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { isInstalled } from '../host/tools.ts'
import type { Lab } from '../lab.ts'
import { Host } from '../network/machine.ts'
import { ArpTable } from './failover.ts'
import { Probe } from './probe.ts'

/** `at` is in milliseconds since 1970. */
export type LaneEvent =
  /** A speaker sent one to another. */
  | { readonly lane: 'heartbeat'; readonly at: number; readonly node: string }
  /** A speaker decided to announce the address. */
  | { readonly lane: 'election'; readonly at: number; readonly node: string }
  /** The client's ARP table has another node. */
  | { readonly lane: 'arp'; readonly at: number; readonly node: string }
  /** The client got an answer, or sent a request that failed later. */
  | { readonly lane: 'request'; readonly at: number; readonly error?: string }

const SEND_MS = 100
/** Log lines have whole seconds only. The time of an election is that of the file, before further lines change it. */
const READ_LOGS_MS = 10
const REQUEST_EVERY_MS = 50
const REQUEST_TIMEOUT_MS = 1000

/** The parts of a lab that another process can know. */
export type WatchedLab = Pick<Lab, 'client' | 'plan' | 'dir'>

/**
 * Sends what happened, several times a second, until the returned function is called. Without tcpdump there are no
 * heartbeats.
 */
export function watchLanes(lab: WatchedLab, address: string, send: (events: LaneEvent[]) => void): () => void {
  const events: LaneEvent[] = []
  const probe = new Probe(lab.client, `http://${address}/`, REQUEST_EVERY_MS, REQUEST_TIMEOUT_MS)
  const arp = new ArpTable(lab, address)
  // The client asks again who has the address, so that the first event says where its requests go.
  void lab.client.exec(['ip', 'neigh', 'flush', 'to', address, 'dev', 'eth0'])
  const stopHeartbeats = isInstalled('tcpdump') ? watchHeartbeats(lab, event => events.push(event)) : () => {}
  const logs = lab.plan.nodes.map(({ name }) => new SpeakerLog(lab.dir, name))
  const reading = setInterval(() => {
    for (const log of logs) if (log.announces(address)) events.push(log.event())
  }, READ_LOGS_MS)
  let nextHop: string | undefined
  const timer = setInterval(() => {
    const requests = probe.attempts.splice(0).map(({ sent, ended, error }): LaneEvent => {
      return error === undefined ? { lane: 'request', at: ended } : { lane: 'request', at: sent, error }
    })
    for (const change of arp.changes.splice(0)) {
      if (change.node !== nextHop) events.push({ lane: 'arp', ...change })
      nextHop = change.node
    }
    const batch = [...events.splice(0), ...requests]
    if (batch.length > 0) send(batch)
  }, SEND_MS)
  return () => {
    clearInterval(timer)
    clearInterval(reading)
    arp.stop()
    stopHeartbeats()
    void probe.stop()
  }
}

/** Reads them from the bridge that connects the nodes. */
function watchHeartbeats({ plan }: WatchedLab, found: (event: LaneEvent) => void): () => void {
  const bridge = new Host({ name: 'switch', netns: plan.switch, address: '', mac: '' })
  const capture = bridge.start(['tcpdump', '-i', 'br0', '-n', '-l', '-tt', 'udp', 'dst', 'port', '7947'])
  createInterface({ input: capture.stdout! }).on('line', line => {
    const [, seconds, address] = /^(\d+\.\d+) IP ([\d.]+)\.\d+ >/.exec(line) ?? []
    const node = plan.nodes.find(one => one.address === address)
    if (node !== undefined) found({ lane: 'heartbeat', at: Number(seconds) * 1000, node: node.name })
  })
  return () => void capture.kill('SIGKILL')
}

/** Finds the lines in which a speaker says that it announces an address. */
class SpeakerLog {
  readonly #node: string
  readonly #file: string
  #read: number

  constructor(dir: string, node: string) {
    this.#node = node
    this.#file = join(dir, 'logs', `speaker-${node}.log`)
    this.#read = this.#size()
  }

  /** Whether it said so since the last call. */
  announces(address: string): boolean {
    const size = this.#size()
    if (size <= this.#read) return false
    const bytes = Buffer.alloc(size - this.#read)
    const file = openSync(this.#file, 'r')
    readSync(file, bytes, 0, bytes.length, this.#read)
    closeSync(file)
    this.#read = size
    const lines = bytes.toString('utf8').split('\n')
    return lines.some(line => line.includes('"event":"serviceAnnounced"') && line.includes(`"${address}"`))
  }

  event(): LaneEvent {
    return { lane: 'election', at: statSync(this.#file).mtimeMs, node: this.#node }
  }

  #size(): number {
    return existsSync(this.#file) ? statSync(this.#file).size : 0
  }
}
