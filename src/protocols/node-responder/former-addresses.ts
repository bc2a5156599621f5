/**
 * A link that returns stays paused until the speaker has caught up, which can take seconds. The addresses that no other
 * node has taken meanwhile must not wait for that. So this thread asks for those that it had when the carrier went, and
 * answers for the unanswered ones in spite of the pause.
 */
import { matches } from '../ethernet/index.ts'
import type { InterfaceChange, LinkRecord } from './interface-table.ts'
import type { Key, Row } from './messages.ts'
import type { Scans } from './scans.ts'

export interface FormerAddressesOptions {
  readonly scans: Pick<Scans, 'start'>
  /** The table as the responders have it, and how to change it. */
  readonly rows: () => readonly Row[]
  readonly setRows: (rows: readonly Row[]) => void
  readonly resumed: (link: string, addresses: number) => void
}

interface LinkState {
  readonly index: number
  readonly name: string
  at: 'up' | 'down' | 'scanning' | 'resumed'
  /** The addresses that were answered on the link when it lost its carrier. */
  former: Set<Key>
  cancelScan?: () => void
}

export class FormerAddresses {
  readonly #options: FormerAddressesOptions
  /** By index. A link that never had a carrier is absent. */
  readonly #links = new Map<number, LinkState>()

  constructor(options: FormerAddressesOptions) {
    this.#options = options
  }

  /** Silent links must be marked in the changes. */
  follow(changes: readonly InterfaceChange[]): void {
    for (const change of changes) {
      if (change.kind === 'link') this.#followLink(change.link)
      if (change.kind !== 'link gone') continue
      this.#links.get(change.index)?.cancelScan?.()
      this.#links.delete(change.index)
    }
  }

  /** Returns rows of the main thread with the paused links on which they are answered all the same. */
  amend(rows: readonly Row[]): readonly Row[] {
    let amended = rows
    for (const link of this.#links.values()) {
      if (link.at === 'resumed') amended = amended.map(row => (isPaused(row, link) ? withLink(row, link) : row))
      else if (link.at === 'scanning' && rows.some(([, on]) => matches(on, link.name))) this.#endScan(link)
    }
    return amended
  }

  #followLink({ index, name, carrier, isSilent }: LinkRecord): void {
    const link = this.#links.get(index)
    if (link?.name !== name) {
      if (carrier) this.#links.set(index, { index, name, at: 'up', former: new Set() })
    } else if (!carrier && link.at !== 'down') this.#loseCarrier(link)
    else if (carrier && !isSilent && link.at === 'down') this.#startScan(link)
  }

  #loseCarrier(link: LinkState): void {
    const rows = this.#options.rows().filter(row => matches(row[1], link.name) || isPaused(row, link))
    link.cancelScan?.()
    link.at = 'down'
    link.former = new Set(rows.map(([key]) => key))
    this.#apply(link)
  }

  #startScan(link: LinkState): void {
    const keys = this.#pausedRows(link).map(([key]) => key)
    link.at = 'scanning'
    this.#scan(link, keys)
  }

  /**
   * A frame may be lost, and an address must not be taken from a node that serves it. So the unanswered addresses are
   * asked for again. If nobody has answered at all, one of them is enough, which keeps to the limit of ARP inspection.
   */
  #scan(link: LinkState, keys: readonly Key[]): void {
    this.#findUnanswered(link, keys, unanswered => {
      const repeated = unanswered.length === keys.length ? keys.slice(0, 1) : unanswered
      this.#findUnanswered(link, repeated, stillUnanswered => {
        const answered = new Set(repeated).difference(new Set(stillUnanswered))
        link.former = new Set(unanswered).difference(answered)
        if (answered.size === 0) this.#resume(link)
        else this.#scan(link, [...link.former])
      })
    })
  }

  #findUnanswered(link: LinkState, keys: readonly Key[], done: (unanswered: Key[]) => void): void {
    if (keys.length === 0) this.#endScan(link)
    else link.cancelScan = this.#options.scans.start(link.index, keys, 'all hosts', done)
  }

  #endScan(link: LinkState): void {
    link.cancelScan?.()
    link.at = 'up'
    link.former.clear()
  }

  #resume(link: LinkState): void {
    link.at = 'resumed'
    this.#apply(link)
    this.#options.resumed(link.name, link.former.size)
  }

  #apply(link: LinkState): void {
    this.#options.setRows(this.#pausedRows(link).map(row => withLink(row, link)))
  }

  #pausedRows(link: LinkState): Row[] {
    return this.#options.rows().filter(row => isPaused(row, link))
  }
}

/** Whether the row is a former address of the link, and is paused on it. */
function isPaused([key, { pausedOn }]: Row, { name, former }: LinkState): boolean {
  return pausedOn?.includes(name) === true && former.has(key)
}

/** The row has the link among its interfaces if that is resumed, and lacks it otherwise. */
function withLink([key, on]: Row, { name, at }: LinkState): Row {
  const interfaces = new Set(on.interfaces)
  if (at === 'resumed') interfaces.add(name)
  else interfaces.delete(name)
  return [key, { ...on, interfaces }]
}
