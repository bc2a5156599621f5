/** Runs the layer 2 responder in a worker thread. */
import type { Transferable } from 'node:worker_threads'
import type { Clock, Logger, Metrics } from '../../../ports/index.ts'
import { type AnnouncementTiming, ResponderClient } from '../../../protocols/node-responder/index.ts'
import { keepaliveMemory } from '../keepalive/shared-socket.ts'
import { SupervisedWorker } from '../threads/supervised-worker.ts'
import type { Supervision } from '../threads/supervision.ts'
import { CountCollector } from './counts.ts'
import { type Exclusions, NO_EXCLUSIONS } from './exclusions.ts'
import type { WorkerSetup } from './worker.ts'

export interface LinuxLayer2Options extends AnnouncementTiming {
  /** The worker's entry, which calls `runLayer2Worker`. */
  readonly worker: URL
  readonly log: Logger
  readonly metrics: Metrics
  readonly clock: Clock
  readonly exclusions?: Exclusions
  /** Whether the debug level is enabled. Only then the thread reports single requests. */
  readonly debug?: boolean
  /** Whether to request SCHED_FIFO, which needs CAP_SYS_NICE; default true. */
  readonly realtime?: boolean
  /** Data for the task that runs in the same thread; called at each start of the thread. */
  readonly coScheduledTask?: () => { readonly data: unknown; readonly transfer: Transferable[] }
}

export class LinuxLayer2Responder extends ResponderClient {
  constructor(options: LinuxLayer2Options) {
    const { worker: url, log, metrics, clock } = options
    const counts = new CountCollector(metrics, () => clock.now())
    super({
      counts,
      log,
      metrics,
      clock,
      thread: events =>
        new SupervisedWorker({
          ...events,
          url,
          log,
          clock,
          name: 'layer2',
          op: 'layer2Responder',
          title: 'layer 2 responder',
          prepare: supervision => prepareWorker(options, supervision, counts.counts),
        }),
    })
  }
}

function prepareWorker(options: LinuxLayer2Options, supervision: Supervision, counts: Uint32Array) {
  const task = options.coScheduledTask?.()
  const data: WorkerSetup = {
    ...supervision,
    counts,
    keepalives: keepaliveMemory(),
    exclusions: options.exclusions ?? NO_EXCLUSIONS,
    verbose: options.debug ?? false,
    realtime: options.realtime ?? true,
    refreshMs: options.refreshMs,
    arpFramesPerSecond: options.arpFramesPerSecond,
    coScheduledTask: task?.data,
  }
  return { data, transfer: task?.transfer }
}
