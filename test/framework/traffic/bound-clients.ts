/** Clients that kube-proxy binds to a Pod: by a UDP flow, or by `ClientIP` affinity. Each Pod answers with its name. */
import { createSocket } from 'node:dgram'
import { connect } from 'node:net'
import { until } from '../until.ts'

/** With so many, it is all but certain that each of three Pods has one. */
const UDP_FLOWS = 16
const INTERVAL_MS = 500
const TIMEOUT_MS = 900

interface Client {
  /** The Pods that have answered. */
  readonly pods: Set<string>
  send(): void
  close?(): void
}

export class BoundClients {
  readonly #clients: readonly Client[]
  readonly #timer: NodeJS.Timeout

  /** Each flow keeps its port. They are spread over the addresses. */
  static udpFlows(addresses: readonly string[]): Promise<BoundClients> {
    const flows = Array.from({ length: UDP_FLOWS }, (_, i) => udpFlow(addresses[i % addresses.length]!))
    return new BoundClients(flows).#whenAnswered(`UDP flows to ${addresses.join(', ')}`)
  }

  /** Each request is a new connection. The source addresses must be this host's own. */
  static withAffinity(address: string, sources: readonly string[]): Promise<BoundClients> {
    const clients = sources.map(source => affinityClient(address, source))
    return new BoundClients(clients).#whenAnswered(`clients of ${address}`)
  }

  private constructor(clients: readonly Client[]) {
    this.#clients = clients
    this.#timer = setInterval(() => {
      for (const client of clients) client.send()
    }, INTERVAL_MS).unref()
  }

  /** How many clients have gone to another Pod. */
  get moved(): number {
    return this.#clients.filter(({ pods }) => pods.size > 1).length
  }

  stop(): void {
    clearInterval(this.#timer)
    for (const client of this.#clients) client.close?.()
  }

  async #whenAnswered(what: string): Promise<BoundClients> {
    await until(() => this.#clients.every(({ pods }) => pods.size > 0), `an answer for all ${what}`)
    return this
  }
}

function udpFlow(address: string): Client {
  const pods = new Set<string>()
  const socket = createSocket(address.includes(':') ? 'udp6' : 'udp4', name => pods.add(String(name))).unref()
  socket.on('error', () => {}) // a lost datagram does not end a flow
  return {
    pods,
    send: () => socket.send('?', 80, address),
    close: () => socket.close(),
  }
}

function affinityClient(host: string, localAddress: string): Client {
  const pods = new Set<string>()
  function send(): void {
    const socket = connect({ host, port: 80, localAddress, timeout: TIMEOUT_MS })
    socket.once('data', name => pods.add(String(name)))
    socket.on('timeout', () => socket.destroy())
    socket.on('error', () => {}) // a failed request does not end the affinity
  }
  return { pods, send }
}
