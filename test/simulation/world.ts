/** What all parts of a simulation share: time, chance, the network, the API objects, the faults and the history. */

import { LastingErrors, type LogFields, type Logger } from '../../src/ports/index.ts'
import { FakeKube } from '../../src/testing/kubernetes/fake-kube.ts'
import { Scheduler } from '../../src/testing/system/scheduler.ts'
import { ActiveFaults, type Port } from '../framework/faults/kinds.ts'
import { Dice } from '../framework/faults/scenario.ts'
import type { Event, Observation } from '../framework/guarantees/history.ts'
import { CALM, type Filter } from './network/links.ts'
import { Network } from './network/network.ts'
import { addressOf, macOf } from './network/plan.ts'
import { Segment } from './network/segment.ts'
import type { Setup } from './setup.ts'
import { WallClocks } from './wall-clocks.ts'

const ignore = () => {}

const PORT_NAMES: Readonly<Record<string, Port>> = {
  'udp 7947': 'heartbeats',
  'udp 7946': 'memberlist-udp',
  'tcp 7946': 'memberlist-tcp',
}

/** Metrics and events decide nothing. */
export const UNOBSERVED = {
  recorder: { event: ignore },
  metrics: {
    gauge: () => ({ set: ignore, remove: ignore }),
    counter: () => ({ inc: ignore, remove: ignore }),
    histogram: () => ({ observe: ignore }),
    onScrape: () => ignore,
  },
}

export class World {
  readonly setup: Setup
  readonly scheduler = new Scheduler()
  readonly dice: Dice
  readonly clocks: WallClocks
  readonly network: Network
  readonly segment: Segment
  readonly kube = new FakeKube()
  readonly events: Event[] = []
  faults = new ActiveFaults()
  /** Gets the log lines of the daemons. */
  onLog: (source: string, fields: LogFields) => void = ignore
  readonly #machines = new Map<string, string>()

  constructor(setup: Setup) {
    this.setup = setup
    this.dice = new Dice(setup.seed)
    this.clocks = new WallClocks(setup.seed, setup.nodes)
    for (const name of [...setup.nodes, 'router']) this.#machines.set(addressOf(name), name).set(macOf(name), name)
    const isCut = (from: string, to: string) => !this.faults.routes(this.machineAt(from)!, this.machineAt(to)!)
    const isFiltered: Filter = (protocol, port, from, to) => {
      const name = PORT_NAMES[`${protocol} ${port}`]
      return name !== undefined && this.isClosed(name, this.machineAt(from)!, this.machineAt(to)!)
    }
    this.network = new Network(this.scheduler, this.dice, isCut, isFiltered)
    this.network.links.conditions = { ...CALM, ...setup.conditions }
    const placeOf = (machine: string) => (machine === 'observer' ? 'client' : machine)
    this.segment = new Segment(this.scheduler, (from, to) => this.faults.passes(placeOf(from), placeOf(to)))
  }

  get now(): number {
    return this.scheduler.now
  }

  /** By its IPv4 address or its MAC. */
  machineAt(address: string): string | undefined {
    return this.#machines.get(address)
  }

  /** Whether a firewall drops what one node sends to this port of another. */
  isClosed(port: Port, from: string, to: string): boolean {
    return this.setup.closedPorts?.includes(port) || this.faults.closes(port, from, to)
  }

  reachesApi(node: string): boolean {
    return this.faults.reachesApi(node, this.setup.apiNode)
  }

  record(observation: Observation): void {
    this.events.push({ ...observation, at: Math.round(this.now) })
  }

  logOf(source: string): Logger {
    const errors = new LastingErrors()
    const write = (fields: LogFields) => {
      // A work queue catches and logs every error. One of these is a bug all the same, and must end the run.
      if (fields.error instanceof TypeError || fields.error instanceof ReferenceError)
        this.scheduler.after(0, () => {
          throw fields.error
        })
      if (errors.admit(fields, this.now)) this.onLog(source, fields)
    }
    const recovered = (fields: LogFields, msg?: string) => errors.end(fields) && msg && write({ ...fields, msg })
    const log: Logger = { debug: ignore, info: write, warn: write, error: write, recovered, with: () => log }
    return log
  }

  every(ms: number, run: () => void): void {
    this.scheduler.after(ms, () => {
      run()
      this.every(ms, run)
    })
  }

  /** Lets time pass. All promises settle between two events, because Node runs its tick queue only after them. */
  async run(ms: number): Promise<void> {
    const endMs = this.now + ms
    await undefined
    do await new Promise(process.nextTick)
    while (this.scheduler.runNext(endMs))
  }
}
