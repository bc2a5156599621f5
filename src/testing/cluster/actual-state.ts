/**
 * The actual state of nodes and links, now and shortly before. The invariant checker compares the speakers' views with
 * it.
 */

/** Stalls up to this time and this packet loss must not move any address. */
export const TOLERATED = { stallMs: 200, loss: 0.01 }

export type Life = 'down' | 'starting' | 'announcing' | 'leaving'

export class ActualState {
  readonly #now: () => number
  readonly #lives = new Map<string, Life>()
  readonly #running = new Set<string>()
  /** When the fault of a node, or of the path between a pair `a b` in name order, ended; Infinity while it lasts. */
  readonly #faults = new Map<string, number>()
  /** Nodes whose interface has no link. */
  readonly #unplugged = new Set<string>()
  readonly #ended = new Map<string, number>()
  /** Time of the last event that may leave an address unanswered, and of the last event of any kind. */
  lastHardMs = Number.NEGATIVE_INFINITY
  lastChangeMs = Number.NEGATIVE_INFINITY

  constructor(nodes: readonly string[], now: () => number) {
    this.#now = now
    for (const node of nodes) this.#lives.set(node, 'down')
    for (const node of nodes) this.#faults.set(node, Number.POSITIVE_INFINITY)
  }

  life(node: string): Life {
    return this.#lives.get(node)!
  }

  /** Nodes whose speaker announces, in name order. */
  get announcing(): string[] {
    return [...this.#lives].filter(([, life]) => life === 'announcing').map(([node]) => node)
  }

  /** True if the interface of the node has a link. */
  isAble(node: string): boolean {
    return !this.#unplugged.has(node)
  }

  /** Announcing nodes whose interface has a link. */
  get able(): string[] {
    return this.announcing.filter(node => this.isAble(node))
  }

  /** Nodes whose speaker is starting or announcing. */
  get running(): ReadonlySet<string> {
    return this.#running
  }

  /** True if the speaker runs, or did so within this time. */
  wasRunning(node: string, withinMs: number): boolean {
    return this.life(node) !== 'down' || (this.#ended.get(node) ?? Number.NEGATIVE_INFINITY) > this.#now() - withinMs
  }

  /** Records that the speaker of the node starts, announces, leaves or ends. */
  setLife(node: string, life: Life): void {
    const before = this.life(node)
    if (life === 'down') this.#ended.set(node, this.#now())
    this.#lives.set(node, life)
    if (life === 'starting' || life === 'announcing') this.#running.add(node)
    else this.#running.delete(node)
    this.#record(life === 'down' && before !== 'leaving')
    if (life === 'announcing') this.endFault(node)
    else this.#faults.set(node, Number.POSITIVE_INFINITY)
  }

  /** A fault of a node, or of the path between two nodes, begins. */
  beginFault(key: string): void {
    this.#record(true)
    this.#faults.set(key, Number.POSITIVE_INFINITY)
  }

  endFault(key: string): void {
    if (this.#faults.get(key) !== Number.POSITIVE_INFINITY) return
    this.#record(key.includes(' '))
    this.#faults.set(key, this.#now())
  }

  unplugged(node: string): void {
    this.#unplugged.add(node)
    this.beginFault(node)
  }

  plugged(node: string): void {
    this.#unplugged.delete(node)
    if (this.life(node) === 'announcing') this.endFault(node)
  }

  /** An event that affects all nodes. */
  disturbed(): void {
    this.#record(true)
  }

  /** An event that may move addresses, but must leave none unanswered. */
  changed(): void {
    this.#record(false)
  }

  hadFault(key: string, withinMs: number): boolean {
    return (this.#faults.get(key) ?? Number.NEGATIVE_INFINITY) > this.#now() - withinMs
  }

  /** The number of nodes that this one cannot reach or hear. */
  brokenPaths(node: string, withinMs: number): number {
    const involved = [...this.#faults.keys()].filter(key => key.includes(' ') && key.split(' ').includes(node))
    return involved.filter(key => this.hadFault(key, withinMs)).length
  }

  #record(hard: boolean): void {
    this.lastChangeMs = this.#now()
    if (hard) this.lastHardMs = this.#now()
  }
}

export const pairOf = (a: string, b: string) => (a < b ? `${a} ${b}` : `${b} ${a}`)
