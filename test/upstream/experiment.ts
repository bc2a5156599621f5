/** Installs once, and then for each event: brings the cluster to the same state, runs the event and measures. */
import { setTimeout as sleep } from 'node:timers/promises'
import { type PodResource, pods, services } from '../../src/api/index.ts'
import { objectKey } from '../../src/core/kubernetes/object.ts'
import { removeOwner } from '../../src/inspect/maintenance/index.ts'
import { apply, client, kube } from '../framework/kubernetes/cluster.ts'
import { untilConnectionsAreKept } from '../framework/kubernetes/installation.ts'
import { MACHINES, type Machine, onAllMachines } from '../framework/kubernetes/machine.ts'
import { OwnerWatch } from '../framework/kubernetes/owner-watch.ts'
import { OpenConnections, usePorts } from '../framework/traffic/connections/index.ts'
import { FIRST_FREE_PORT, NewConnections } from '../framework/traffic/new-connections.ts'
import { until } from '../framework/until.ts'
import type { ClusterEvent } from './events.ts'
import { install, namespaceOf } from './installations.ts'
import { watchLastingHarm } from './lasting-harm.ts'
import {
  HOLD_TIME_SECONDS,
  type Installation,
  type Measurement,
  OPEN_CONNECTIONS,
  outagesOf,
  type Phase,
  type Service,
} from './results.ts'
import { Router } from './router.ts'
import { addressesOf, affinityAddressOf, ownerOf, WORKLOAD_NAMESPACE, workload } from './workload.ts'

/** Clients count as served after this time without a failure, and a connection as hung after it without an echo. */
const QUIET_MS = 4000
/** Longer than memberlist and the hold timer take to react. */
const MIN_EVENT_MS = 15_000
/** TCP repeats a segment after about 13 and 26 s, so a connection that is going to be reset has been by then. */
const MAX_FAULT_SECONDS = 30
/** A connection that has no echo after this time has met a dead Pod. */
const OPENING_MS = 1500
const MAX_RECOVERY_MS = 150_000

export class Experiment {
  readonly #services: readonly Service[]
  readonly #installations: readonly Installation[]
  readonly #router = new Router()
  #node: Machine = MACHINES.at(-1)!
  /** The node agents of `ha` can reach each other. */
  #keepsConnections = false
  #nextPort = FIRST_FREE_PORT

  constructor(services: readonly Service[]) {
    this.#services = services
    this.#installations = [...new Set(services.map(({ installation }) => installation))]
  }

