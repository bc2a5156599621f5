/** Tells the node agent which nodes have failed. Neither needs the API server for that. */
import { type ConfigurationStateResource, removalDelayMsOf } from '../../../api/index.ts'
import {
  afterRunningFor,
  type DatagramSocket,
  type Informer,
  type Logger,
  type Task,
  type Timer,
} from '../../../ports/index.ts'
import { Alarm } from '../alarm.ts'
import { MissingNodes, type MissingNodesOptions } from './missing-nodes.ts'
import { encodeNotice, type Failure, NOTICE } from './notice.ts'
import { msUntilPauseIsRuledOut, type NodeVerdict } from './verdict.ts'

export interface AgentNotifierOptions extends MissingNodesOptions {
  readonly openUdp: (at: { address: string; port: number }) => Promise<DatagramSocket>
  readonly port: number
  /** Has no other object. It says how long a node may pause. */
  readonly controllerState: Informer<ConfigurationStateResource>
  readonly log: Logger
}

/** From a Node that is not ready, Kubernetes and kube-proxy need up to this time to remove its endpoints. */
const REMOVAL_MS = 60_000

export class AgentNotifier implements Task {
  readonly name = 'notices to the node agent'
  readonly #options: AgentNotifierOptions
  readonly #alarm: Alarm
  /** The code of the verdict, by node. */
  readonly #failed = new Map<string, string>()
  /** The failed nodes for which a pause is not ruled out yet. */
  readonly #mayBePaused = new Map<string, Timer>()
  #pauseMs = 0
  #unsubscribe = () => {}
  #socket: DatagramSocket | undefined
  #missing: MissingNodes | undefined

  constructor(options: AgentNotifierOptions) {
    this.#options = options
    this.#alarm = new Alarm(options.clock, () => this.#send())
  }

  async start(): Promise<void> {
    const { openUdp, port, controllerState, log } = this.#options
    try {
      this.#socket = await openUdp({ address: NOTICE.speakerAddress, port })
    } catch (error) {
      log.error({ op: 'avoidDeadNodes', error, msg: `dead nodes are not avoided: cannot open UDP port ${port}` })
      return
    }
    this.#unsubscribe = controllerState.subscribe(({ object }) => {
      this.#pauseMs = removalDelayMsOf(object)
    })
    this.#missing = new MissingNodes(this.#options, (node, failure) => this.#update(node, failure), REMOVAL_MS)
    this.#send()
  }

  async stop(): Promise<void> {
    this.#unsubscribe()
    this.#missing?.stop()
    for (const timer of this.#mayBePaused.values()) timer.cancel()
    this.#alarm.set(undefined)
    await this.#socket?.close()
  }

  #update(node: string, failure: NodeVerdict | undefined): void {
    if (this.#failed.get(node) === failure?.code) return
    if (failure === undefined) {
      this.#failed.delete(node)
      this.#endWait(node)
    } else {
      if (!this.#failed.has(node)) this.#waitForReturn(node, failure)
      this.#failed.set(node, failure.code)
    }
    this.#sendSoon()
  }

  #waitForReturn(node: string, failure: NodeVerdict): void {
    const remainingMs = msUntilPauseIsRuledOut(failure, this.#pauseMs)
    if (remainingMs <= 0) return
    const timer = afterRunningFor(this.#options.clock, remainingMs, () => {
      this.#endWait(node)
      this.#sendSoon()
    })
    this.#mayBePaused.set(node, timer)
  }

  #endWait(node: string): void {
    this.#mayBePaused.get(node)?.cancel()
    this.#mayBePaused.delete(node)
  }

  /** Nodes that fail together share a notice. */
  #sendSoon(): void {
    this.#alarm.set(0)
  }

  #send(): void {
    const { port, clock } = this.#options
    const failed = new Map<string, Failure>()
    for (const [node, code] of this.#failed) failed.set(node, { code, mayBePaused: this.#mayBePaused.has(node) })
    this.#socket?.send(encodeNotice(failed), NOTICE.agentAddress, port)
    this.#alarm.set(clock.monotonic() + (this.#failed.size > 0 ? NOTICE.intervalMs : NOTICE.idleIntervalMs))
  }
}
