/** What the speakers said about a Service. */
import type { ServiceView } from '../../speaker-api/index.ts'

export interface Answers {
  /** Sorted by node name. */
  readonly views: readonly ServiceView[]
  /** Speakers that did not answer. */
  readonly silent: readonly Silent[]
}

export interface Silent {
  readonly node: string
  readonly error: string
  /** Nothing came back from it at all. Absent if the user may not query it, or its answer cannot be read. */
  readonly isUnreachable?: true
  /** The command that lets it answer, if that is known. */
  readonly fix?: string
}

export const NOT_QUERIED: Answers = { views: [], silent: [] }
