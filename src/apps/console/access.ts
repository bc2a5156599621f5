/**
 * Decides who may use the page. Other users of the machine can open the port too, and pages of other sites can send
 * requests to it, so the address contains a token that works once. It is exchanged for a cookie that only this page
 * gets.
 */
import { randomBytes, timingSafeEqual } from 'node:crypto'
import type { IncomingMessage } from 'node:http'

export type Admission =
  | { readonly kind: 'page' /** Relative to the page's folder, e.g. `events`. */; readonly file: string }
  | { readonly kind: 'login'; readonly location: string; readonly cookie: string }
  | { readonly kind: 'refused'; readonly why: string }

const COOKIE = 'metallb-console'

export class PageAccess {
  /**
   * Browsers send cookies to every port of a host. They send this one only to this folder, which others cannot guess.
   */
  readonly folder = `/${secret()}/`
  readonly #cookie = secret()
  readonly #onLogin: () => void
  #token = secret()

  /** `onLogin` is called when a token was used. `query` has the next one. */
  constructor(onLogin: () => void) {
    this.#onLogin = onLogin
  }

  /** What follows the address of the server. */
  get query(): string {
    return `/?token=${this.#token}`
  }

  /** `port` is that of the server. */
  admit({ url = '/', headers, method }: Pick<IncomingMessage, 'url' | 'headers' | 'method'>, port: number): Admission {
    // Another name that leads here would let a page of that name read the answers (DNS rebinding).
    const hosts = [`127.0.0.1:${port}`, `localhost:${port}`]
    if (!hosts.includes(headers.host ?? '')) return refused(`This server answers only as ${hosts[0]}.`)
    const origin = headers.origin ?? (method === 'GET' ? undefined : 'none')
    if (origin !== undefined && !hosts.some(host => origin === `http://${host}`))
      return refused('Pages of other sites may not use this server.')
    const target = URL.parse(url, 'http://localhost')
    if (target === null) return refused(HOW)
    const { pathname, searchParams } = target
    if (pathname === '/' && method === 'GET') return this.#login(searchParams.get('token') ?? '')
    const isOurs = pathname.startsWith(this.folder) && isSame(cookieIn(headers.cookie), this.#cookie)
    return isOurs ? { kind: 'page', file: pathname.slice(this.folder.length) } : refused(HOW)
  }

  #login(token: string): Admission {
    if (!isSame(token, this.#token)) return refused(HOW)
    this.#token = secret()
    this.#onLogin()
    // With Strict, a browser that comes from a file would not send the cookie after the redirect.
    const cookie = `${COOKIE}=${this.#cookie}; Path=${this.folder}; HttpOnly; SameSite=Lax`
    return { kind: 'login', location: this.folder, cookie }
  }
}

const HOW = 'Open the last address that metallbctl ui has printed. Each address works once.'

const refused = (why: string): Admission => ({ kind: 'refused', why })

function secret(): string {
  return randomBytes(16).toString('hex')
}

function cookieIn(header = ''): string {
  return new RegExp(`(?:^|; )${COOKIE}=([^;]*)`).exec(header)?.[1] ?? ''
}

function isSame(given: string, expected: string): boolean {
  const [a, b] = [Buffer.from(given), Buffer.from(expected)]
  return a.length === b.length && timingSafeEqual(a, b)
}
