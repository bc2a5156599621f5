import type { Logger } from '../../../ports/index.ts'

/** Upstream's name for a pass that no single Service has caused. */
const RELOAD = 'metallbreload/reload'

/** The lines "start reconcile" and "end reconcile". At level info they only frame a change or a failure. */
export class ReconcileLog {
  readonly #log: Logger
  readonly #open = new Set<string>()
  #causes: ReadonlySet<string> = new Set()

  constructor(log: Logger) {
    this.#log = log
  }

  /** `causes`: the Services whose own changes the pass handles. */
  start(causes: ReadonlySet<string>): void {
    this.#causes = causes
  }

  /** Call it before the lines that say what changed or failed. */
  open(service = RELOAD): void {
    const key = this.#causes.has(service) ? service : RELOAD
    if (this.#open.has(key)) return
    this.#open.add(key)
    this.#log.info(lineOf('start reconcile', key))
  }

  end(): void {
    for (const key of this.#causes.size === 0 ? [RELOAD] : this.#causes) {
      if (this.#open.has(key)) continue
      this.#log.debug(() => lineOf('start reconcile', key))
      this.#log.debug(() => lineOf('end reconcile', key))
    }
    for (const key of this.#open) this.#log.info(lineOf('end reconcile', key))
    this.#open.clear()
  }
}

function lineOf(field: 'start reconcile' | 'end reconcile', key: string): Record<string, string> {
  return { controller: key === RELOAD ? 'ServiceReconciler - reprocessAll' : 'ServiceReconciler', [field]: key }
}
