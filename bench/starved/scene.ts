/** A real API server, BIRD, and a speaker of upstream beside two of ours. It runs in the API server's namespace. */
import { mkdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { bgpPeers } from '../../src/api/index.ts'
import { NAMESPACE } from '../../src/lab/cluster/objects.ts'
import { inside, must, waitFor } from '../../src/lab/index.ts'
import { Cluster, UPSTREAM } from '../churn/cluster.ts'
import { install } from '../churn/install.ts'
import { CLUSTER_OPTIONS, RESULTS } from './options.ts'

export const HOLD_TIME = '9s'
/**
 * Each case has new speakers, because they need more CPU time for code that runs for the first time. Ours look for
 * kube-proxy in their first 30 s, which these nodes lack.
 */
const AGE_MS = 35_000
const GRACE_MS = 5000

export async function startCluster(): Promise<Cluster> {
  rmSync(RESULTS, { recursive: true, force: true })
  mkdirSync(join(RESULTS, 'logs'), { recursive: true })
  const cluster = new Cluster(CLUSTER_OPTIONS, 'ours')
  await cluster.prepare()
  await install(cluster)
  const body = { spec: { holdTime: HOLD_TIME } }
  await cluster.kube.patch(bgpPeers, { namespace: NAMESPACE, name: 'router' }, { type: 'merge', body })
  await cluster.startController()
  return cluster
}

/** Does the work with new speakers. `otherProgram` replaces the last one. */
export async function withSpeakers<T>(cluster: Cluster, otherProgram: string | undefined, work: () => Promise<T>) {
  const programs = [join(UPSTREAM, 'speaker'), undefined, otherProgram]
  for (const [index, program] of programs.entries())
    await cluster.startSpeaker(cluster.plan.nodes[index]!, program === undefined ? undefined : [program])
  await sleep(AGE_MS)
  await waitFor(async () => (await sessionsUp(cluster)).every(Boolean), 'all sessions', 120_000)
  const result = await work()
  await cluster.processes.stop(({ name }) => cluster.speakers.includes(name), GRACE_MS)
  return result
}

export const askRouter = ({ server }: Cluster, ...command: string[]): Promise<string> =>
  must(['birdc', '-s', server.file('bird.socket'), ...command])

/** For each node, as the router sees it. */
export async function sessionsUp(cluster: Cluster): Promise<boolean[]> {
  const protocols = await askRouter(cluster, 'show', 'protocols')
  return cluster.plan.nodes.map(({ name }) => new RegExp(`^${name} .*Established`, 'm').test(protocols))
}

/** For each node, how long ago the router last got data from it; 0 without a connection. */
export async function silencesMs({ plan }: Cluster): Promise<number[]> {
  const sockets = await must([...inside(plan.router.netns), 'ss', '--tcp', '--info', '--numeric', '--oneline'])
  return plan.nodes.map(({ address }) => Number(new RegExp(`${address}\\]?:.* lastrcv:(\\d+)`).exec(sockets)?.[1] ?? 0))
}
