/**
 * Answers kubelet's liveness probes in the layer 2 thread. On a node that is short of CPU time, one turn of the main
 * thread's event loop can outlast any timeout, and a restart would only add work. Both threads accept on the same
 * socket, so the one that runs first answers.
 */
import type { MessagePort } from 'node:worker_threads'
import { accept, close, MSG_DONTWAIT, recv, send } from '../ffi.ts'
import type { CoScheduledTask } from '../layer2/co-scheduled-task.ts'

export interface HealthzSetup {
  /** The listening socket of the probe port. */
  readonly fd: number
  /** Takes the descriptors of connections with other requests to the main thread. */
  readonly port: MessagePort
}

const MSG_PEEK = 2
const MAX_REQUEST_BYTES = 1024
const RESPONSE = Buffer.from(
  [
    'HTTP/1.1 200 OK',
    'content-type: text/plain; charset=utf-8',
    'content-length: 2',
    'x-content-type-options: nosniff',
    'connection: close',
    '',
    'ok',
  ].join('\r\n'),
)

/** Adds the answers to a task, which must end the process if the main thread is blocked, as kubelet no longer will. */
export class WithHealthz implements CoScheduledTask {
  readonly #task: CoScheduledTask
  readonly #setup: HealthzSetup
  readonly #request = Buffer.allocUnsafeSlow(MAX_REQUEST_BYTES)
  #taskFds: readonly number[] = []
  #fds: readonly number[] = []

  constructor(task: CoScheduledTask, setup: HealthzSetup) {
    this.#task = task
    this.#setup = setup
  }

  get fds(): readonly number[] {
    if (this.#taskFds !== this.#task.fds) {
      this.#taskFds = this.#task.fds
      this.#fds = [...this.#taskFds, this.#setup.fd]
    }
    return this.#fds
  }

  get nextMs(): number {
    return this.#task.nextMs
  }

  get speakers(): CoScheduledTask['speakers'] {
    return this.#task.speakers
  }

  get speakerChanges(): number {
    return this.#task.speakerChanges
  }

  turn(nowMs: number, isReady: (place: number) => boolean): void {
    if (isReady(this.#taskFds.length)) this.#accept()
    this.#task.turn(nowMs, isReady)
  }

  close(): void {
    this.#task.close()
    this.#setup.port.close()
  }

  #accept(): void {
    const fd = accept(this.#setup.fd)
    if (fd < 0) return // the main thread was first
    const length = recv(fd, this.#request, this.#request.length, MSG_DONTWAIT | MSG_PEEK)
    const request = this.#request.toString('latin1', 0, length)
    if (!request.startsWith('GET /healthz HTTP/1.1\r\n') || !request.endsWith('\r\n\r\n')) {
      this.#setup.port.postMessage(fd)
      return
    }
    recv(fd, this.#request, length, MSG_DONTWAIT) // with unread data, `close` would reset the connection
    send(fd, RESPONSE, RESPONSE.length, MSG_DONTWAIT)
    close(fd)
  }
}