  async start({ replacesOnlyImages = false, hasFirewall = false }): Promise<void> {
    this.#keepsConnections = !hasFirewall && MACHINES.length > 1
    await this.#router.start()
    await install(this.#installations, replacesOnlyImages)
    await this.#placeServicesOn(this.#node)
  }

  stop(): Promise<void> {
    return this.#router.stop()
  }

  async measure(event: ClusterEvent, shortageMs = 0): Promise<Phase[]> {
    const node = MACHINES.at(event.hitsServer ? 0 : -1)!
    if (node !== this.#node) await this.#placeServicesOn(node)
    await this.#prepare()
    const watched = event.countsLosses ? this.#services : []
    const harms = await Promise.all(watched.map(service => watchLastingHarm(service, node.name)))
    const fresh = new NewConnections(this.#addresses())
    const targets = this.#openTargets()
    const connections = [client, targets, targets.length, this.#takePorts(targets.length)] as const
    let open: OpenConnections | undefined
    const reusePorts = async () => {
      open = await OpenConnections.start(...connections)
    }
    const layer2Addresses = [...this.#layer2Owners().keys()]
    const scene = {
      node,
      router: this.#router,
      installations: this.#installations,
      layer2Addresses,
      shortageMs,
      reusePorts,
    }
    try {
      await awaitAnswers(fresh)
      if (event.reusesPorts) await usePorts(...connections)
      else open = await OpenConnections.open(...connections)
      // Otherwise the event would come at a fixed time after a session's start, and so after its last keepalive.
      await sleep((Math.random() * HOLD_TIME_SECONDS * 1000) / 3)
      const podsBefore = await this.#pods()
      const startedAt = Date.now()
      let phase: Phase
      try {
        await event.run(scene)
        const sessionsBack = event.timesSessions ? await this.#timeSessions() : undefined
        await this.#awaitOutcome(event, startedAt, fresh, open!)
        const podsAfter = event.countsRestarts ? await this.#pods() : undefined
        const losses = await Promise.all(harms.map(harm => harm?.count()))
        phase = this.#phase('event', startedAt, fresh, service => ({
          lost: losses[watched.indexOf(service)],
          open: countLost(open!.states, this.#addressesOf(service)),
          sessionsBackSeconds: service.protocol === 'bgp' ? sessionsBack?.get(service.installation) : undefined,
          restarts: podsAfter && speakerRestarts(podsAfter, service) - speakerRestarts(podsBefore, service),
        }))
      } catch (error) {
        await event.repair?.(scene)
        throw error
      }
      open!.close()
      if (event.repair === undefined) return [phase]
      return [phase, await this.#measureReturn(() => event.repair!(scene), fresh)]
    } finally {
      fresh.stop()
      open?.close()
      await Promise.all(harms.map(harm => harm?.stop()))
    }
  }

  /** Connections that are opened during the fault show what the return breaks. Those to a dead Pod are left out. */
  async #measureReturn(repair: () => unknown, fresh: NewConnections): Promise<Phase> {
    const targets = this.#openTargets()
    const open = await OpenConnections.start(client, targets, targets.length, this.#takePorts(targets.length))
    try {
      await open.count(OPENING_MS)
      const wasAlive = open.states.map(({ confirmedAt, error }) => confirmedAt > 0 && error === undefined)
      const repairedAt = Date.now()
      await repair()
      await this.#awaitRecovery(fresh)
      const states = open.states.filter((_, i) => wasAlive[i])
      return this.#phase('return', repairedAt, fresh, service => ({
        open: countLost(states, this.#addressesOf(service)),
      }))
    } finally {
      open.close()
    }
  }

  /** For each installation, the seconds until the router has its sessions with all nodes. */
  async #timeSessions(): Promise<Map<Installation, number>> {
    const startedAt = Date.now()
    const seconds = new Map<Installation, number>()
    await until(async () => {
      for (const installation of await this.#router.connectedInstallations())
        seconds.getOrInsert(installation, (Date.now() - startedAt) / 1000)
      return seconds.size === this.#installations.length
    }, 'the BGP sessions to return')
    return seconds
  }

  async #placeServicesOn(node: Machine): Promise<void> {
    await apply(workload(this.#services, node.name))
    this.#node = node
  }

  async #prepare(): Promise<void> {
    await onAllMachines(machine => machine.startDaemons()) // a controller manager exits when it loses its Lease
    await this.#awaitPodsAndRoutes()
    if (this.#keepsConnections) await untilConnectionsAreKept(namespaceOf('ha'))
    const owners = this.#layer2Owners()
    const addresses = [...owners.keys()]
    const watch = await OwnerWatch.start(addresses)
    try {
      await until(
        async () => {
          await removeOwnerRecords()
          return await holdsBy(Date.now() + QUIET_MS, () => watch.answeredOnlyBy(owners, 10))
        },
        `only the winners of the election to answer for ${addresses.join(', ')}`,
      )
    } finally {
      await watch.stop()
    }
    await client.exec(['ip', 'neighbor', 'flush', 'dev', 'eth0'])
  }

  /** The node that must answer for each IPv4 address. */
  #layer2Owners(): Map<string, string> {
    const { name } = this.#node
    const owners = new Map<string, string>()
    for (const service of this.#services.filter(({ protocol }) => protocol === 'layer2'))
      for (const address of [addressesOf(service, name)[0], affinityAddressOf(service, name)])
        if (address !== undefined) owners.set(address, ownerOf(service, name))
    return owners
  }

  /** An address for each open connection. They need an echo, which an ingress controller does not send. */
  #openTargets(): string[] {
    return this.#services.flatMap(service => {
      if (service.isIngress) return []
      const addresses = this.#addressesOf(service)
      return Array.from({ length: OPEN_CONNECTIONS }, (_, i) => addresses[i % addresses.length]!)
    })
  }

