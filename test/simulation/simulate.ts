/** Runs a scenario, and returns its history. The same scenario always gives the same one. */
import { setImmediate } from 'node:timers/promises'
import { inspect } from 'node:util'
import { boundMs } from '../framework/guarantees/bounds.ts'
import type { Event, History } from '../framework/guarantees/history.ts'
import { Client } from './client/client.ts'
import { Cluster } from './cluster.ts'
import { lastChangeMs, type Scenario } from './scenario.ts'
import type { World } from './world.ts'

const BOOT_MS = 4000
/** The checker's time grows with the square of this number. */
const MAX_WATCHED = 6

export async function simulate(
  { setup, schedule, command = `--seed ${setup.seed}` }: Scenario,
  onLog?: (atMs: number, line: string) => void,
): Promise<History> {
  const { services: all, apiNode, ...options } = setup
  const services = all.filter((_, i) => (all.length - 1 - i) % Math.ceil(all.length / MAX_WATCHED) === 0)
  const cluster = new Cluster(setup)
  const { world } = cluster
  if (onLog) world.onLog = (source, fields) => onLog(world.now, `${source} ${JSON.stringify(fields)}`)
  new Client(cluster, services)

  const bootMs = BOOT_MS + 1000 * setup.holdDownSeconds
  const firstMs = bootMs + boundMs('established') + 1000
  for (const { beginMs, endMs, ...fault } of schedule)
    world.scheduler.after(fault.kind === 'speaker-pending' ? 0 : firstMs + beginMs, () => {
      world.scheduler.after(firstMs + endMs - world.now, cluster.inject(fault))
    })
  // What the last fault has left behind needs this time to exceed its bound, and hold-down to end.
  const afterwardsMs = Math.max(boundMs('starting') + boundMs('served'), 4000 * setup.holdDownSeconds) + 3000
  await recordingErrors(world, async () => {
    await world.run(firstMs + lastChangeMs(schedule) + afterwardsMs)
    await recordStatus(cluster)
  })

  const unwatched = new Set(all.filter(service => !services.includes(service)).map(({ name }) => name))
  const sharers = new Set(all.map(({ sharer }) => sharer?.name))
  const isOfSharer = (event: Event) => event.kind === 'assigned' && sharers.has(event.service)
  const isKept = (event: Event) =>
    'service' in event ? !unwatched.has(event.service) : event.kind !== 'gratuitous' || event.at > bootMs
  // As with real processes, the history begins when the cluster is up.
  const events = world.events
    .filter(event => isKept(event) && !isOfSharer(event))
    .map(event => ({ ...event, at: Math.max(event.at, bootMs) }))
  return { command, options, services, apiNode, simulated: { addresses: all.length }, events }
}

/** An exception ends the run. Node reports unhandled rejections only afterwards, when its event loop turns again. */
async function recordingErrors(world: World, run: () => Promise<void>): Promise<void> {
  const record = (error: unknown) => world.record({ kind: 'error', stack: inspect(error) })
  process.on('unhandledRejection', record)
  await run().catch(record)
  await setImmediate()
  process.off('unhandledRejection', record)
}

/** Unless a fault stays, all speakers must become ready, and all Pods behind the ingress endpoints. */
async function recordStatus(cluster: Cluster): Promise<void> {
  const { world } = cluster
  const expected = world.faults.all.length === 0 ? world.setup.nodes : []
  const problems = () =>
    expected.flatMap(node => {
      if (cluster.controlPlane.backend.missing.includes(node)) return `${node}: its Pod is no endpoint of the ingress`
      const ready = cluster.machine(node).ready()
      return ready === true ? [] : `${node}: ${ready}`
    })
  const endMs = world.now + boundMs('clean-status')
  while (problems().length > 0 && world.now < endMs) await world.run(1000)
  world.record({ kind: 'status', isClean: problems().length === 0, output: problems().join('; ') })
}
