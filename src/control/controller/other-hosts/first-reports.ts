import { type ConfigurationStateResource, isPodReady, type PodResource, pods, podsOf } from '../../../api/index.ts'
import type { Clock, Informer, KubeApi, Logger, Task } from '../../../ports/index.ts'
import { Alarm } from '../../shared/alarm.ts'
import { isSpeakerState } from '../../shared/config/index.ts'

export interface FirstReportsOptions {
  readonly states: Informer<ConfigurationStateResource>
  readonly kube: Pick<KubeApi, 'list'>
  readonly namespace: string
  readonly clock: Clock
  readonly log: Logger
}

/** The longest wait for the first speaker. Nothing could be announced in that time anyway. */
export const FIRST_REPORT_MS = 60_000
/** The longest wait for the other speakers, and for the API server. */
export const FURTHER_REPORTS_MS = 5000

/**
 * At an installation, pools and Services may exist before any speaker runs, and a Service would get the gateway's
 * address for good. So assignment waits if there are speaker Pods, of which none has reported or is ready.
 */
export class FirstReports implements Task {
  readonly name = 'first reports'
  /** Resolves when addresses may be assigned. */
  readonly done: Promise<void>
  readonly #options: FirstReportsOptions
  readonly #deadline: Alarm
  #isOver = false
  #resolve = () => {}
  #unsubscribe = () => {}

  constructor(options: FirstReportsOptions) {
    this.#options = options
    this.#deadline = new Alarm(options.clock, () => this.stop())
    this.done = new Promise(resolve => {
      this.#resolve = resolve
    })
  }

  start(): void {
    this.#endAfter(FURTHER_REPORTS_MS)
    void this.#startingSpeakers().then(count => (count === 0 || this.#isOver ? this.stop() : this.#waitFor(count)))
  }

  stop(): void {
    this.#isOver = true
    this.#deadline.set(undefined)
    this.#unsubscribe()
    this.#resolve()
  }

  /** 0 if a speaker runs already, or if the Pods cannot be read. */
  async #startingSpeakers(): Promise<number> {
    const { states, kube, namespace } = this.#options
    await states.whenSynced()
    if (states.list().some(state => this.#isReport(state))) return 0
    const speakers = podsOf('speaker', await kube.list(pods, { namespace }, labelsAndConditions).catch(() => []))
    return speakers.some(isPodReady) ? 0 : speakers.length
  }

  #waitFor(speakers: number): void {
    const { states, log } = this.#options
    const msg = 'no address is assigned until a speaker has reported the gateways'
    log.info({ event: 'waitingForSpeakers', speakers, maxSeconds: FIRST_REPORT_MS / 1000, msg })
    this.#endAfter(FIRST_REPORT_MS)
    const reported = new Set<string>()
    this.#unsubscribe = states.subscribe(({ object }) => {
      if (!this.#isReport(object)) return
      if (reported.size === 0) this.#endAfter(FURTHER_REPORTS_MS)
      if (reported.add(object.metadata.name).size >= speakers) this.#endAfter(0)
    })
  }

  /** A speaker creates the object with its report. */
  #isReport(state: ConfigurationStateResource): boolean {
    return isSpeakerState(state) && state.metadata.namespace === this.#options.namespace
  }

  #endAfter(ms: number): void {
    this.#deadline.set(this.#options.clock.monotonic() + ms)
  }
}

function labelsAndConditions({ metadata: { name, labels }, status }: PodResource): PodResource {
  return { metadata: { name, labels }, status: { conditions: status?.conditions } }
}
