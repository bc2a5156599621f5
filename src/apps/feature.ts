/** What the features of speaker and controller have in common. README.md says how to add one. */
import { Listeners } from '../core/collections/listeners.ts'
import type { Pool } from '../core/config/index.ts'
import type { Task } from '../ports/index.ts'

export interface Feature<Stage extends string> {
  /** By the place in the daemon's order of start. Tasks stop in reverse order. */
  readonly tasks?: Partial<Record<Stage, readonly Task[]>>
  /** Gets the pools of each valid configuration. */
  setPools?(pools: readonly Pool[]): void
}

export function tasksAt<Stage extends string>(stage: NoInfer<Stage>, features: readonly Feature<Stage>[]): Task[] {
  return features.flatMap(({ tasks }) => tasks?.[stage] ?? [])
}

/** The annotations of a daemon's ConfigurationState, through which it reports to other components. */
export class StateAnnotations {
  readonly #texts: Record<string, string | undefined> = {}
  readonly #listeners = new Listeners()

  /** Undefined removes the annotation, also one that the previous process wrote. */
  set(name: string, text: string | undefined): void {
    this.#texts[name] = text
    this.#listeners.notify()
  }

  current(): Readonly<Record<string, string | undefined>> {
    return this.#texts
  }

  onChange(listener: () => void): void {
    this.#listeners.add(listener)
  }
}
