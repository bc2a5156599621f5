/**
 * Limits the connections of a server. Node's `maxConnections` refuses the new one, so idle connections could lock out
 * kubelet's probes. Here the one that has been idle for the longest time is closed instead.
 */
import type { IncomingMessage, Server, ServerResponse } from 'node:http'
import type { Socket } from 'node:net'

interface Connection {
  readonly socket: Socket
  readonly endpoints: string
  runningRequests: number
}

export class OpenConnections {
  readonly #max: number
  /** In the order in which they were opened or last answered. */
  readonly #open = new Set<Connection>()

  constructor(server: Server, max: number) {
    this.#max = max
    server.on('connection', socket => this.#add(socket))
    server.on('request', (request, response) => this.#follow(request, response))
  }

  closeAll(): void {
    for (const connection of this.#open) this.#close(connection)
  }

  #add(socket: Socket): void {
    if (this.#open.size >= this.#max) this.#makeRoom()
    const connection = { socket, endpoints: endpointsOf(socket), runningRequests: 0 }
    this.#open.add(connection)
    socket.once('close', () => this.#open.delete(connection))
  }

  /** If none is idle, the oldest goes all the same: a client that reads no answers would stay busy for ever. */
  #makeRoom(): void {
    const all = [...this.#open]
    this.#close(all.find(({ runningRequests }) => runningRequests === 0) ?? all[0]!)
  }

  #follow(request: IncomingMessage, response: ServerResponse): void {
    // With TLS, the request has another socket object than the one that was accepted.
    const endpoints = endpointsOf(request.socket)
    const connection = [...this.#open].find(one => one.endpoints === endpoints)
    if (connection === undefined) return
    connection.runningRequests++
    response.once('close', () => {
      connection.runningRequests--
      if (this.#open.delete(connection)) this.#open.add(connection)
    })
  }

  #close(connection: Connection): void {
    this.#open.delete(connection)
    connection.socket.destroy()
  }
}

function endpointsOf({ remoteAddress, remotePort, localAddress }: Socket): string {
  return `${remoteAddress} ${remotePort} ${localAddress}`
}
