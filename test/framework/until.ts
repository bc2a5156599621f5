import { setTimeout as sleep } from 'node:timers/promises'
import { waitFor } from '../../src/lab/index.ts'

/** Several clusters share the processors, so conditions are polled slowly. */
const POLL_MS = 300
const TIMEOUT_MS = 240_000

/** `waitFor`, for conditions that run a program such as kubectl. */
export function until<T>(condition: () => T | Promise<T>, what: string): Promise<Exclude<T, undefined | false>> {
  const slowly = async () => {
    const value = await condition()
    if (value === undefined || value === false) await sleep(POLL_MS)
    return value
  }
  return waitFor<T>(slowly, what, TIMEOUT_MS)
}
