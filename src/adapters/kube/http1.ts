/** HTTP/1.1 for plain HTTP and servers without HTTP/2: one connection per running request, reused afterwards. */
import type { Agent, ClientRequest, IncomingMessage } from 'node:http'
import type { RequestOptions } from 'node:https'
import { http, https } from '../system/node-http.ts'
import { endOnAbort, type RequestSignal } from './abort.ts'
import type { Access, Identity } from './access.ts'
import { readText } from './body.ts'
import {
  type Answer,
  type Carrier,
  hostOf,
  type Message,
  type Reply,
  RetirementListeners,
  TCP_KEEPALIVE_MS,
} from './carrier.ts'

export class Http1Connections implements Carrier {
  readonly usable = true
  readonly #access: Access
  readonly #agent: Agent
  readonly #target: RequestOptions
  readonly #request: typeof https.request
  readonly #watches = new RetirementListeners()

  constructor(access: Access, { cert, key }: Identity, agent: Agent) {
    const { server } = access
    this.#access = access
    this.#agent = agent
    this.#target = { cert, key, host: hostOf(server), port: server.port, agent }
    this.#request = server.protocol === 'https:' ? https.request : http.request
  }

  async send(message: Message, signal: RequestSignal): Promise<Reply> {
    const { method, path, headers, body } = message
    signal.throwIfAborted()
    const trust = this.#access.tls as RequestOptions // read each time, because the CA may change
    const outgoing = this.#request({ ...trust, ...this.#target, method, path, headers })
    endOnAbort(outgoing, signal, error => outgoing.destroy(error))
    this.#watches.add(outgoing, message)
    const answer = await exchange(outgoing, body)
    return { status: answer.statusCode ?? 0, headers: answer.headers, body: answer }
  }

  async fetch(message: Message, signal: RequestSignal, maxBytes: number): Promise<Answer> {
    const { status, headers, body } = await this.send(message, signal)
    return { status, headers, text: await readText(body, maxBytes) }
  }

  /** Retires all connections: they may lead to the server that does not answer, and no ping can check that. */
  suspect(): void {
    this.#watches.notify('replaced')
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
