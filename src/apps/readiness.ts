import type { HealthCheck } from '../adapters/http/index.ts'
import type { Task } from '../ports/index.ts'

/** The checks of `/readyz`, by name, from the start of a daemon to its end. */
export class Readiness {
  readonly checks: Record<string, HealthCheck> = {}

  constructor(ending: AbortSignal) {
    this.checks.startup = () => 'waiting for the API server'
    this.checks.shutdown = () => !ending.aborted || 'the process is shutting down'
  }

  /** Ends the startup check. From now on the tasks decide. */
  follow(tasks: readonly Task[]): void {
    delete this.checks.startup
    for (const task of tasks) this.checks[task.name.replaceAll(' ', '-')] = () => task.ready?.() ?? true
  }
}
