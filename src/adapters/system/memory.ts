/** Makes V8 change from starting quickly to needing little memory. docs/decisions/start-time.md has the figures. */
import { setFlagsFromString } from 'node:v8'
import { MEMORY_FLAGS, START_FLAGS } from './node-flags.ts'

/** Without these flags V8 has helper threads, under which its settings must not change. */
const hasStartFlags = () => START_FLAGS.every(flag => process.execArgv.includes(flag))

/** The flags hold for all threads. Whatever a thread loads afterwards is compiled anew, which only costs time. */
export function setMemoryFlags(): void {
  if (hasStartFlags()) for (const flag of MEMORY_FLAGS) setFlagsFromString(flag)
}
