import { spawn } from 'node:child_process'
import { createInterface } from 'node:readline'
import { waitFor } from '../../../src/lab/index.ts'

export interface Capture {
  readonly lines: string[]
  readonly end: () => void
}

/** Starts tcpdump on eth0 with the filter. Resolves when it is listening, and collects its lines. */
export async function capture(filter: string, flags: readonly string[] = ['-q'], netns?: string): Promise<Capture> {
  const args = ['-i', 'eth0', '-nnl', '--immediate-mode', ...flags, filter]
  const tcpdump = netns ? spawn('ip', ['netns', 'exec', netns, 'tcpdump', ...args]) : spawn('tcpdump', args)
  const lines: string[] = []
  createInterface({ input: tcpdump.stdout }).on('line', line => void lines.push(line))
  let messages = ''
  tcpdump.stderr.on('data', text => {
    messages += text
  })
  await waitFor(() => messages.includes('listening on'), 'tcpdump to listen')
  return { lines, end: () => void tcpdump.kill('SIGKILL') }
}
