/** A webhook server for tests. It records the reviews that it receives over TLS and responds as the test defines. */
import { once } from 'node:events'
import { createServer, type Server } from 'node:https'
import type { AddressInfo } from 'node:net'
import { formatJson, parseJson } from '../../adapters/system/json.ts'
import type { Fields } from '../../core/collections/fields.ts'
import { createPki } from './pki.ts'

/** Returns the fields of the review's `response` besides the uid. `httpStatus` sets the HTTP status instead. */
export type StubAnswer = (request: Fields, path: string) => Fields | Promise<Fields>

export class WebhookStub {
  /** The `request` of each review received. */
  readonly requests: Fields[] = []
  /** The value for `clientConfig.caBundle`. */
  readonly caBundle: string
  answer: StubAnswer = () => ({ allowed: true })
  readonly #server: Server

  /** `name`: the host name in the certificate, besides 127.0.0.1. */
  static async start(name = 'hook.default.svc'): Promise<WebhookStub> {
    const { ca, serving } = await createPki([name, '127.0.0.1'])
    const stub = new WebhookStub(Buffer.from(ca.certPem).toString('base64'), {
      cert: serving.certPem,
      key: serving.keyPem,
    })
    stub.#server.listen(0, '127.0.0.1')
    await once(stub.#server, 'listening')
    return stub
  }

  private constructor(caBundle: string, keys: { cert: string; key: string }) {
    this.caBundle = caBundle
    this.#server = createServer(keys, async (incoming, response) => {
      let text = ''
      for await (const chunk of incoming) text += chunk
      const { request, ...head } = parseJson(text) as { request: Fields } & Fields
      this.requests.push(request)
      const { httpStatus = 200, ...answer } = await this.answer(request, incoming.url!)
      response.writeHead(Number(httpStatus), { 'content-type': 'application/json' })
      response.end(formatJson({ ...head, response: { uid: request.uid, ...answer } }))
    })
  }

  get port(): number {
    return (this.#server.address() as AddressInfo).port
  }

  get url(): string {
    return `https://127.0.0.1:${this.port}`
  }

  async stop(): Promise<void> {
    const closed = once(this.#server, 'close')
    this.#server.close()
    this.#server.closeAllConnections()
    await closed
  }
}

/** A response to ConversionReviews that applies `change` to each object. */
export function converting(change: (object: Fields, apiVersion: string) => Fields): StubAnswer {
  return ({ objects, desiredAPIVersion }) => ({
    result: { status: 'Success' },
    convertedObjects: (objects as Fields[]).map(object => ({
      ...change(object, String(desiredAPIVersion)),
      apiVersion: desiredAPIVersion,
    })),
  })
}
