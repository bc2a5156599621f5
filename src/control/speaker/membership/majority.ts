/** The majority rule: a node that reaches only a minority of the speakers announces nothing by layer 2. */
import type { PodResource } from '../../../api/kubernetes/index.ts'
import { type Minority, minorityOf } from '../../../core/announcement/index.ts'
import type { Informer, Logger } from '../../../ports/index.ts'
import type { MemberStatus } from './member-status.ts'

/**
 * Nodes that this one reaches, itself included. A silent node does not count even if nobody confirms that, so in doubt
 * this node stops announcing.
 */
export function seenOf(statuses: ReadonlyMap<string, MemberStatus>): Set<string> {
  const isSeen = (status: MemberStatus) => status === 'listed' || status === 'joining' || status === 'contradicted'
  return new Set([...statuses].filter(([, status]) => isSeen(status)).map(([node]) => node))
}

/** Nodes that should have a speaker, by its pods. While the API server is unreachable the last known pods count. */
export class Majority {
  readonly #pods: Informer<PodResource>
  /** Nodes on which a speaker has run. */
  readonly #voters = new Set<string>()

  constructor(pods: Informer<PodResource>) {
    this.#pods = pods
  }

  minority(statuses: ReadonlyMap<string, MemberStatus>): Minority | undefined {
    const pods = this.#pods.list()
    // A new node has no vote before its speaker runs. An old one keeps it while a rollout replaces its Pod.
    for (const node of expectedOf(pods.filter(({ status }) => status?.phase !== 'Pending'))) this.#voters.add(node)
    return minorityOf(
      expectedOf(pods).filter(node => this.#voters.has(node)),
      seenOf(statuses),
    )
  }

  /** Called when the set of these nodes may have changed. */
  subscribe(listener: () => void): () => void {
    return this.#pods.subscribe(listener)
  }
}

/** An ended Pod does not count: either a new one follows on the same node, or the node is gone. */
function expectedOf(pods: readonly PodResource[]): string[] {
  return pods.flatMap(({ spec, status }) => {
    const ended = status?.phase === 'Succeeded' || status?.phase === 'Failed'
    return ended || !spec?.nodeName ? [] : [spec.nodeName]
  })
}

export function sameMinority(left: Minority | undefined, right: Minority | undefined): boolean {
  return left?.seen === right?.seen && left?.expected === right?.expected
}

export function logMinority(log: Logger, minority: Minority | undefined): void {
  const op = 'majority'
  const msg = 'this node reaches only a minority of the speakers, layer 2 announcements stopped'
  if (minority !== undefined) log.warn({ op, ...minority, msg })
  else log.info({ op, msg: 'this node reaches a majority of the speakers again' })
}
