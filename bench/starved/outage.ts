/** Turns the switch off and on again. */
import { setTimeout as sleep } from 'node:timers/promises'
import { ip } from '../../src/lab/index.ts'
import type { Cluster } from '../churn/cluster.ts'
import { askRouter } from './scene.ts'

export const OUTAGE_SECONDS = 20
const SAMPLE_MS = 50

/** For each speaker: its CPU time during the outage, and when the router had its routes again, in milliseconds. */
export async function measureOutage(cluster: Cluster): Promise<number[][]> {
  const { plan, speakers } = cluster
  const setPorts = (state: string) => {
    const ofNodes = plan.nodes.map(({ name }) => `link set ${name} ${state}`)
    // The nodes have a second link, to the API server.
    return Promise.all([ip(plan.switch, [`link set router ${state}`, ...ofNodes]), ip(plan.control, ofNodes)])
  }
  const cpuTimes = () => speakers.map(name => cluster.cpuMsOf(name))
  const routes = await routeCounts(cluster)
  const before = cpuTimes()
  await setPorts('down')
  await sleep(OUTAGE_SECONDS * 1000)
  const after = cpuTimes()
  await setPorts('up')
  const startMs = performance.now()
  const backMs = speakers.map(() => Infinity)
  while (backMs.includes(Infinity)) {
    await sleep(SAMPLE_MS)
    for (const [index, count] of (await routeCounts(cluster)).entries())
      if (count === routes[index]) backMs[index] = Math.min(backMs[index]!, performance.now() - startMs)
  }
  return speakers.map((_, index) => [after[index]! - before[index]!, backMs[index]!].map(Math.round))
}

async function routeCounts(cluster: Cluster): Promise<number[]> {
  const routes = await askRouter(cluster, 'show', 'route')
  return cluster.plan.nodes.map(({ name }) => routes.split(`[${name} `).length - 1)
}
