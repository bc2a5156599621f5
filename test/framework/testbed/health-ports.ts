/** Plays kube-proxy's health ports, which the lab lacks. */
import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { Host, type NodePlan } from '../../../src/lab/index.ts'

/** Listens on the ports in its arguments, and then prints a line. */
const SERVER = `const listen = port =>
  events.once(http.createServer((_, response) => response.end('{}')).listen(port), 'listening')
Promise.all(process.argv.slice(1).map(listen)).then(() => console.log('listening'))`

export class HealthPorts {
  readonly #ports: readonly number[]
  readonly #areOpen: boolean
  readonly #servers = new Map<NodePlan, ChildProcess>()

  constructor({ ports = [], areOpen = false }: { ports?: readonly number[]; areOpen?: boolean } = {}) {
    this.#ports = ports
    this.#areOpen = areOpen
  }

  async followKubeProxy(node: NodePlan, runs = true): Promise<void> {
    if (this.#areOpen) await this.set(node, runs)
  }

  async set(node: NodePlan, isOpen: boolean): Promise<void> {
    this.signal(node, 'SIGKILL')
    if (!isOpen) return
    const server = new Host(node).start([process.execPath, '-e', SERVER, ...this.#ports.map(String)])
    this.#servers.set(node, server)
    await once(server.stdout!, 'data')
  }

  signal(node: NodePlan, signal: NodeJS.Signals): void {
    this.#servers.get(node)?.kill(signal)
  }
}
