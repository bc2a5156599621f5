/** Shows on a real cluster whether a change makes new connections fail. */
import assert from 'node:assert/strict'
import { plan } from '../kubernetes/cluster.ts'
import { speakerLog } from '../kubernetes/daemons.ts'
import { until } from '../until.ts'
import { NewConnections } from './new-connections.ts'

const RESPONSE_MS = 10_000
/** A connection that is open while its address moves breaks. That is at most a few of them. */
const MAX_BROKEN_PER_ADDRESS = 4

/** Rejects if a new connection fails during the change, or in the two seconds after it. Returns a summary. */
export async function noRequestFails(addresses: readonly string[], change: () => Promise<void>): Promise<string> {
  const requests = new NewConnections(addresses, RESPONSE_MS)
  try {
    await change()
    const wanted = requests.opened + 20 * addresses.length
    await until(() => requests.opened >= wanted, 'more requests')
  } finally {
    requests.stop()
  }
  const stoppedAt = Date.now()
  await until(() => requests.knownUntil > stoppedAt, 'the last requests to end')
  const failed = requests.unanswered.filter(({ outcome }) => outcome === 'failed')
  const broken = requests.unanswered.filter(({ outcome }) => outcome === 'broken')
  const summary = `${requests.opened} requests, ${failed.length} failed, ${broken.length} broke while open`
  const details = [...failed, ...broken].map(
    ({ address, sentAt, outcome }) => `${address} ${new Date(sentAt).toISOString()} ${outcome}`,
  )
  const isFine = failed.length === 0 && broken.length <= MAX_BROKEN_PER_ADDRESS * addresses.length
  if (!isFine)
    assert.fail([summary, ...details.slice(0, 40), ...logsAround((failed[0] ?? broken[0])!.sentAt)].join('\n'))
  return summary
}

/** What the speakers logged in the seconds around a time. The container runtime begins each line with its time. */
function logsAround(time: number): string[] {
  const isNear = (line: string) => Math.abs(Date.parse(line.split(' ', 1)[0]!) - time) < 4000
  const matters = (line: string) => isNear(line) && !line.includes(' reconcile"')
  return plan.nodes.flatMap(({ name }) => [`speaker on ${name}:`, ...speakerLog(name).filter(matters).slice(0, 30)])
}
