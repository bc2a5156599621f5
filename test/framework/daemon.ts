import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { run } from '../../src/lab/index.ts'

/** Programs in a network namespace, with a directory for their files. They are killed when this process ends. */
export class Daemons {
  readonly netns: string
  readonly dir: string
  #children: ChildProcess[] = []

  constructor(netns: string) {
    this.netns = netns
    this.dir = mkdtempSync('/tmp/metallb-interop-')
  }

  spawn(argv: readonly string[]): void {
    const args = ['netns', 'exec', this.netns, 'setpriv', '--pdeathsig', 'KILL', ...argv]
    this.#children.push(spawn('ip', args, { stdio: 'ignore' }))
  }

  /** The standard output of a command. */
  async output(argv: readonly string[]): Promise<string> {
    const { stdout } = await run(['ip', 'netns', 'exec', this.netns, ...argv])
    return stdout
  }

  /** Stops the programs with SIGSTOP. They neither read nor write, but the kernel keeps their connections. */
  freeze(): void {
    for (const child of this.#children) child.kill('SIGSTOP')
  }

  thaw(): void {
    for (const child of this.#children) child.kill('SIGCONT')
  }

  /** Kills them with SIGKILL. They can be started again. */
  async kill(): Promise<void> {
    const ended = this.#children.map(child => child.exitCode ?? child.signalCode ?? once(child, 'exit'))
    for (const child of this.#children) child.kill('SIGKILL')
    await Promise.all(ended)
    this.#children = []
  }

  async stop(): Promise<void> {
    await this.kill()
    rmSync(this.dir, { recursive: true, force: true })
  }
}
