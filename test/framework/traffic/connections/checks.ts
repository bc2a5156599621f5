/** Steps of tests about open connections. */
import assert from 'node:assert/strict'
import type { TestContext } from 'node:test'
import type { Plan } from '../../../../src/lab/index.ts'
import { OpenConnections } from './open-connections.ts'
import { clientBehindRouter } from './router.ts'

/** They are closed when the test ends. */
export async function openBehindRouter(
  t: TestContext,
  plan: Plan,
  addresses: readonly string[],
  count?: number,
  firstPort?: number,
) {
  const open = await OpenConnections.open(await clientBehindRouter(plan), addresses, count, firstPort)
  t.after(() => {
    open.close()
    t.diagnostic(`the slowest echo took ${open.longestDelayMs} ms`)
  })
  return open
}

export async function noneBreaks(...all: OpenConnections[]): Promise<void> {
  for (const open of all) {
    const counts = await open.count()
    const message = [JSON.stringify(counts), ...open.errors].join('\n')
    assert.deepEqual(counts, { alive: open.states.length, broken: 0, hung: 0 }, message)
  }
}
