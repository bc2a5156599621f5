/** Removes a lab from another process, running or crashed, by its recorded pids and the prefix of its namespaces. */
import { removeNetwork } from '../network/network.ts'
import { waitFor } from '../wait.ts'
import { claimLab, type Holder, holderOf, holdsLab, labDirectory, releaseLab } from './claim.ts'
import { isRunning, readState, removeDirectory } from './state.ts'
import { endStrayProcesses, signal } from './stray-processes.ts'

const GRACE_MS = 60_000

/** Does nothing if there is no such lab. */
export async function tearDown(name: string): Promise<void> {
  const holder = holderOf(name)
  if (holder !== undefined && holder.pid !== process.pid) await endHolder(holder)
  if (!holdsLab(name)) await claimLab(name, labDirectory(name))
  await removeLeftovers(name)
  releaseLab(name)
}

/** Removes the processes, namespaces and files of a lab that no longer runs. The caller must have claimed its name. */
export async function removeLeftovers(name: string): Promise<void> {
  const dir = labDirectory(name)
  const state = readState(dir)
  const own = state === undefined || state.name === name
  const left = own ? (state?.processes ?? []).filter(isRunning) : []
  signal(left, 'SIGKILL')
  await waitFor(() => !left.some(isRunning), `processes ${left.map(({ pid }) => pid).join(', ')} to end`)
  await endStrayProcesses(name)
  await removeNetwork(name)
  if (own) removeDirectory(dir)
}

/** Asks the lab's process to shut the lab down, and kills it if it does not end. Its child processes die with it. */
async function endHolder(holder: Holder): Promise<void> {
  const ended = () => !isRunning(holder)
  signal([holder], 'SIGTERM')
  try {
    await waitFor(ended, 'the process of the lab to end', GRACE_MS)
  } catch {
    signal([holder], 'SIGKILL')
    await waitFor(ended, `the process of the lab (pid ${holder.pid}) to end`)
  }
}
