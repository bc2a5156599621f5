/**
 * `pods/NAME/portforward` over a WebSocket (v4.channel.k8s.io). Each message begins with its channel, data or error;
 * the first message of each channel is the port. The server itself connects to the Pod's address, since there is no
 * kubelet.
 */
import type { IncomingMessage } from 'node:http'
import { connect, type Socket } from 'node:net'
import type { Duplex } from 'node:stream'
import { type WebSocket, WebSocketServer } from 'ws'
import { badRequest } from './errors.ts'
import { type KubeJson, valueAt } from './object.ts'

const PROTOCOL = 'v4.channel.k8s.io'
const [DATA, ERROR] = [0, 1]

const server = new WebSocketServer({
  noServer: true,
  handleProtocols: offered => (offered.has(PROTOCOL) ? PROTOCOL : false),
})

/** Forwards one port. @throws ApiError */
export function forwardPort(pod: KubeJson, query: URLSearchParams, request: IncomingMessage, socket: Duplex): void {
  const port = Number(query.get('ports'))
  if (!Number.isInteger(port) || port < 1 || port > 65535) throw badRequest('query parameter "ports" must be one port')
  const host = String(valueAt(pod, 'status.podIP') ?? '')
  if (host === '') throw badRequest(`pod ${pod.metadata.name} does not have a host assigned`)
  server.handleUpgrade(request, socket, Buffer.alloc(0), client => {
    for (const channel of [DATA, ERROR]) client.send(Buffer.of(channel, port & 0xff, port >> 8))
    join(client, connect(port, host))
  })
}

function join(client: WebSocket, inside: Socket): void {
  inside.on('data', (chunk: Buffer) => client.send(Buffer.concat([Buffer.of(DATA), chunk])))
  inside.on('error', ({ message }) => {
    const text = `error forwarding port: ${message.replace('ECONNREFUSED', 'connection refused')}`
    client.send(Buffer.concat([Buffer.of(ERROR), Buffer.from(text)]))
  })
  inside.on('close', () => client.close())
  client.on('message', message => {
    const [channel, content] = [(message as Buffer)[0], (message as Buffer).subarray(1)]
    if (channel === DATA) inside.write(content)
  })
  client.on('close', () => inside.destroy())
  client.on('error', () => inside.destroy())
}
