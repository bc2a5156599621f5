/** /healthz and /readyz. */
import type { Server } from 'node:http'
import type { Logger, Task } from '../../ports/index.ts'
import { type Answer, close, listen, openServer } from './server.ts'

/** True, or a sentence that says what is missing. The sentence is logged, but not sent to clients. */
export type HealthCheck = () => true | string
export type HealthChecks = Readonly<Record<string, HealthCheck>>

export interface ProbeOptions {
  readonly port: number
  /** Default: all addresses. */
  readonly host?: string
  readonly log: Logger
  /** The checks of `/readyz`, by name. `/healthz` only shows that the process answers. */
  readonly readyz: HealthChecks
  /** Further GET handlers by path. They need no authorisation. */
  readonly routes?: Readonly<Record<string, (query: URLSearchParams) => Promise<Answer>>>
}

interface Line {
  readonly name: string
  readonly state: 'ok' | 'excluded' | 'failed'
}

export class ProbeServer implements Task {
  readonly name = 'probes'
  readonly #options: ProbeOptions
  readonly server: Server
  #port = 0
  #lastProblems = ''

  constructor(options: ProbeOptions) {
    this.#options = options
    this.server = openServer(
      async url => (await options.routes?.[url.pathname]?.(url.searchParams)) ?? this.#answer(url),
    )
  }

  /** The port in use, if 0 was requested. */
  get port(): number {
    return this.#port
  }

  async start(): Promise<void> {
    this.#port = await listen(this.server, this.#options.port, this.#options.host)
  }

  async stop(): Promise<void> {
    await close(this.server)
  }

  #answer({ pathname, searchParams }: URL): Answer {
    const [, probe = '', check = ''] = pathname.split('/')
    if (pathname.split('/').length > 3 || (probe !== 'healthz' && probe !== 'readyz')) return notFound()
    const checks = probe === 'readyz' ? this.#options.readyz : {}
    if (check === '' || check === probe) return this.#aggregate(probe, checks, searchParams)
    if (!Object.hasOwn(checks, check)) return notFound()
    return checks[check]!() === true ? { body: 'ok' } : { status: 500, body: 'internal server error: reason withheld' }
  }

  #aggregate(probe: string, checks: HealthChecks, query: URLSearchParams): Answer {
    const exclude = new Set(query.getAll('exclude').filter(Boolean))
    const problems = problemsOf(checks, exclude)
    this.#report(probe, problems)
    const failed = problems.size > 0
    if (!failed && !query.has('verbose')) return { body: 'ok' }
    const lines = linesOf(probe, checks, exclude, problems).map(formatLine)
    const known = [probe, ...Object.keys(checks)]
    const unknown = [...exclude].filter(name => !known.includes(name)).map(name => `"${name}"`)
    if (unknown.length > 0)
      lines.push(`warn: some health checks cannot be excluded: no matches for ${unknown.join(', ')}`)
    lines.push(`healthz check ${failed ? 'failed' : 'passed'}`) // upstream uses this word for both probes
    return { status: failed ? 500 : 200, body: `${lines.join('\n')}\n` }
  }

  /** Logs changes only, because there is a probe every few seconds. */
  #report(probe: string, problems: ReadonlyMap<string, string>): void {
    if (probe !== 'readyz') return
    const text = [...problems].map(([name, problem]) => `${name}: ${problem}`).join('; ')
    if (text === this.#lastProblems) return
    this.#lastProblems = text
    if (text === '') this.#options.log.info({ op: 'readyz', msg: 'ready' })
    else this.#options.log.info({ op: 'readyz', msg: 'not ready', reason: text })
  }
}

function problemsOf(checks: HealthChecks, exclude: ReadonlySet<string>): Map<string, string> {
  const problems = new Map<string, string>()
  for (const [name, check] of Object.entries(checks)) {
    const answer = exclude.has(name) || check()
    if (answer !== true) problems.set(name, answer)
  }
  return problems
}

/** Successful checks are summarised in the probe's own line. Excluded and failed ones have a line each. */
function linesOf(
  probe: string,
  checks: HealthChecks,
  exclude: ReadonlySet<string>,
  problems: ReadonlyMap<string, string>,
) {
  const own: Line = { name: probe, state: exclude.has(probe) ? 'excluded' : problems.size > 0 ? 'failed' : 'ok' }
  const named = Object.keys(checks)
    .filter(name => exclude.has(name) || problems.has(name))
    .map((name): Line => ({ name, state: problems.has(name) ? 'failed' : 'excluded' }))
  return [...named, own].sort((a, b) => (a.name < b.name ? -1 : 1))
}

function formatLine({ name, state }: Line): string {
  if (state === 'failed') return `[-]${name} failed: reason withheld`
  return state === 'excluded' ? `[+]${name} excluded: ok` : `[+]${name} ok`
}

function notFound(): Answer {
  return { status: 404, body: '404 page not found\n' }
}
