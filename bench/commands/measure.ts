/** Runs metallbctl under GNU time, which also counts the programs that it starts, such as kubectl and Helm. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, writeFileSync } from 'node:fs'
import { loadavg } from 'node:os'
import type { Readable } from 'node:stream'
import { text } from 'node:stream/consumers'
import { table } from '../../src/adapters/system/terminal.ts'
import { median } from '../churn/report.ts'

const RUNS = 3

export interface Usage {
  readonly wallMs: number
  readonly cpuMs: number
  /** Of the largest process. */
  readonly peakMiB: number
}

export type Row = Usage & { readonly command: string }

export interface Ending {
  readonly exitCode?: number
  /** For a command that runs until Ctrl-C: resolves when it has done its work. */
  readonly interruptAfter?: (output: Readable) => Promise<void>
}

export async function measure(
  kubeconfig: string,
  command: string,
  { exitCode = 0, interruptAfter }: Ending = {},
): Promise<Usage> {
  const argv = [process.execPath, 'dist/tools/metallbctl.js', ...command.split(' '), '--kubeconfig', kubeconfig]
  const child = spawn('/usr/bin/time', ['--format=%e %U %S %M', ...argv], {
    detached: true,
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  const [stdout, stderr, [code]] = await Promise.all([
    // GNU time ignores SIGINT, and passes no signal on.
    interruptAfter?.(child.stdout).finally(() => process.kill(-child.pid!, 'SIGINT')) ?? text(child.stdout),
    text(child.stderr),
    once(child, 'close'),
  ])
  if (code !== exitCode) throw new Error(`${command} ended with ${code}:\n${stdout ?? ''}${stderr}`)
  const [wall = 0, user = 0, system = 0, peakKiB = 0] = stderr.trimEnd().split('\n').at(-1)!.split(' ').map(Number)
  return { wallMs: Math.round(1000 * wall), cpuMs: Math.round(1000 * (user + system)), peakMiB: peakKiB >> 10 }
}

/** The medians of several runs. */
export async function typical(run: () => Promise<Usage>): Promise<Usage> {
  const runs: Usage[] = []
  while (runs.length < RUNS) runs.push(await run())
  const of = (field: keyof Usage) => median(runs.map(usage => usage[field]))
  return { wallMs: of('wallMs'), cpuMs: of('cpuMs'), peakMiB: of('peakMiB') }
}

export function report(name: string, rows: readonly Row[]): void {
  const cells = rows.map(row => Object.values(row).map(String))
  console.log(`${name}\n${table([['command', 'ms', 'CPU ms', 'MiB'], ...cells])}`)
  mkdirSync('bench/results', { recursive: true })
  writeFileSync(`bench/results/${name}.json`, `${JSON.stringify({ load: loadavg()[0], rows }, null, 2)}\n`)
}
