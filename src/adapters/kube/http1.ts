/** HTTP/1.1 for plain HTTP and proxies: one connection per running request, reused afterwards. */
import type { Agent, ClientRequest, IncomingMessage } from 'node:http'
import type { RequestOptions } from 'node:https'
import { http, https } from '../system/node-http.ts'
import { endOnAbort, type RequestSignal } from './abort.ts'
import type { Access, Identity } from './access.ts'
import { readText } from './body.ts'
import { type Answer, type Carrier, hostOf, type Message, type Reply, TCP_KEEPALIVE_MS } from './carrier.ts'

export class Http1Connections implements Carrier {
  readonly usable = true
  readonly #agent: Agent
  readonly #target: RequestOptions
  readonly #request: typeof https.request

  constructor({ server, tls }: Access, { cert, key }: Identity, agent: Agent) {
    this.#agent = agent
    this.#target = { ...tls, cert, key, host: hostOf(server), port: server.port, agent } as RequestOptions
    this.#request = server.protocol === 'https:' ? https.request : http.request
  }

  async send({ method, path, headers, body }: Message, signal: RequestSignal): Promise<Reply> {
    signal.throwIfAborted()
    const outgoing = this.#request({ ...this.#target, method, path, headers })
    endOnAbort(outgoing, signal, error => outgoing.destroy(error))
    const answer = await exchange(outgoing, body)
    return { status: answer.statusCode ?? 0, headers: answer.headers, body: answer }
  }

  async fetch(message: Message, signal: RequestSignal, maxBytes: number): Promise<Answer> {
    const { status, headers, body } = await this.send(message, signal)
    return { status, headers, text: await readText(body, maxBytes) }
  }

  /** Closes idle connections, because they lead to the same server as the one that does not answer. */
  suspect(): void {
    for (const socket of Object.values(this.#agent.freeSockets).flatMap(list => list ?? [])) socket.destroy()
  }

  close(): void {
    this.suspect()
    this.#agent.on('free', socket => socket.destroy())
  }
}

function exchange(outgoing: ClientRequest, body: string | undefined): Promise<IncomingMessage> {
  return new Promise((resolve, reject) => {
    outgoing.on('error', reject)
    outgoing.on('socket', socket => socket.setKeepAlive(true, TCP_KEEPALIVE_MS))
    outgoing.on('response', answer => {
      answer.on('error', () => {}) // the reader gets the error too, if there still is one
      resolve(answer)
    })
    outgoing.end(body)
  })
}
