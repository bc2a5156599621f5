import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import { type Host, waitFor } from '../../../src/lab/index.ts'

export interface Capture {
  readonly lines: string[]
  /** Resolves when `lines` is complete. */
  readonly end: () => Promise<unknown>
}

/** Starts tcpdump on eth0 with the filter. Resolves when it is listening, and collects its lines. */
export async function capture(filter: string, flags: readonly string[] = ['-q'], netns?: string): Promise<Capture> {
  // The change to another user would clear the signal that ends tcpdump with this process.
  const args = [
    '--pdeathsig',
    'KILL',
    'tcpdump',
    '-Z',
    'root',
    '-i',
    'eth0',
    '-nnl',
    '--immediate-mode',
    ...flags,
    filter,
  ]
  const tcpdump = netns ? spawn('ip', ['netns', 'exec', netns, 'setpriv', ...args]) : spawn('setpriv', args)
  const closed = once(tcpdump, 'close')
  const lines: string[] = []
  createInterface({ input: tcpdump.stdout }).on('line', line => void lines.push(line))
  let messages = ''
  tcpdump.stderr.on('data', text => {
    messages += text
  })
  await waitFor(() => messages.includes('listening on'), 'tcpdump to listen')
  const end = () => {
    tcpdump.kill()
    return closed
  }
  return { lines, end }
}

/** The addresses for which the node sends gratuitous ARP during the work, as the observer receives it. */
export async function claimsDuring(observer: Host, node: Host, work: () => Promise<unknown>): Promise<string[]> {
  const { lines, end } = await capture(`ether src ${node.mac} and arp[14:4] = arp[24:4]`, [], observer.netns)
  await work().finally(end)
  return [...new Set(lines.join('\n').match(/(?<=who-has |Reply )[\d.]+/g))].sort()
}
