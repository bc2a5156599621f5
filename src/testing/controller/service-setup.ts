import assert from 'node:assert/strict'
import { configMaps, nodes, type ServiceResource, services } from '../../api/index.ts'
import { ServiceController } from '../../control/controller/services/index.ts'
import { ADDRESS_SOURCES } from '../../control/shared/address-sources.ts'
import { ClusterUse } from '../../control/shared/cluster-use/index.ts'
import type { Pool } from '../../core/config/index.ts'
import { parseAddressEntry } from '../../core/ip/index.ts'
import { type ObjectRef, objectKey } from '../../core/kubernetes/object.ts'
import { FORMER_IPS_ANNOTATION, LAST_IPS_ANNOTATION, POOL_ANNOTATION } from '../../core/kubernetes/service.ts'
import type { EventTarget, Informer } from '../../ports/index.ts'
import { FakeKube } from '../kubernetes/fake-kube.ts'
import { FakeClock } from '../system/fake-clock.ts'
import { FakeLog } from '../system/fake-log.ts'
import { FakeMetrics } from '../system/fake-metrics.ts'

/** A pool with these address ranges. */
export function poolOf(name: string, entries: readonly string[], rest: Partial<Pool> = {}): Pool {
  const ranges = entries.map(entry => {
    const parsed = parseAddressEntry(entry)
    if ('error' in parsed) throw new Error(parsed.error)
    return parsed.range
  })
  return { name, namespace: 'metallb-system', ranges, entries, autoAssign: true, avoidBuggyIPs: false, ...rest }
}

/** The `serviceAllocation` of a pool: `pin({ ns: ['d'], app: ['x'], prio: 5 })`. */
export function pin({ ns, app = [], prio = 0 }: { ns?: string[]; app?: string[]; prio?: number }): Partial<Pool> {
  const serviceSelectors = app.map(value => ({ matchLabels: { app: value } }))
  return { allocation: { priority: prio, namespaces: ns && new Set(ns), serviceSelectors } }
}

/** The fields of a Service that a test sets. The default is a LoadBalancer with TCP port 80. */
export interface ServiceFields {
  type?: string
  app?: string
  cls?: string
  cluster?: string[]
  policy?: string
  families?: string[]
  ports?: string[]
  local?: string | false
  lbIP?: string
  ips?: string
  pool?: string
  key?: string
  annotations?: Record<string, string>
  created?: string
  status?: NonNullable<NonNullable<ServiceResource['status']>['loadBalancer']>['ingress']
}

/** The controller's annotations, which an edit of the Service leaves as they are. */
const WRITTEN = [POOL_ANNOTATION, LAST_IPS_ANNOTATION, FORMER_IPS_ANNOTATION]

const V4 = ['10.96.0.1']
export const V6 = ['fd01::1']
export const DUAL = ['10.96.0.1', 'fd01::1']

/** The Service controller with an API server in memory. `A` is the Service `d/A`; `other/A` has its own namespace. */
export class ServiceSetup {
  readonly kube: FakeKube
  readonly clock = new FakeClock()
  readonly log = new FakeLog()
  readonly metrics = new FakeMetrics()
  readonly controller: ServiceController
  readonly clusterUse: ClusterUse
  readonly #fields = new Map<string, ServiceFields>()
  readonly #events = new Map<string, string[]>()
  #age = 0

  constructor({
    lbClass = '',
    kube = new FakeKube(),
    informer = undefined as Informer<ServiceResource> | undefined,
    arePoolsBehind = (): boolean => false,
    active = true,
    leads = (): boolean => true,
    conditions = true,
    annotations = true,
    keepUntilReplaced = false,
    noPoolsGraceMs = 0,
    poolReturnGraceMs = 0,
  } = {}) {
    this.kube = kube
    const recorder = {
      event: (on: EventTarget, type: string, reason: string, message: string) => {
        const key = objectKey(on)
        this.#events.set(key, [...(this.#events.get(key) ?? []), `${type} ${reason} ${message}`])
      },
    }
    const { clock, log, metrics } = this
    informer ??= kube.informer(services)
    this.clusterUse = new ClusterUse({
      nodes: kube.informer(nodes),
      services: informer,
      lbClass,
      api: kube,
      clock,
      log,
    })
    this.clusterUse.start()
    this.controller = new ServiceController({
      services: informer,
      api: kube,
      recorder,
      log,
      metrics,
      clock,
      lbClass,
      sources: ADDRESS_SOURCES,
      active,
      leads,
      arePoolsBehind,
      conditions,
      annotations,
      keepUntilReplaced,
      noPoolsGraceMs,
      poolReturnGraceMs,
      clusterUse: this.clusterUse,
      configMaps: kube.informer(configMaps),
    })
    this.controller.start()
  }

