/** Follows the routes of the router's kernel to a Service. */
import assert from 'node:assert/strict'
import { createInterface } from 'node:readline'
import { setTimeout as sleep } from 'node:timers/promises'
import { plan, router } from '../../framework/kubernetes/cluster.ts'
import { until } from '../../framework/until.ts'

const LOOK_MS = 100
/** Sessions that end soon after a change count as part of it. */
const AFTERMATH_MS = 5000

/** Runs the change. Rejects if the route ever lacked more than one node, or lacks one in the end. */
export async function keepsRoute(address: string, change: () => Promise<unknown>): Promise<void> {
  const script = `while :; do echo $(ip route show ${address}/32); sleep ${LOOK_MS / 1000}; done`
  const watcher = router.start(['sh', '-c', script])
  const history: { at: string; nodes: string[] }[] = []
  createInterface(watcher.stdout!).on('line', line => {
    const nodes = plan.nodes.filter(node => line.includes(`via ${node.address} `)).map(({ name }) => name)
    if (history.at(-1)?.nodes.join() !== nodes.join()) history.push({ at: new Date().toISOString(), nodes })
  })
  const hasAllNodes = () =>
    until(() => history.at(-1)?.nodes.length === plan.nodes.length, `a route to ${address} by every node`)
  try {
    await hasAllNodes()
    history.splice(0, history.length - 1)
    await change()
    await hasAllNodes()
    await sleep(AFTERMATH_MS)
  } finally {
    watcher.kill()
  }
  const text = history.map(({ at, nodes }) => `${at} ${nodes.join() || 'no route'}`).join('\n')
  if (process.env.VERBOSE) console.log(text)
  assert.ok(
    history.every(({ nodes }) => nodes.length >= plan.nodes.length - 1),
    text,
  )
}
