/** A client that sends 15 requests a second to one application behind an ingress controller. */
import { type Attempt, Probe } from '../../../src/lab/index.ts'
import { client, plan } from '../../framework/kubernetes/cluster.ts'
import { until } from '../../framework/until.ts'

const INTERVAL_MS = 67
const TIMEOUT_MS = 5000
/** A request that has waited for the guide's dial timeout takes at least this long. */
const SLOW_MS = 500
/** Traefik takes the Pods in turn, so with a dead one the requests of this time do not all succeed. */
const QUIET_MS = 3000

const hasFailed = ({ error }: Attempt) => error !== undefined
const isSlow = (attempt: Attempt) => !hasFailed(attempt) && attempt.ended - attempt.sent >= SLOW_MS

export class IngressClient extends Probe {
  readonly name: string
  readonly #app: string

  constructor(name: string, address: string, app: string) {
    super(client, `http://${address}/${app}`, INTERVAL_MS, TIMEOUT_MS)
    this.name = name
    this.#app = app
  }

  /** Waits until the application's Pod on each node has answered. */
  async reachesAllPods(): Promise<void> {
    const since = Date.now()
    const answers = (node: string) => this.responsesSince(since).some(({ body }) => body === `${this.#app} ${node}`)
    await until(() => plan.nodes.every(({ name }) => answers(name)), `all Pods to answer (${this.name})`)
  }

  /** Waits until requests succeed at once, and all earlier ones have ended. */
  async isServed(): Promise<void> {
    const since = Date.now()
    await until(() => {
      const from = Date.now() - TIMEOUT_MS - QUIET_MS
      const recent = this.#since(from)
      return from >= since && recent.length > 0 && !recent.some(one => hasFailed(one) || isSlow(one))
    }, `all requests to succeed (${this.name})`)
  }

  failuresSince(time: number): Attempt[] {
    return this.#since(time).filter(hasFailed)
  }

  summarySince(time: number): string {
    const all = this.#since(time)
    const count = (some: Attempt[], what: string) => {
      const lastMs = Math.max(...some.map(({ sent }) => sent - time))
      return some.length === 0 ? `0 ${what}` : `${some.length} ${what} (the last at ${(lastMs / 1000).toFixed(1)} s)`
    }
    const failed = count(all.filter(hasFailed), 'failed')
    const slow = count(all.filter(isSlow), 'slow')
    return `${this.name}: of ${all.length}, ${failed}, ${slow}`
  }

  #since(time: number): Attempt[] {
    return this.attempts.filter(({ sent }) => sent >= time)
  }
}