  static async of(pools: readonly Pool[], options: ConstructorParameters<typeof ServiceSetup>[0] = {}) {
    const setup = new ServiceSetup(options)
    await setup.setPools(...pools)
    return setup
  }

  async setPools(...pools: readonly Pool[]): Promise<void> {
    this.controller.setPools(pools)
    await this.settle()
  }

  /** Creates the Service or changes the given fields, and waits until the controller has processed it. */
  async put(name: string, sketch: ServiceFields = {}): Promise<void> {
    this.write(name, sketch)
    await this.settle()
  }

  write(name: string, sketch: ServiceFields = {}): void {
    const ref = refOf(name)
    const merged = { created: this.#created(), ...this.#fields.get(name), ...sketch }
    this.#fields.set(name, { ...merged, status: undefined, annotations: undefined })
    const before = this.kube.peek(services, ref)
    const written = Object.entries(before?.metadata.annotations ?? {}).filter(([key]) => WRITTEN.includes(key))
    const status =
      sketch.status === undefined ? before?.status : { loadBalancer: sketch.status && { ingress: sketch.status } }
    this.kube.put(services, { ...toResource(ref, merged, Object.fromEntries(written)), status })
  }

  #created(): string {
    return new Date(Date.UTC(2026, 0, 1) + 1000 * this.#age++).toISOString().replace('.000', '')
  }

  async remove(name: string): Promise<void> {
    this.kube.remove(services, refOf(name))
    this.#fields.delete(name)
    await this.settle()
  }

  async settle(): Promise<void> {
    await this.controller.whenIdle()
  }

  async advance(ms: number): Promise<void> {
    await this.clock.advanceAsync(ms)
    await this.settle()
  }

  resource(name: string): ServiceResource {
    return this.kube.peek(services, refOf(name))!
  }

  /** The addresses in the status, as in `10.0.0.1 fd00::1`. */
  ips(name: string): string {
    return (this.resource(name).status?.loadBalancer?.ingress ?? []).map(({ ip, hostname }) => ip ?? hostname).join(' ')
  }

  poolOf(name: string): string | undefined {
    return this.resource(name).metadata.annotations?.[POOL_ANNOTATION]
  }

  /** Checks the addresses of Services, and that exactly those with an address have a pool annotation. */
  expectAddresses(expected: Record<string, string>): void {
    const seen = Object.fromEntries(Object.keys(expected).map(name => [name, this.ips(name)]))
    assert.deepEqual(seen, expected)
    for (const name of Object.keys(expected)) assert.equal(this.poolOf(name) !== undefined, expected[name] !== '', name)
  }

  /** Checks that the events since the last call begin with these texts, and clears them. */
  expectEvents(name: string, ...expected: string[]): void {
    const key = objectKey(refOf(name))
    const events = this.#events.get(key) ?? []
    this.#events.delete(key)
    assert.deepEqual(
      events.map((event, index) => event.slice(0, expected[index]?.length)),
      expected,
    )
  }

  /** All events since the last call of `expectEvents`. */
  eventsOf(name: string): readonly string[] {
    return this.#events.get(objectKey(refOf(name))) ?? []
  }

  /** Number of writes to the status of Services. */
  get writes(): number {
    return this.kube.calls.filter(call => call.startsWith('replace/status services')).length
  }
}

function refOf(name: string): Required<ObjectRef> {
  const [namespace, own] = name.includes('/') ? (name.split('/') as [string, string]) : ['d', name]
  return { namespace, name: own }
}

function toResource(ref: Required<ObjectRef>, sketch: ServiceFields, written: Record<string, string>): ServiceResource {
  const { cluster = V4, ports = ['TCP/80'], local = false } = sketch
  const annotations = {
    ...written,
    ...(sketch.ips === undefined ? {} : { 'metallb.io/loadBalancerIPs': sketch.ips }),
    ...(sketch.pool === undefined ? {} : { 'metallb.io/address-pool': sketch.pool }),
    ...(sketch.key === undefined ? {} : { 'metallb.io/allow-shared-ip': sketch.key }),
    ...sketch.annotations,
  }
  const labels: Record<string, string> = sketch.app === undefined ? {} : { app: sketch.app }
  const selector: Record<string, string> = local ? { app: local } : {}
  return {
    metadata: { ...ref, annotations, labels, creationTimestamp: sketch.created },
    spec: {
      type: sketch.type ?? 'LoadBalancer',
      loadBalancerClass: sketch.cls,
      loadBalancerIP: sketch.lbIP,
      clusterIP: cluster[0],
      clusterIPs: cluster,
      ipFamilyPolicy: sketch.policy,
      ipFamilies: sketch.families,
      ports: ports.map(port => ({ protocol: port.split('/')[0]!, port: Number(port.split('/')[1]) })),
      selector,
      externalTrafficPolicy: local === false ? 'Cluster' : 'Local',
    },
  }
}
