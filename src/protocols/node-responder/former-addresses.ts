/**
 * A link that returns stays paused until the speaker has caught up, which can take seconds. The addresses that no other
 * node has taken meanwhile must not wait for that. So this thread asks for those that it had when the carrier went, and
 * answers for the unanswered ones in spite of the pause. It does not leave that to the main thread, which is busiest
 * just then, with its watches and with elections for all Services. It reports the result to that thread.
 */
import type { LinkScan, ScanResult } from '../../ports/index.ts'
import { matches } from '../ethernet/index.ts'
import type { InterfaceChange, LinkRecord } from './interface-table.ts'
import type { Key, Row } from './messages.ts'
import type { Scans } from './scans.ts'

export interface FormerAddressesOptions {
  readonly scans: Pick<Scans, 'start'>
  /** The table as the responders have it, and how to change it. */
  readonly rows: () => readonly Row[]
  readonly setRows: (rows: readonly Row[]) => void
  readonly scanned: (scan: LinkScan<Key>) => void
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
      const isUnpaused = ([key, on]: Row) => link.former.has(key) && matches(on, link.name)
      if (link.at === 'scanning' && rows.some(isUnpaused)) this.#endScan(link)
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
    const done = (result: ScanResult) => this.#resume(link, keys, result)
    if (keys.length === 0) this.#endScan(link)
    else link.cancelScan = this.#options.scans.start(link.index, keys, { asks: 'all hosts', attempts: 2 }, done)
  }

  #endScan(link: LinkState): void {
    link.cancelScan?.()
    link.at = 'up'
    link.former.clear()
  }

  #resume(link: LinkState, addresses: readonly Key[], result: ScanResult): void {
    link.at = 'resumed'
    link.former = new Set(addresses.filter((_, index) => result[index]?.length === 0))
    this.#apply(link)
    this.#options.scanned({ interface: link.name, addresses, result })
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
