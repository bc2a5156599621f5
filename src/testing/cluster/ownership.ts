/** Records which node answers for each address, as clients see it, and the intervals with no owner or several. */

export interface Change {
  readonly atMs: number
  readonly node: string
  readonly address: string
  readonly gains: boolean
}

/** An interval in which no node, or more than one, answered for an address. */
export interface OwnershipInterval {
  readonly kind: 'unanswered' | 'several'
  readonly address: string
  readonly fromMs: number
  /** Absent if the interval has not ended. */
  readonly toMs?: number
}

/** Clients on one side of a partition. */
export interface Audience {
  /** The nodes that they can reach. */
  readonly nodes: readonly string[]
  /** One of these nodes must answer. */
  readonly needsOwner: boolean
}

export class Ownership {
  /** The addresses that clients use. */
  readonly addresses: string[]
  readonly changes: Change[] = []
  /** Called after each change. */
  onChange: (change: Change) => void = () => {}
  /** Called at the end of each interval. */
  onInterval: (interval: OwnershipInterval) => void = () => {}
  readonly #now: () => number
  readonly #tables = new Map<string, ReadonlySet<string>>()
  readonly #mute = new Set<string>()
  readonly #running = new Map<string, OwnershipInterval>()
  #audiences: readonly Audience[] = []

  constructor(addresses: readonly string[], now: () => number) {
    this.addresses = [...addresses]
    this.#now = now
  }

  /** Sets the addresses that a node announces. */
  update(node: string, table: Iterable<string>): void {
    const [before, after] = [this.#tables.get(node) ?? new Set<string>(), new Set(table)]
    this.#tables.set(node, after)
    for (const address of before) if (!after.has(address)) this.#changed({ node, address, gains: false })
    for (const address of after) if (!before.has(address)) this.#changed({ node, address, gains: true })
  }

  watch(address: string): void {
    this.addresses.push(address)
    this.#count(address)
  }

  /** Stops checking the owner of an address. */
  ignore(address: string): void {
    this.addresses.splice(this.addresses.indexOf(address), 1)
    for (const key of [...this.#running.keys()]) if (key.endsWith(` ${address}`)) this.#end(key)
  }

  heldBy(node: string): string[] {
    return [...(this.#tables.get(node) ?? [])]
  }

  /** A silenced node answers no requests. */
  silence(node: string, mute: boolean): void {
    if (mute) this.#mute.add(node)
    else this.#mute.delete(node)
    this.#count()
  }

  /**
   * Sets the clients on each side of a partition; without arguments all clients reach every node. Restarts all
   * intervals.
   */
  divide(...audiences: readonly Audience[]): void {
    this.#audiences = audiences
    for (const key of [...this.#running.keys()]) this.#end(key)
    this.#count()
  }

  /** The nodes that answer for the address to clients on one side of a partition. */
  owners(address: string, audience = 0): string[] {
    const side = this.#audiences[audience]
    return this.answering(address).filter(node => side?.nodes.includes(node) ?? true)
  }

  /** The nodes that answer for the address, to whoever reaches them. */
  answering(address: string): string[] {
    const answers = ([node, table]: [string, ReadonlySet<string>]) => table.has(address) && !this.#mute.has(node)
    return [...this.#tables].filter(answers).map(([node]) => node)
  }

  get sides(): number {
    return Math.max(1, this.#audiences.length)
  }

  /** Intervals that have not ended. */
  get openIntervals(): OwnershipInterval[] {
    return [...this.#running.values()]
  }

  #changed(change: Omit<Change, 'atMs'>): void {
    const full = { atMs: this.#now(), ...change }
    this.changes.push(full)
    if (!this.addresses.includes(change.address)) return
    this.#count(change.address)
    this.onChange(full)
  }

  #count(only?: string): void {
    for (const address of only === undefined ? this.addresses : [only])
      for (let side = 0; side < this.sides; side++) {
        const count = this.owners(address, side).length
        const needsOwner = this.#audiences[side]?.needsOwner ?? true
        const kind = count === 0 && needsOwner ? 'unanswered' : count > 1 ? 'several' : undefined
        const key = `${side} ${address}`
        if (this.#running.get(key)?.kind === kind) continue
        this.#end(key)
        if (kind !== undefined) this.#running.set(key, { kind, address, fromMs: this.#now() })
      }
  }

  #end(key: string): void {
    const interval = this.#running.get(key)
    if (interval === undefined) return
    this.#running.delete(key)
    if (interval.fromMs < this.#now()) this.onInterval({ ...interval, toMs: this.#now() })
  }
}
