/** Gathers the facts for `step`, and performs its effects. */

import { nodeOutdated, passesCheck } from '../../../core/announcement/index.ts'
import { Listeners, Subscriptions } from '../../../core/collections/listeners.ts'
import type {
  Clock,
  Connectivity,
  ElectionInputs,
  FailureDetector,
  Interfaces,
  Joining,
  Logger,
  NodeReports,
  Reannouncement,
  StandingPublisher,
  Task,
  Watches,
} from '../../../ports/index.ts'
import type { Alarm } from '../../shared/alarm.ts'
import { type Conduct, conductOf, STARTING } from './conduct.ts'
import type { PauseDetector } from './pauses.ts'
import { type Effect, type Facts, type HoldDown, INITIAL, type Input } from './state.ts'
import { nextStepMs, step } from './step.ts'

export interface LifecycleOptions {
  readonly node: string
  readonly membership: Connectivity &
    Pick<ElectionInputs, 'minority'> &
    Joining &
    NodeReports &
    Reannouncement &
    StandingPublisher &
    FailureDetector
  readonly interfaces: Interfaces
  readonly watches: Watches
  readonly hasLostAddress: () => boolean
  readonly hasLostCarrier: () => boolean
  readonly hasLostRouters: () => boolean
  /** Absent: not known. */
  readonly isShortOfCpu?: () => boolean
  /** With 0, a node that returns takes its addresses back at once. */
  readonly holdDownMs: number
  readonly pauses: PauseDetector
  readonly clock: Clock
  readonly log: Logger
}

export class Lifecycle implements Task {
  readonly name = 'lifecycle'
  readonly #options: LifecycleOptions
  readonly #alarm: Pick<Alarm, 'set'>
  readonly #listeners = new Listeners<Conduct>()
  readonly #announceListeners = new Listeners()
  /** An effect can cause an input, which waits here for the end of the step. */
  readonly #inputs: Input[] = []
  readonly #subscriptions = new Subscriptions()
  #state = INITIAL
  #conduct = STARTING
  /** How long the thread has stood still since the last step. */
  #stalledMs = 0
  /** Whether any node has passed the check of kube-proxy. In a cluster without one, a failed check is no fault. */
  #hasSeenKubeProxy = false

  constructor(options: LifecycleOptions) {
    this.#options = options
    options.pauses.subscribe(pauseMs => {
      this.#stalledMs += pauseMs
    })
    this.#alarm = options.pauses.alarm(() => this.send('look'))
  }

  get conduct(): Conduct {
    return this.#conduct
  }

  start(): void {
    const { membership, interfaces, watches } = this.#options
    const look = () => this.send('look')
    this.#subscriptions.add(
      membership.subscribe(look),
      membership.subscribe(({ kind, node }) => {
        if (kind === 'NodeLeave' && membership.livenessOf(node) === 'dead') watches.testConnection?.()
      }),
      interfaces.subscribe(look),
      watches.onBehind(look),
      membership.onReunion?.(who => this.send(`reannounce ${who}`)),
    )
    void membership.whenJoined().then(look)
  }

  stop(): void {
    this.#subscriptions.end()
    this.send('stop')
  }

  /** The listener is called when one of these parts of the conduct has changed. */
  subscribe(parts: readonly (keyof Conduct)[], listener: () => void): () => void {
    return this.#listeners.add(before => {
      if (parts.some(part => differs(before[part], this.#conduct[part]))) listener()
    })
  }

  /** The listener is called when another node may have announced addresses of this one, and no longer does. */
  onAnnounceAgain(listener: () => void): () => void {
    return this.#announceListeners.add(listener)
  }

  send(input: Input): void {
    if (this.#inputs.push(input) > 1) return
    try {
      for (const next of this.#inputs) this.#step(next)
    } finally {
      this.#inputs.length = 0
    }
  }

  #step(input: Input): void {
    this.#options.pauses.detect()
    const facts = this.#gather()
    const before = this.#conduct
    const [state, effects] = step(this.#state, facts, input)
    const nextMs = nextStepMs(state, facts)
    if (state.holdDown.at !== this.#state.holdDown.at) this.#logHoldDown(state.holdDown)
    if (state.freshness.isOutdated !== before.isOutdated) this.#logFreshness(state.freshness.isOutdated)
    this.#state = state
    this.#stalledMs = 0
    this.#conduct = conductOf(state, facts)
    this.#alarm.set(nextMs === Infinity ? undefined : nextMs)
    this.#publish(before, this.#conduct) // first, so that the others never count on a node that is held
    for (const effect of effects) this.#perform(effect)
    if (differs(before, this.#conduct)) this.#listeners.notify(before)
  }

  #gather(): Facts {
    const { node, membership, interfaces, watches, hasLostAddress, hasLostCarrier, hasLostRouters, holdDownMs, clock } =
      this.#options
    const reports = membership.reports()
    this.#hasSeenKubeProxy ||= [...reports.values()].some(passesCheck)
    return {
      ...membership.peers(),
      minority: membership.minority?.(),
      nowMs: clock.monotonic(),
      stalledMs: this.#stalledMs,
      joined: membership.joined,
      links: interfaces.current(),
      hasLostAddress: hasLostAddress(),
      hasLostCarrier: hasLostCarrier(),
      areWatchesBehind: watches.isBehind(),
      isShortOfCpu: this.#options.isShortOfCpu?.() ?? false,
      hasLostRouters: hasLostRouters(),
      failsCheck: this.#hasSeenKubeProxy && reports.get(node)?.forwarding === 'failed',
      holdDownMs,
    }
  }

  #publish(before: Conduct, { name, standing }: Conduct): void {
    const { membership, log } = this.#options
    if (differs(before.standing, standing)) membership.setStanding?.(standing)
    if (name !== before.name)
      log.info({
        event: 'stateChanged',
        from: before.name,
        to: name,
        msg: `the speaker is ${name}`,
      })
  }

  #logHoldDown({ at }: HoldDown): void {
    if (at !== 'held' && at !== 'stable') return
    const held = at === 'held'
    const msg = held
      ? 'hold-down: this node leaves its addresses to others for now'
      : 'hold-down has ended: this node takes part in elections'
    this.#options.log.info({ op: 'holdDown', held, settled: !held, msg })
  }

  #logFreshness(isOutdated: boolean): void {
    const { node, log } = this.#options
    const { code, message } = nodeOutdated(node)
    if (isOutdated) log.warn({ event: code, msg: `${message}: asking the other speakers to take over` })
    else log.info({ event: 'apiServerBack', msg: `node ${node} has the API server again, and takes part in elections` })
  }

  #perform(effect: Effect): void {
    const { membership, watches } = this.#options
    if (effect === 'activate') membership.activate()
    else if (effect === 'reopen watches') watches.reconnect()
    else if (effect === 'test connection') watches.testConnection?.()
    else if (effect === 'ask others to announce') membership.requestReannouncement?.()
    else this.#announceListeners.notify()
  }
}

const differs = (a: unknown, b: unknown) => JSON.stringify(a) !== JSON.stringify(b)
