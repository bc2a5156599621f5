/** Tells the node agent which nodes have failed. Neither needs the API server for that. */
import type { DatagramSocket, Logger, Task } from '../../../ports/index.ts'
import { Alarm } from '../alarm.ts'
import { MissingNodes, type MissingNodesOptions } from './missing-nodes.ts'
import { encodeNotice, NOTICE } from './notice.ts'
import type { NodeVerdict } from './verdict.ts'

export interface AgentNotifierOptions extends MissingNodesOptions {
  readonly openUdp: (at: { address: string; port: number }) => Promise<DatagramSocket>
  readonly port: number
  readonly log: Logger
}

/** From a Node that is not ready, Kubernetes and kube-proxy need up to this time to remove its endpoints. */
const REMOVAL_MS = 60_000

export class AgentNotifier implements Task {
  readonly name = 'notices to the node agent'
  readonly #options: AgentNotifierOptions
  readonly #alarm: Alarm
  readonly #failed = new Map<string, string>()
  #socket: DatagramSocket | undefined
  #missing: MissingNodes | undefined

  constructor(options: AgentNotifierOptions) {
    this.#options = options
    this.#alarm = new Alarm(options.clock, () => this.#send())
  }

  async start(): Promise<void> {
    const { openUdp, port, log } = this.#options
    try {
      this.#socket = await openUdp({ address: NOTICE.speakerAddress, port })
    } catch (error) {
      log.error({ op: 'avoidDeadNodes', error, msg: `dead nodes are not avoided: cannot open UDP port ${port}` })
      return
    }
    this.#missing = new MissingNodes(this.#options, (node, failure) => this.#update(node, failure), REMOVAL_MS)
    this.#send()
  }

  async stop(): Promise<void> {
    this.#missing?.stop()
    this.#alarm.set(undefined)
    await this.#socket?.close()
  }

  #update(node: string, failure: NodeVerdict | undefined): void {
    if (this.#failed.get(node) === failure?.code) return
    if (failure === undefined) this.#failed.delete(node)
    else this.#failed.set(node, failure.code)
    this.#alarm.set(0) // nodes that fail together share a notice
  }

  #send(): void {
    const { port, clock } = this.#options
    this.#socket?.send(encodeNotice(this.#failed), NOTICE.agentAddress, port)
    this.#alarm.set(clock.monotonic() + (this.#failed.size > 0 ? NOTICE.intervalMs : NOTICE.idleIntervalMs))
  }
}
