import { boundMs } from './bounds.ts'
import type { Header, WatchedService } from './history.ts'
import type { Moment } from './moments.ts'

/**
 * Says what is wrong at a moment; undefined if the guarantee does not apply then. A problem breaks the guarantee if the
 * same text lasts for its bound.
 */
export type Judge = (moment: Moment, index: number) => readonly string[] | undefined

export interface Run extends Header {
  readonly moments: readonly Moment[]
}

export interface Subject {
  readonly service: WatchedService
  readonly address: string
}

/** The recorder may see a cause this much later than its effect. */
export const LAG_MS = 1000

/** Hold-down doubles up to this factor for a node that fails repeatedly. */
const MAX_HOLD_DOWN_FACTOR = 8

export const problemIf = (isWrong: boolean, text: string) => (isWrong ? [text] : [])
export const announces = (node: string, address: string, { announcers }: Moment) =>
  announcers[address]?.includes(node) ?? false
export const holdDownMs = ({ options }: Run) => 1000 * MAX_HOLD_DOWN_FACTOR * options.holdDownSeconds
export const detectionMs = ({ options }: Run) => 1000 * (options.detectionSeconds ?? 0)
export const settleMs = (run: Run) => boundMs('established') + holdDownMs(run)

/**
 * How much longer than the others an address stays with a silent node. Real node agents can stop keeping connections
 * under faults, which the history does not show.
 */
export function pauseWaitMs({ options, simulated }: Run, service: WatchedService): number {
  const isSetByFlag = options.fastFailover || options.detectionSeconds !== undefined
  const losesNothing = simulated !== undefined && options.keepConnections && service.loses === undefined
  return service.protocol === 'bgp' || isSetByFlag || losesNothing ? 0 : boundMs('pause-wait')
}

export function byNode<T>({ options }: Header, make: (node: string) => T): Record<string, T> {
  return Object.fromEntries(options.nodes.map(node => [node, make(node)]))
}
