/** Clients that an ingress controller binds to a Pod by a cookie. Like browsers, they accept a new cookie. */
import { once } from 'node:events'
import { get } from 'node:http'
import { text } from 'node:stream/consumers'
import { until } from '../until.ts'

const INTERVAL_MS = 1000
const TIMEOUT_MS = 2000

interface Session {
  cookie: string
  /** Each Pod answers with a page of its own. */
  readonly pages: Set<string>
}

export class StickySessions {
  readonly #sessions: readonly Session[]
  readonly #timer: NodeJS.Timeout

  /** Opens sessions until each of so many Pods has one. */
  static async open(host: string, pods: number): Promise<StickySessions> {
    const byPage = new Map<string, Session>()
    await until(async () => {
      const session = { cookie: '', pages: new Set<string>() }
      await visit(host, session)
      if (session.cookie !== '') for (const page of session.pages) byPage.set(page, session)
      return byPage.size === pods
    }, `a session with each Pod behind ${host}`)
    return new StickySessions(host, [...byPage.values()])
  }

  private constructor(host: string, sessions: readonly Session[]) {
    this.#sessions = sessions
    this.#timer = setInterval(() => {
      for (const session of sessions) void visit(host, session)
    }, INTERVAL_MS)
  }

  /** How many sessions have gone to another Pod. */
  get moved(): number {
    return this.#sessions.filter(({ pages }) => pages.size > 1).length
  }

  stop(): void {
    clearInterval(this.#timer)
  }
}

async function visit(host: string, session: Session): Promise<void> {
  const headers = { cookie: session.cookie }
  const request = get({ host, headers, agent: false, signal: AbortSignal.timeout(TIMEOUT_MS) })
  request.on('error', () => {})
  try {
    const [response] = await once(request, 'response')
    const page = await text(response)
    if (response.statusCode !== 200) return
    session.cookie = response.headers['set-cookie']?.[0].split(';')[0] ?? session.cookie
    session.pages.add(page)
  } catch {
    // A failed request does not end a session.
  }
}
