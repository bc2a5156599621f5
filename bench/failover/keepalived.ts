/**
 * Runs keepalived on the nodes of a lab. Each node is the master of an equal share of the addresses, as with MetalLB.
 */
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Lab, waitFor } from '../../src/lab/index.ts'
import type { Balancer } from './balancer.ts'

/** A backup waits the shorter, the higher its priority is (RFC 5798 section 6.1). */
const MASTER_PRIORITY = 250

export class Keepalived implements Balancer {
  readonly #lab: Lab
  readonly #addresses: readonly string[]
  readonly #pool: string
  readonly #intervalMs: number
  /** By node: the VRRP process, then its parent. */
  readonly #pids = new Map<string, number[]>()

  /** `heal` starts it. */
  constructor(lab: Lab, addresses: readonly string[], pool: string, intervalMs: number) {
    this.#lab = lab
    this.#addresses = addresses
    this.#pool = pool
    this.#intervalMs = intervalMs
  }

  pids(node: string): number[] {
    return this.#pids.get(node) ?? []
  }

  async kill(node: string): Promise<void> {
    this.#end(node)
    await this.#lab.kill(node)
  }

  async heal(): Promise<void> {
    const stopped = this.#lab.plan.nodes.map(({ name }) => name).filter(node => !this.#pids.has(node))
    // A node that boots has lost its addresses. The namespace keeps them.
    for (const node of stopped) await this.#lab.node(node).exec(['ip', 'address', 'flush', 'to', this.#pool])
    await this.#lab.heal()
    await Promise.all(stopped.map(node => this.#start(node)))
  }

  close(): void {
    for (const node of [...this.#pids.keys()]) this.#end(node)
  }

  /** The VRRP process goes first. If it outlived its parent, it would hand its addresses over. */
  #end(node: string): void {
    for (const pid of this.pids(node)) process.kill(pid, 'SIGKILL')
    this.#pids.delete(node)
  }

  async #start(node: string): Promise<void> {
    const file = (ending: string) => join(this.#lab.dir, `keepalived-${node}.${ending}`)
    for (const ending of ['pid', 'vrrp.pid']) rmSync(file(ending), { force: true })
    writeFileSync(file('conf'), this.#configOf(node))
    const parent = this.#lab
      .node(node)
      .start([
        'keepalived',
        '--dont-fork',
        '--vrrp',
        '--no-syslog',
        `--use-file=${file('conf')}`,
        `--pid=${file('pid')}`,
        `--vrrp_pid=${file('vrrp.pid')}`,
      ])
    const readPid = () => {
      if (parent.exitCode !== null) throw new Error(`keepalived on ${node} ended with exit code ${parent.exitCode}`)
      return (existsSync(file('vrrp.pid')) && Number(readFileSync(file('vrrp.pid'), 'utf8'))) || undefined
    }
    this.#pids.set(node, [await waitFor(readPid, `keepalived on ${node}`), parent.pid!])
  }

  #configOf(node: string): string {
    const { nodes } = this.#lab.plan
    const place = nodes.findIndex(({ name }) => name === node)
    const instances = nodes.map((_, master) => {
      const share = this.#addresses.filter((_, n) => n % nodes.length === master)
      const rank = (place - master + nodes.length) % nodes.length
      const priority = Math.ceil(MASTER_PRIORITY * (1 - rank / (2 * nodes.length)))
      return share.length === 0 ? '' : this.#instance(master + 1, priority, share)
    })
    return `global_defs {\n  vrrp_version 3\n}\n${instances.join('')}`
  }

  /** An advertisement holds few addresses. The excluded ones move with it without being listed. */
  #instance(id: number, priority: number, [first, ...others]: readonly string[]): string {
    return `vrrp_instance share${id} {
  interface eth0
  virtual_router_id ${id}
  priority ${priority}
  advert_int ${this.#intervalMs / 1000}
  virtual_ipaddress {
    ${first}
  }
  virtual_ipaddress_excluded {
    ${others.join('\n    ')}
  }
}
`
  }
}