  /**
   * Returns the first of as many unused local ports. A node keeps the conntrack entry of a connection that has moved
   * away. A later connection from the same port that moves to this node does not fit that entry, and stalls instead of
   * being reset. If the kernel chose the ports, that would hit any installation by chance.
   */
  #takePorts(count: number): number {
    this.#nextPort += count
    return this.#nextPort - count
  }

  async #awaitOutcome(
    event: ClusterEvent,
    startedAt: number,
    fresh: NewConnections,
    open: OpenConnections,
  ): Promise<void> {
    if (event.repair === undefined) await this.#awaitRecovery(fresh)
    const deadline = (event.repair ? startedAt : Date.now()) + (event.maxSeconds ?? MAX_FAULT_SECONDS) * 1000
    const addresses = this.#addresses()
    const isServed = () => fresh.servedForMs >= QUIET_MS && countLost(open.states, addresses).hung === 0
    await holdsBy(deadline, () => Date.now() >= startedAt + MIN_EVENT_MS && isServed())
  }

  async #awaitRecovery(fresh: NewConnections): Promise<void> {
    await this.#awaitPodsAndRoutes()
    const readyAt = Date.now()
    const isServed = () => fresh.knownUntil >= readyAt + QUIET_MS && fresh.servedForMs >= QUIET_MS
    await holdsBy(readyAt + MAX_RECOVERY_MS, isServed)
  }

  async #awaitPodsAndRoutes(): Promise<void> {
    const routed = this.#addresses('bgp')
    let missing: string[] = []
    await until(async () => {
      const unready = (await this.#pods()).filter(pod => !isReady(pod))
      missing = unready.map(({ metadata }) => `${metadata.namespace}/${metadata.name}`)
      if (missing.length === 0) missing = await this.#router.lacksRoutes(routed)
      if (missing.length > 0) await sleep(700) // a list of all Pods takes CPU time from those that start
      return missing.length === 0
    }, 'Pods and routes').catch(error => {
      throw new Error(`${error.message}: ${missing.join(', ')}`)
    })
  }

  /** Without those that an earlier scenario has left in the default namespace. */
  #pods(): Promise<PodResource[]> {
    const query = { fieldSelector: 'metadata.namespace!=default' }
    return until(() => kube.list(pods, query).catch(() => undefined), 'the API server to answer')
  }

  #addressesOf(service: Service): string[] {
    return addressesOf(service, this.#node.name)
  }

  #addresses(only?: Service['protocol']): string[] {
    const services = this.#services.filter(({ protocol }) => only === undefined || protocol === only)
    return services.flatMap(service => this.#addressesOf(service))
  }

  #phase(
    name: Phase['name'],
    from: number,
    fresh: NewConnections,
    more?: (service: Service) => Partial<Measurement>,
  ): Phase {
    const to = fresh.knownUntil
    const measurements = this.#services.map(service => {
      const outages = this.#addressesOf(service).map(address => [address, outagesOf(fresh.failures(address, from, to))])
      return { ...service, outages: Object.fromEntries(outages), ...more?.(service) }
    })
    return { name, startedAt: new Date(from).toISOString(), seconds: (to - from) / 1000, measurements }
  }
}

async function awaitAnswers(fresh: NewConnections): Promise<void> {
  await until(() => fresh.servedForMs >= QUIET_MS, 'all Services to answer before the event').catch(error => {
    const addresses = new Set(fresh.unanswered.map(({ address }) => address))
    throw new Error(`${error.message}: connections to ${[...addresses].join(', ')} failed`)
  })
}

/** Waits for the condition until the deadline. To miss it is a result, not an error. */
async function holdsBy(deadline: number, condition: () => boolean): Promise<boolean> {
  await until(() => condition() || Date.now() >= deadline, 'a deadline')
  return condition()
}

function isReady({ metadata, status }: PodResource): boolean {
  const ready = status?.conditions?.find(({ type }) => type === 'Ready')
  return metadata.deletionTimestamp === undefined && ready?.status === 'True'
}

function countLost(states: OpenConnections['states'], addresses: readonly string[]): { reset: number; hung: number } {
  const all = states.filter(({ address }) => addresses.includes(address))
  const open = all.filter(({ error }) => error === undefined)
  return {
    reset: all.length - open.length,
    hung: open.filter(({ confirmedAt }) => confirmedAt < Date.now() - QUIET_MS).length,
  }
}

/**
 * Without fail-back, the addresses would stay where the last event has left them. Removing only the annotation is not
 * enough, because the controller ignores that after five removals in quick succession.
 */
async function removeOwnerRecords(): Promise<void> {
  for (const { metadata } of await kube.list(services, { namespace: WORKLOAD_NAMESPACE }))
    await removeOwner(objectKey(metadata), kube)
}

function speakerRestarts(all: readonly PodResource[], { installation }: Service): number {
  return all
    .filter(
      ({ metadata }) => metadata.namespace === namespaceOf(installation) && metadata.labels?.component === 'speaker',
    )
    .reduce((sum, { status }) => sum + (status?.containerStatuses?.[0]?.restartCount ?? 0), 0)
}
