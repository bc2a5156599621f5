/**
 * Connects to a port of a Pod through the API server and the kubelet, like `kubectl port-forward`.
 *
 * Each message starts with its channel: 0 for data, 1 for error messages. The first two bytes of each channel are the
 * port.
 */
import { Duplex } from 'node:stream'
import type { WebSocket } from 'ws'
import { pods } from '../../api/index.ts'
import type { ObjectRef } from '../../core/kubernetes/object.ts'
import type { Connection } from './connection.ts'
import { objectPath } from './paths.ts'
import { CHANNELS, openWebSocket } from './websocket.ts'

const DATA = 0
const PORT_BYTES = 2

/** The kubelet connects to `localhost` in the Pod's network. Rejects with a KubeError if the API server refuses. */
export async function forwardPort(connection: Connection, pod: ObjectRef, port: number): Promise<Duplex> {
  const path = `${objectPath(pods, pod, 'portforward')}?ports=${port}`
  return new ForwardedPort(await openWebSocket(connection, path, CHANNELS), port)
}

class ForwardedPort extends Duplex {
  readonly #socket: WebSocket
  readonly #port: number
  /** How many bytes of the port number are still missing, by channel. */
  readonly #skip = [PORT_BYTES, PORT_BYTES]

  constructor(socket: WebSocket, port: number) {
    super()
    this.#socket = socket
    this.#port = port
    socket.on('message', message => this.#take(message as Buffer))
    socket.on('error', error => this.destroy(error))
    socket.on('close', () => this.push(null))
  }

  override _read(): void {
    this.#socket.resume()
  }

  override _write(chunk: Buffer, _encoding: string, done: (error?: Error) => void): void {
    this.#socket.send(Buffer.concat([Buffer.of(DATA), chunk]), done)
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.#socket.terminate()
    done(error)
  }

  #take(message: Buffer): void {
    const channel = message[0] ?? DATA
    const skipped = Math.min(this.#skip[channel] ?? 0, message.length - 1)
    this.#skip[channel]! -= skipped
    const content = message.subarray(1 + skipped)
    if (content.length === 0) return
    if (channel !== DATA) this.destroy(failure(content.toString(), this.#port))
    else if (!this.push(content)) this.#socket.pause()
  }
}

/** The container runtime reports a closed port in 400 characters, most of them IDs. */
function failure(message: string, port: number): Error {
  return new Error(/connection refused/i.test(message) ? `nothing listens on port ${port} of its Pod` : message)
}
