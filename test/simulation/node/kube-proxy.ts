/** kube-proxy on one node, and its rules in the kernel, which outlast it. */
import type { Clock, Stream, StreamEvents, StreamTarget } from '../../../src/ports/index.ts'
import { ENDS_PROGRAMS, POWER_OFF } from '../../framework/faults/kinds.ts'
import type { World } from '../world.ts'

const GO_ZERO_TIME = '0001-01-01T00:00:00Z'

type Endpoints = ReadonlyMap<string, readonly string[]>

export class KubeProxy {
  /** By app: the nodes to which the kernel forwards. Undefined without rules. */
  rules: Endpoints | undefined
  readonly #world: World
  readonly #node: string
  /** When the process can write its rules for the first time. Undefined while none runs. */
  #startedMs: number | undefined = 0
  #hasSynced = false

  constructor(world: World, node: string) {
    this.#world = world
    this.#node = node
  }

  get listens(): boolean {
    const { setup, faults } = this.#world
    return this.#startedMs !== undefined && (setup.hasHealthPort || faults.hit(this.#node, 'health-port-opens'))
  }

  sync(endpoints: Endpoints): void {
    const { faults, dice, now } = this.#world
    if (faults.hit(this.#node, 'node-reset', ...POWER_OFF)) this.rules = undefined
    if (faults.hit(this.#node, 'kube-proxy-stopped', ...ENDS_PROGRAMS)) {
      this.#startedMs = undefined
      this.#hasSynced = false
      return
    }
    this.#startedMs ??= now + dice.milliseconds(0.2, 4)
    if (now < this.#startedMs || !faults.runsPrograms(this.#node) || !this.#world.reachesApi(this.#node)) return
    this.rules = endpoints
    this.#hasSynced = true
  }

  /** A request of the node's speaker to one of the health ports. The status is 200 before the first sync too. */
  connect(clock: Clock, remote: StreamTarget, events: StreamEvents): Stream {
    const timer = clock.after(0, () => {
      if (!this.listens) return events.closed('connection refused', 'ECONNREFUSED')
      const lastUpdated = this.#hasSynced ? '2026-01-01T00:00:00Z' : GO_ZERO_TIME
      events.connected()
      events.data(Buffer.from(`HTTP/1.0 200 OK\r\n\r\n${JSON.stringify({ lastUpdated })}`))
      events.closed('connection closed by peer')
    })
    return { local: undefined, remote, write: () => true, end: timer.cancel, destroy: timer.cancel }
  }
}
