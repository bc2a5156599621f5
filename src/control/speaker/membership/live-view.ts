/**
 * When the view is made, and when its changes are passed on. A packet marks the view as outdated, and the next reader
 * makes a new one. A batch has every node that changed. That includes nodes that changed back: a reader may have
 * decided by the state in between.
 */
import type { Clock, MemberEvent, Timer } from '../../../ports/index.ts'
import { changesOf, firstView, type Known, nextReviewMs, updateOf, type View, viewOf } from './view.ts'

export interface LiveViewOptions {
  readonly node: string
  readonly clock: Clock
  readonly gather: () => Known
  /** Called for each new view, also in the middle of a read. */
  readonly replaced: (before: View, after: View) => void
  /** Called soon after `outdate`, never by a read. It is to call `takeChanges`. */
  readonly notify: (view: View, known: Known) => void
}

/** Time between notifications, because a partition among a hundred nodes changes the evidence every millisecond. */
const NOTIFY_INTERVAL_MS = 5

export class LiveView {
  readonly #options: LiveViewOptions
  #view: View
  /** The input of the view; undefined if something has changed since. */
  #known: Known | undefined
  /** Changes that listeners do not know yet, the latest of each node. */
  readonly #changes = new Map<string, MemberEvent>()
  #notifyTimer: Timer | undefined
  #notifiedMs = Number.NEGATIVE_INFINITY
  #review: Timer | undefined
  #isFrozen = false

  constructor(options: LiveViewOptions) {
    this.#options = options
    this.#view = firstView(options.node)
  }

  get isFrozen(): boolean {
    return this.#isFrozen
  }

  current(): View {
    this.#refresh()
    return this.#view
  }

  outdate(): void {
    if (this.#isFrozen) return
    this.#known = undefined
    const { clock } = this.#options
    const inMs = Math.max(0, this.#notifiedMs + NOTIFY_INTERVAL_MS - clock.monotonic())
    this.#notifyTimer ??= clock.after(inMs, () => this.#notify())
  }

  /** Adds this node to the next batch. */
  noteOwnChange(): void {
    const { node } = this.#options
    this.#changes.set(node, updateOf(node))
  }

  takeChanges(): MemberEvent[] {
    const changes = [...this.#changes.values()]
    this.#changes.clear()
    return changes
  }

  /** Keeps the current view for good. */
  freeze(): void {
    this.#refresh()
    this.#isFrozen = true
    this.#notifyTimer?.cancel()
    this.#review?.cancel()
  }

  #refresh(): Known {
    if (this.#known !== undefined) return this.#known
    const before = this.#view
    const known = this.#options.gather()
    this.#known = known
    this.#view = viewOf(known, before)
    for (const event of changesOf(before, this.#view, known.self)) this.#changes.set(event.node, event)
    const { reach, isAnotherStable, hasUnconfirmedLoss } = this.#view.peers
    if (reach !== before.peers.reach || isAnotherStable !== before.peers.isAnotherStable) this.noteOwnChange()
    // Any event makes the lifecycle look, and one of this node makes the speaker decide on all Services again.
    if (hasUnconfirmedLoss !== before.peers.hasUnconfirmedLoss && this.#changes.size === 0) this.noteOwnChange()
    this.#options.replaced(before, this.#view)
    return known
  }

  #notify(): void {
    this.#notifyTimer = undefined
    this.#notifiedMs = this.#options.clock.monotonic()
    const known = this.#refresh()
    this.#scheduleReview(known)
    this.#options.notify(this.#view, known)
  }

  /** Schedules the next update for changes that depend only on time. */
  #scheduleReview(known: Known): void {
    const { clock } = this.#options
    const inMs = nextReviewMs(known, this.#view)
    this.#review?.cancel()
    if (inMs === undefined) return
    this.#review = clock.after(Math.max(0, known.nowMs + inMs - clock.monotonic()), () => this.outdate())
  }
}
