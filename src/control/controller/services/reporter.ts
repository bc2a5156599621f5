import { services } from '../../../api/index.ts'
import type { AllocationResult } from '../../../core/allocator/index.ts'
import type { Service } from '../../../core/kubernetes/service.ts'
import { LastingProblems } from '../../../core/reasons/lasting-problems.ts'
import { type EventRecorder, eventTarget, type Logger } from '../../../ports/index.ts'

/** Writes the events and log lines of each decision. */
export class ServiceReporter {
  readonly #recorder: EventRecorder
  readonly #log: Logger
  readonly #lasting = new LastingProblems()

  constructor(recorder: EventRecorder, log: Logger) {
    this.#recorder = recorder
    this.#log = log
  }

  announce(service: Service, { events, logs }: Pick<AllocationResult, 'events' | 'logs'>): void {
    const { key } = service
    const target = eventTarget(services, service)
    const lasting = events.filter(event => event.lasts).map(({ message }) => message)
    const fresh = this.#lasting.update(key, lasting)
    for (const { type, reason, message, lasts } of events)
      if (!lasts || fresh.includes(message)) this.#recorder.event(target, type, reason, message)
    for (const { level, fields } of logs) this.#log[level]({ ...fields, service: key })
  }

  forget(key: string): void {
    this.#lasting.update(key, [])
  }
}
