/** A GET request to kube-proxy. Node's HTTP client would cost an idle speaker more CPU time and memory. */
import type { Clock, StreamPort, StreamTarget } from '../../../ports/index.ts'

export type HttpResult =
  | { readonly status: number; readonly body: string }
  | { readonly error: string; readonly code?: string }

export type HttpGet = (target: StreamTarget, path: string) => Promise<HttpResult>

const TIMEOUT_MS = 2000
/** kube-proxy's metrics have about 100 KB. */
const MAX_BYTES = 1_000_000
/** A call takes only so many arguments. */
const PIECE_BYTES = 4096

/** With HTTP/1.0 the body is not chunked, and ends with the connection (RFC 1945 section 7.2.2). */
export function httpGet(streams: StreamPort, clock: Clock): HttpGet {
  return (target, path) =>
    new Promise(resolve => {
      let text = ''
      const end = (error: string, code?: string) => {
        timer.cancel()
        stream.destroy()
        resolve(responseIn(text) ?? { error, ...(code && { code }) })
      }
      const timer = clock.after(TIMEOUT_MS, () => end(`no answer within ${TIMEOUT_MS / 1000} s`))
      const stream = streams.connect(target, {
        connected: () => void stream.write(Uint8Array.from(`GET ${path} HTTP/1.0\r\n\r\n`, one => one.charCodeAt(0))),
        data: bytes => {
          for (let at = 0; at < bytes.length; at += PIECE_BYTES)
            text += String.fromCharCode(...bytes.subarray(at, at + PIECE_BYTES))
          if (text.length >= MAX_BYTES) end('the answer is too long')
        },
        drained: () => {},
        closed: (message, code) => end(text === '' ? message : 'the answer is not HTTP', code),
      })
    })
}

function responseIn(text: string): HttpResult | undefined {
  const [, status, body] = /^HTTP\/1\.[01] (\d{3}).*?\r\n\r\n(.*)$/s.exec(text) ?? []
  return body === undefined ? undefined : { status: Number(status), body }
}
