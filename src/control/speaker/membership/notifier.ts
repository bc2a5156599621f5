/** Tells the log and the listeners what has changed in the membership. */
import type { Minority } from '../../../core/announcement/index.ts'
import { Listeners } from '../../../core/collections/listeners.ts'
import type { Logger, MemberEvent } from '../../../ports/index.ts'
import { updateOf } from './changes.ts'
import { logMinority, sameMinority } from './majority.ts'
import type { View } from './view.ts'

export class Notifier {
  readonly listeners = new Listeners<MemberEvent>()
  readonly #node: string
  readonly #log: Logger
  readonly #logged = new Set<string>()
  #minorityChanged = false
  #loggedMinority: Minority | undefined

  constructor(node: string, log: Logger) {
    this.#node = node
    this.#log = log
  }

  /** Memberlist has logged the node's change itself. */
  noteLogged(node: string): void {
    this.#logged.add(node)
  }

  noteMinorityChange(): void {
    this.#minorityChanged = true
  }

  members(changes: readonly MemberEvent[], view: View): void {
    for (const event of changes) {
      this.#logChange(event, view)
      this.listeners.notify(event)
    }
    this.#logged.clear()
  }

  /** Does nothing unless a change was noted. */
  minority(minority: Minority | undefined): void {
    if (!this.#minorityChanged) return
    this.#minorityChanged = false
    if (!sameMinority(minority, this.#loggedMinority)) logMinority(this.#log, minority)
    this.#loggedMinority = minority
    this.listeners.notify(updateOf(this.#node))
  }

  #logChange({ kind, node, address }: MemberEvent, { statuses }: View): void {
    if (kind === 'NodeUpdate' || this.#logged.has(node)) return
    const fields = { 'node addr': address, 'node name': node, 'node event': kind }
    this.#log.info({ msg: 'node event - forcing sync', ...fields, standing: statuses.get(node) })
  }
}
