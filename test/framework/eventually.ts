import { setTimeout as sleep } from 'node:timers/promises'

/** Repeats the assertions until they hold. After the timeout it fails with their last error. */
export async function eventually(assertions: () => Promise<unknown>): Promise<void> {
  for (const end = performance.now() + 120_000; ; await sleep(150)) {
    try {
      await assertions()
      return
    } catch (error) {
      if (performance.now() > end) throw error
    }
  }
}
