import { readdirSync, readFileSync } from 'node:fs'

/** Node's inspector runs in a thread with this name, whether a flag, SIGUSR1 or the program started it. */
const THREAD = 'InspectorIo'

/**
 * Whether the process can be debugged, so that its main thread may be at a breakpoint. Works in every thread, unlike
 * `inspector.url()`, which also needs 2.5 MB.
 */
export function isInspected(): boolean {
  return readdirSync('/proc/self/task').some(id => nameOf(id) === THREAD)
}

function nameOf(id: string): string {
  try {
    return readFileSync(`/proc/self/task/${id}/comm`, 'utf8').trim()
  } catch {
    return '' // it has ended
  }
}
