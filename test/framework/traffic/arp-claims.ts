import { once } from 'node:events'
import { type Host, waitFor } from '../../../src/lab/index.ts'

/** The addresses for which the node sends gratuitous ARP during the work, as the observer receives it. */
export async function claimsDuring(observer: Host, node: Host, work: () => Promise<unknown>): Promise<string[]> {
  const filter = `ether src ${node.mac} and arp[14:4] = arp[24:4]`
  const tcpdump = observer.start(['tcpdump', '-Z', 'root', '-lni', 'eth0', '--immediate-mode', filter])
  const closed = once(tcpdump, 'close')
  let output = ''
  for (const stream of [tcpdump.stdout!, tcpdump.stderr!])
    stream.on('data', data => {
      output += data
    })
  try {
    await waitFor(() => output.includes('listening on'), 'tcpdump to start')
    await work()
  } finally {
    tcpdump.kill()
    await closed
  }
  return [...new Set(output.match(/(?<=who-has |Reply )[\d.]+/g))].sort()
}
