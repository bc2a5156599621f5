/** Keeps the return path of a node in step with Services, BGP peers and the routers that send requests. */
import { type BGPPeerResource, peerAddressesOf } from '../../../api/index.ts'
import { Subscriptions } from '../../../core/collections/listeners.ts'
import { type Address, parseAddress, splitZone } from '../../../core/ip/index.ts'
import { isKubeProxy } from '../../../core/kubernetes/data-plane.ts'
import {
  findClashes,
  GATEWAYS_ANNOTATION,
  type NextHop,
  planReturnPaths,
  type Reservation,
  type ReturnPathProblem,
  slotCount,
} from '../../../core/return-path/index.ts'
import { type Informer, type NodeNetwork, type ReturnPathKernel, rpFilterOf, type Task } from '../../../ports/index.ts'
import { Alarm } from '../../shared/alarm.ts'
import { ServiceAddresses } from '../addresses.ts'
import type { FeatureOptions } from '../feature.ts'
import { type DataPlaneProblem, dataPlaneProblem, kernelProblem } from '../problems.ts'
import { ReturnPathReport } from './report.ts'

export interface ReturnPathOptions extends FeatureOptions {
  readonly kernel: ReturnPathKernel
  readonly network: Pick<NodeNetwork, 'setting'>
  readonly reservation: Reservation
  readonly peers: Informer<BGPPeerResource>
}

/**
 * The kernel does not notify of a new sender. It is found before TCP repeats its SYN after one second (RFC 6298 section
 * 2.1).
 */
const POLL_MS = 400
/** Repairs what others have removed, and finds changed routes and neighbors. */
const RESYNC_MS = 10_000
const CLASH_CHECK_MS = 600_000
const RETRY_MS = 2000

export class ReturnPathController implements Task {
  readonly name = 'return path'
  readonly #options: ReturnPathOptions
  readonly #report: ReturnPathReport
  readonly #alarm: Alarm
  readonly #addresses = new ServiceAddresses()
  #nextHops: readonly NextHop[] = []
  #clashes: readonly ReturnPathProblem[] = []
  #resyncAt = -Infinity
  #clashCheckAt = Infinity
  #hasWritten = false
  readonly #subscriptions = new Subscriptions()

  constructor(options: ReturnPathOptions) {
    this.#options = options
    this.#report = new ReturnPathReport(options)
    this.#alarm = new Alarm(options.clock, () => this.#poll())
  }

  start(): void {
    const { services, nodes, peers, clock, lbClass } = this.#options
    const resync = () => {
      this.#resyncAt = -Infinity
    }
    this.#subscriptions.add(this.#addresses.follow(services, lbClass), nodes.subscribe(resync), peers.subscribe(resync))
    this.#clashCheckAt = clock.monotonic() + CLASH_CHECK_MS
    this.#poll()
  }

  stop(): void {
    this.#subscriptions.end()
    this.#alarm.set(undefined)
  }

  ready(): true | string {
    return this.#hasWritten || 'the rules are not installed yet'
  }

  #poll(): void {
    const { kernel, clock, services, nodes, peers } = this.#options
    const now = clock.monotonic()
    this.#alarm.set(now + POLL_MS)
    // The rules of the previous process keep working until the caches are complete.
    if (![services, nodes, peers].every(({ synced }) => synced)) return
    this.#hasWritten = true
    try {
      if (now >= this.#resyncAt || kernel.hasChanged()) this.#resync(now)
      else if (this.#addresses.hasChanged) kernel.setAddresses(this.#takeAddresses())
    } catch (error) {
      this.#options.problems.update([kernelProblem(error)])
      this.#resyncAt = -Infinity
      this.#alarm.set(now + RETRY_MS)
    }
  }

  #resync(now: number): void {
    const { kernel, network, reservation, nodes, node, peers } = this.#options
    if (now >= this.#clashCheckAt) {
      this.#clashCheckAt = now + CLASH_CHECK_MS
      this.#clashes = findClashes(reservation, kernel.foreignUses())
    }
    const plan = planReturnPaths({
      ...kernel.read(),
      annotation: nodes.get({ name: node })?.metadata.annotations?.[GATEWAYS_ANNOTATION] ?? '',
      peers: peers.list().flatMap(peer =>
        peerAddressesOf(peer).map(text => ({
          address: parseAddress(splitZone(text).address),
          interface: peer.spec?.interface,
        })),
      ),
      slots: slotCount(reservation),
      previous: this.#nextHops,
      rpFilter: name => rpFilterOf(name, network),
    })
    const refusals = kernel
      .install(plan, this.#takeAddresses())
      .map(message => ({ code: 'kernelError' as const, message }))
    this.#nextHops = plan.nextHops
    this.#resyncAt = now + RESYNC_MS
    this.#report.nextHops(plan.nextHops)
    this.#options.problems.update([...this.#dataPlaneProblems(), ...this.#clashes, ...plan.problems, ...refusals])
  }

  /** The rules mark connections in conntrack, which has them in every mode of kube-proxy. */
  #dataPlaneProblems(): DataPlaneProblem[] {
    const dataPlane = this.#options.dataPlane.current()
    const loss = `the return path ${dataPlane.kind === 'unknown' ? 'may have' : 'has'} no effect`
    const problem = dataPlaneProblem(dataPlane, loss)
    return problem === undefined || isKubeProxy(dataPlane) ? [] : [problem]
  }

  #takeAddresses(): Address[] {
    const addresses = this.#addresses.take()
    this.#report.addresses(addresses.length)
    return addresses
  }
}
