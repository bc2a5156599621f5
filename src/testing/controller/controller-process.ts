/** Runs the controller or the operator as a separate process, outside a cluster. */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { TestContext } from 'node:test'
import { programFile } from '../../lab/programs.ts'
import { freePort } from '../network/free-port.ts'

const PROGRAM = programFile('metallb')
export const NAMESPACE = 'metallb-system'

export interface DaemonProcess {
  /** Resolves when the log matches. Rejects if the process ends before that. */
  untilLogged(pattern: RegExp): Promise<void>
  /** The HTTP status of `healthz` or `readyz`. */
  probe(name: string): Promise<number>
  signal(signal: NodeJS.Signals): void
  /** The exit code. */
  ended(): Promise<number | null>
  log(): string
}

interface StartOptions {
  readonly kubeconfig: string
  readonly pod?: string
  readonly flags?: readonly string[]
  readonly env?: Readonly<Record<string, string>>
}

export function startController(t: TestContext, options: StartOptions): Promise<DaemonProcess> {
  return startDaemon(t, 'controller', options)
}

async function startDaemon(
  t: TestContext,
  daemon: 'controller' | 'operator',
  { kubeconfig, pod = `${daemon}-0`, flags = [], env }: StartOptions,
): Promise<DaemonProcess> {
  const path = join(mkdtempSync(join(tmpdir(), `${daemon}-`)), 'kubeconfig')
  writeFileSync(path, kubeconfig)
  const probes = await freePort()
  const common = [`--kubeconfig=${path}`, `--namespace=${NAMESPACE}`, `--health-probe-port=${probes}`, '--port=0']
  const argv = [PROGRAM, daemon, ...common, `--pod-name=${pod}`, ...flags]
  const child: ChildProcess = spawn(process.execPath, argv, {
    env: { ...process.env, ...env },
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  const exit = once(child, 'exit')
  t.after(() => void child.kill('SIGKILL'))
  let log = ''
  child.stdout!.on('data', chunk => {
    log += String(chunk)
  })
  return {
    async untilLogged(pattern) {
      while (!pattern.test(log)) {
        if (child.exitCode !== null) throw new Error(`the ${daemon} ended before its log matched ${pattern}:\n${log}`)
        await new Promise(resolve => setTimeout(resolve, 20))
      }
    },
    probe: async name => (await fetch(`http://127.0.0.1:${probes}/${name}`)).status,
    signal: signal => void child.kill(signal),
    ended: async () => (await exit)[0],
    log: () => log,
  }
}
