/** Compares random histories with a simple allocator that scans every pool for each decision. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { pin, poolOf } from '../../testing/controller/service-setup.ts'
import type { Pool } from '../config/index.ts'
import { type Address, type Family, formatAddress, parseAddress } from '../ip/index.ts'
import { anySelectorMatches } from '../kubernetes/labels.ts'
import { byAge, type Service } from '../kubernetes/service.ts'
import { Allocator, allocationOrder, reconcileService, restoreAllocations } from './index.ts'

const CATALOGUE: readonly Pool[] = [
  poolOf('a', ['10.0.0.4-10.0.0.5', '10.0.0.0-10.0.0.1', 'fd00::/127']),
  poolOf('b', ['10.0.1.254-10.0.2.1'], { avoidBuggyIPs: true }),
  poolOf('c', ['10.0.3.0/31', 'fd00::10-fd00::11'], pin({ ns: ['n1'], prio: 2 })),
  poolOf('d', ['10.0.4.0/31'], pin({ app: ['x'], prio: 1 })),
  poolOf('e', ['fd00::20/127'], { autoAssign: false }),
  // The same addresses with other names or options.
  poolOf('a2', ['10.0.0.0-10.0.0.7']),
  poolOf('a', ['10.0.0.4-10.0.0.5'], pin({ ns: ['n2'] })),
  poolOf('b', ['10.0.1.254-10.0.2.1', 'fd00::30/127']),
  // Few addresses, so that Services have to share or wait.
  poolOf('tiny', ['10.0.0.0/32', 'fd00::/128']),
  poolOf('six', ['fd00::/128']),
  poolOf('the four', ['10.0.4.1/32']),
]
const POOL_SETS = [[0, 1, 2, 3, 4], [5, 1, 2, 4], [6, 7, 2, 3], [0, 7], [], [8], [8, 3], [9, 10]].map(indices =>
  indices.map(index => CATALOGUE[index]!),
)

/** An allocator that scans everything for each decision. */
class Simple {
  pools: readonly Pool[] = []
  readonly held = new Map<string, { service: Service; addresses: string[] }>()
  /** By address: the keys of its Services, in the order in which they came. */
  readonly arrivals = new Map<string, string[]>()

  addressesOf(pool: Pool, family: Family): string[] {
    const found: string[] = []
    for (const range of pool.ranges)
      for (let value = range.first; value <= range.last; value++) {
        const octet = value & 255n
        const buggy = pool.avoidBuggyIPs && range.family === 'ipv4' && (octet === 0n || octet === 255n)
        if (range.family === family && !buggy) found.push(formatAddress({ family, value }))
      }
    return found
  }

  poolOf(addresses: readonly string[]): Pool | undefined {
    const all = (pool: Pool) => [...this.addressesOf(pool, 'ipv4'), ...this.addressesOf(pool, 'ipv6')]
    return this.pools.find(pool => addresses.every(address => all(pool).includes(address)))
  }

  admits({ allocation }: Pool, { namespace, labels }: Service): boolean {
    if (allocation === undefined) return true
    const { namespaces, serviceSelectors } = allocation
    if (namespaces !== undefined && !namespaces.has(namespace)) return false
    return serviceSelectors.length === 0 || anySelectorMatches(serviceSelectors, labels)
  }

  /** Whether the Service can share the address with all that came before it and stay, and its edit harms no other. */
  usable(address: string, service: Service): boolean {
    const keys = this.arrivals.get(address) ?? []
    const own = keys.indexOf(service.key)
    const holders = keys.slice(0, own < 0 ? undefined : own).map(key => this.held.get(key)!.service)
    const staying = holders.filter((other, index) => own < 0 || index === 0 || canShare(other, holders[0]!))
    const unedited = own < 0 ? service : this.held.get(service.key)!.service
    const later = own < 0 ? [] : keys.slice(own + 1).map(key => this.held.get(key)!.service)
    if (keyOf(unedited) === keyOf(service)) staying.push(...later.filter(other => canShare(unedited, other)))
    return staying.every(other => canShare(service, other))
  }

  /** Records the addresses of the Service. It keeps its place on those that it has already. */
  hold(service: Service, addresses: string[]): string[] {
    const { key } = service
    for (const [address, keys] of this.arrivals)
      if (!addresses.includes(address))
        this.arrivals.set(
          address,
          keys.filter(other => other !== key),
        )
    for (const address of addresses)
      this.arrivals.set(address, [...new Set([...(this.arrivals.get(address) ?? []), key])])
    if (addresses.length > 0) this.held.set(key, { service, addresses })
    else this.held.delete(key)
    return addresses
  }

  valid(addresses: readonly string[], service: Service): boolean {
    const pool = this.poolOf(addresses)
    if (pool === undefined || !this.admits(pool, service)) return false
    return addresses.every(address => this.usable(address, service))
  }

  /** The addresses of families that the Service has. */
  possible({ clusterIPs }: Service, addresses: readonly string[]): string[] {
    return addresses.filter(address => clusterIPs.some(clusterIP => familyOf(clusterIP) === familyOf(address)))
  }

  first(pool: Pool, family: Family, service: Service): string | undefined {
    const shares = service.annotations['metallb.io/allow-shared-ip'] !== undefined
    const own = shares ? [] : (this.held.get(service.key)?.addresses ?? [])
    const usable = this.addressesOf(pool, family).filter(
      address => !own.includes(address) && this.usable(address, service),
    )
    return usable.find(address => this.isInUse(address)) ?? usable[0]
  }

  isInUse(address: string): boolean {
    return Boolean(this.arrivals.get(address)?.length)
  }

  choose(service: Service): string[] {
    const dual = service.clusterIPs.length === 2
    const prefer = service.ipFamilyPolicy === 'PreferDualStack'
    const possible = service.annotations['metallb.io/address-pool']
    const requested = service.loadBalancerIP
    if (requested !== '') {
      const pool = this.poolOf([requested])?.name
      const granted = this.valid([requested], service) && (possible ?? pool) === pool
      return granted && (!dual || prefer) ? [requested] : []
    }
    const family = familyOf(service.clusterIPs[0]!)
    const offer = (pool: Pool) => [this.first(pool, 'ipv4', service), this.first(pool, 'ipv6', service)] as const
    const take = ([v4, v6]: ReturnType<typeof offer>) => {
      if (dual) return v4 !== undefined && v6 !== undefined ? [v4, v6] : undefined
      const address = family === 'ipv4' ? v4 : v6
      return address ? [address] : undefined
    }
    const one = ([v4, v6]: ReturnType<typeof offer>) => (dual && prefer ? (v4 ?? v6) : undefined)
    if (possible !== undefined) {
      const pool = this.pools.find(({ name, ...rest }) => name === possible && this.admits({ name, ...rest }, service))
      const single = pool && one(offer(pool))
      return (pool && (take(offer(pool)) ?? (single ? [single] : undefined))) ?? []
    }
    const rank = (pool: Pool) => ((pool.allocation?.priority ?? 0) > 0 ? pool.allocation!.priority : 999)
    const order = [...this.pools].sort((x, y) => rank(x) - rank(y) || (x.name < y.name ? -1 : 1))
    for (const pinned of [true, false]) {
      const list = order.filter(pool => (pool.allocation !== undefined) === pinned && pool.autoAssign)
      const offers = list.filter(pool => this.admits(pool, service)).map(offer)
      const joins = (found: ReturnType<typeof offer>) =>
        this.possible(
          service,
          found.flatMap(one => one ?? []),
        ).some(address => this.isInUse(address))
      offers.sort((x, y) => Number(joins(y)) - Number(joins(x)))
      const singles = offers.flatMap(found => one(found) ?? [])
      const best = singles.find(address => familyOf(address) === 'ipv4') ?? singles[0]
      const taken = offers.map(take).find(found => found !== undefined) ?? (best ? [best] : undefined)
      if (taken !== undefined) return taken
    }
    return []
  }

  /**
   * The addresses that the Service should hold. `current` are those in its status, or assigned ones that it does not
   * show yet.
   */
  settle(service: Service, current: readonly string[]): string[] {
    const before = this.held.get(service.key)?.addresses ?? []
    return this.hold(service, this.#resulting(service, current, service.ingress.length > 0 ? before : []))
  }

  /** `before` are the held addresses, in case the status shows impossible ones. */
  #resulting(service: Service, current: readonly string[], before: readonly string[]): string[] {
    if (this.pools.length === 0) return []
    const { clusterIPs, loadBalancerIP, ipFamilyPolicy } = service
    const dual = clusterIPs.length === 2
    let keep = this.possible(service, current)
    if (!this.valid(keep, service)) keep = keep.filter(address => this.valid([address], service)).slice(0, 1)
    this.hold(service, keep)
    const again = this.possible(service, before)
    if (keep.length === 0 && again.length > 0 && this.valid(again, service)) keep = this.hold(service, again)
    const pool = keep.length === 0 ? undefined : this.poolOf(keep)
    const possible = service.annotations['metallb.io/address-pool']
    if (possible !== undefined && pool?.name !== possible) keep = this.hold(service, [])
    const exact = !dual || ipFamilyPolicy !== 'PreferDualStack'
    if (loadBalancerIP !== '' && (!keep.includes(loadBalancerIP) || (exact && (keep.length > 1 || dual)))) keep = []
    if (keep.length === 0) keep = this.hold(service, this.choose(service))
    if (keep.length !== 1 || !dual) return keep
    const other = this.first(this.poolOf(keep)!, familyOf(keep[0]!) === 'ipv4' ? 'ipv6' : 'ipv4', service)
    const shown = service.ingress.map(({ text }) => familyOf(text))
    if (other !== undefined)
      return shown.length === 2 && shown[0] === familyOf(other) ? [other, ...keep] : [...keep, other]
    if (ipFamilyPolicy !== 'PreferDualStack') this.hold(service, [])
    const chosen = this.choose(service)
    const movesWithBoth = service.ingress.length === 2 && chosen.length === 2
    return ipFamilyPolicy !== 'PreferDualStack' || movesWithBoth ? chosen : keep
  }
}

function keyOf({ annotations }: Service): string {
  return annotations['metallb.io/allow-shared-ip'] ?? ''
}

function canShare(service: Service, other: Service): boolean {
  const key = keyOf(service)
  const backend = ({ localTrafficPolicy, selector, namespace }: Service) =>
    localTrafficPolicy && selector.app ? `${namespace} ${selector.app}` : ''
  const free = service.ports.every(({ port }) => other.ports.every(taken => taken.port !== port))
  const same = key !== '' && keyOf(other) === key
  return same && free && backend(service) === backend(other)
}

function familyOf(text: string): Family {
  return text.includes(':') ? 'ipv6' : 'ipv4'
}

/** Both allocators, and the Services' statuses in the API. */
class History {
  readonly simple = new Simple()
  allocator = new Allocator({})
  readonly services = new Map<string, Service>()
  /** Services whose last write failed and was not repeated. */
  readonly #unwritten = new Set<string>()

  run(key: string, writeFails = false): void {
    const service = this.services.get(key)!
    const held = this.allocator.allocationOf(key)
    const shown = service.ingress.map(({ text }) => text)
    const unseen = held?.confirmed === false ? this.simple.possible(service, held.addresses.map(formatAddress)) : []
    const current = shown.length > 0 || !this.simple.valid(unseen, service) ? shown : unseen
    const expected = this.simple.settle(service, current)
    const outcome = reconcileService(this.allocator, service)
    assert.deepEqual(outcome.addresses.map(formatAddress), expected, `${key} had ${current.join(' ')}`)
    this.allocator.wait(service, outcome.needs)
    if (writeFails) this.#unwritten.add(key)
    else {
      this.#unwritten.delete(key)
      this.services.set(key, { ...service, ingress: ingressOf(outcome.addresses) })
    }
    for (let next = this.allocator.waiting.next(); next !== undefined; next = this.allocator.waiting.next())
      if (this.services.has(next)) this.run(next)
  }

  put(service: Service, writeFails: boolean): void {
    const before = this.services.get(service.key)
    this.services.set(service.key, before ? { ...service, created: before.created, ingress: before.ingress } : service)
    this.run(service.key, writeFails)
  }

  edit(key: string, text: string): void {
    const service = this.services.get(key)
    if (service === undefined) return
    this.services.set(key, { ...service, ingress: ingressOf(text === '' ? [] : [parseAddress(text)!]) })
    this.run(key)
  }

  remove(key: string): void {
    const service = this.services.get(key)
    if (service === undefined) return
    this.services.delete(key)
    this.simple.hold(service, [])
    this.allocator.release(key)
    this.allocator.waiting.forget(key)
    const next = this.allocator.waiting.next()
    if (next !== undefined) this.run(next)
  }

  setPools(pools: readonly Pool[]): void {
    this.simple.pools = pools
    const { changed, affected } = this.allocator.setPools(pools)
    for (const { service, addresses } of [...this.simple.held.values()]) {
      const kept = [addresses, ...addresses.map(address => [address])].find(some => this.simple.poolOf(some))
      this.simple.hold(service, kept ?? [])
    }
    if (!changed) return
    const again = [...this.services.values()].filter(
      ({ key }) => affected.includes(key) || !this.allocator.allocationOf(key) || this.allocator.waiting.has(key),
    )
    this.runAll(again)
  }

  runAll(list: readonly Service[]): void {
    for (const { key } of allocationOrder(this.allocator, list)) this.run(key)
  }

  restart(): void {
    fc.pre(!this.#sharesByUpstreamsRule())
    this.allocator = new Allocator({})
    this.allocator.setPools(this.simple.pools)
    this.simple.held.clear()
    this.simple.arrivals.clear()
    restoreAllocations(this.allocator, [...this.services.values()])
    for (const service of [...this.services.values()].sort(byAge)) {
      const shown = service.ingress.map(({ text }) => text)
      const held = [shown, ...shown.map(address => [address])].find(
        some => some.length > 0 && this.simple.valid(some, service),
      )
      if (held) this.simple.hold(service, held)
    }
    this.runAll([...this.services.values()])
  }

  /**
   * A start lets `Local` Services of different namespaces keep an address that both show, as upstream does. The simple
   * allocator lacks that rule, and only a failed write leads there.
   */
  #sharesByUpstreamsRule(): boolean {
    const local = [...this.services.values()].filter(({ localTrafficPolicy }) => localTrafficPolicy)
    const showsAddressOf = (a: Service, b: Service) =>
      a.ingress.some(({ text }) => b.ingress.some(other => other.text === text))
    return local.some(a => local.some(b => a.namespace !== b.namespace && showsAddressOf(a, b)))
  }

  /** Checks that must hold after each step. */
  check(): void {
    const counted = new Map<string, Set<string>>()
    for (const service of this.services.values()) {
      const held = this.allocator.allocationOf(service.key)?.addresses.map(formatAddress) ?? []
      assert.deepEqual(held, this.simple.held.get(service.key)?.addresses ?? [], service.key)
      for (const address of held) {
        assert.ok(this.simple.usable(address, service), `${service.key} may not have ${address}`)
        const { name } = this.simple.poolOf([address])!
        counted.set(name, (counted.get(name) ?? new Set()).add(address))
      }
    }
    for (const pool of this.simple.pools) this.#checkCounters(pool, counted.get(pool.name) ?? new Set())
  }

  #checkCounters(pool: Pool, inUse: ReadonlySet<string>): void {
    const usage = this.allocator.usage(pool.name)!
    for (const family of ['ipv4', 'ipv6'] as const) {
      const used = [...inUse].filter(address => familyOf(address) === family).length
      assert.equal(usage.assigned[family], BigInt(used))
      assert.equal(usage.available[family], BigInt(this.simple.addressesOf(pool, family).length - used))
    }
  }

  /** No Service waits for an available address, and another run changes nothing. */
  checkQuiet(): void {
    for (const { key } of [...this.services.values()].sort(byAge)) {
      const before = this.services.get(key)!.ingress
      if (this.#unwritten.has(key)) continue
      this.run(key)
      assert.deepEqual(this.services.get(key)!.ingress, before, key)
    }
  }
}

function ingressOf(addresses: readonly Address[]): Service['ingress'] {
  return addresses.map(address => ({ text: formatAddress(address), address }))
}

const keys = fc.constantFrom('n1/a', 'n1/b', 'n1/c', 'n2/d', 'n2/e', 'n2/f')
const someAddress = fc.constantFrom('10.0.0.0', '10.0.0.4', '10.0.1.254', '10.0.2.0', '10.0.4.1', 'fd00::', 'fd00::10')

const sketches = fc.record({
  key: keys,
  stack: fc.constantFrom('v4', 'v4', 'v4', 'v6', 'prefer', 'require', 'preferOne'),
  sharing: fc.constantFrom('', 'k', 'k', 'k', 'l'),
  port: fc.integer({ min: 80, max: 82 }),
  local: fc.constantFrom('', '', 'x'),
  app: fc.constantFrom('x', 'y'),
  pool: fc.constantFrom('a', 'b', 'e', 'gone', ...Array<undefined>(20).fill(undefined)),
  request: fc.oneof({ weight: 1, arbitrary: someAddress }, { weight: 5, arbitrary: fc.constant('') }),
})

const STACKS: Record<string, Pick<Service, 'clusterIPs' | 'ipFamilyPolicy'>> = {
  v4: { clusterIPs: ['10.96.0.1'], ipFamilyPolicy: 'SingleStack' },
  v6: { clusterIPs: ['fd01::1'], ipFamilyPolicy: 'SingleStack' },
  prefer: { clusterIPs: ['10.96.0.1', 'fd01::1'], ipFamilyPolicy: 'PreferDualStack' },
  require: { clusterIPs: ['10.96.0.1', 'fd01::1'], ipFamilyPolicy: 'RequireDualStack' },
  preferOne: { clusterIPs: ['10.96.0.1'], ipFamilyPolicy: 'PreferDualStack' },
}

function serviceOf(sketch: typeof sketches extends fc.Arbitrary<infer T> ? T : never, age: number): Service {
  const [namespace, name] = sketch.key.split('/') as [string, string]
  const families = STACKS[sketch.stack]!.clusterIPs.map(familyOf)
  const annotations: Record<string, string> = {}
  if (sketch.sharing) annotations['metallb.io/allow-shared-ip'] = sketch.sharing
  if (sketch.pool) annotations['metallb.io/address-pool'] = sketch.pool
  return {
    key: sketch.key,
    namespace,
    name,
    uid: sketch.key,
    resourceVersion: '1',
    created: String(age).padStart(4, '0'),
    labels: { app: sketch.app },
    annotations,
    type: 'LoadBalancer',
    ...STACKS[sketch.stack]!,
    ports: [{ protocol: 'TCP', port: sketch.port }],
    localTrafficPolicy: sketch.local !== '',
    selector: sketch.local === '' ? {} : { app: sketch.local },
    loadBalancerIP: sketch.request && families.includes(familyOf(sketch.request)) ? sketch.request : '',
    ingress: [],
  }
}

const steps = fc.oneof(
  {
    weight: 10,
    arbitrary: fc.record({
      do: fc.constant('put' as const),
      sketch: sketches,
      fails: fc.constantFrom(true, ...Array<boolean>(9).fill(false)),
    }),
  },
  { weight: 4, arbitrary: fc.record({ do: fc.constant('remove' as const), key: keys }) },
  { weight: 2, arbitrary: fc.record({ do: fc.constant('pools' as const), set: fc.nat(POOL_SETS.length - 1) }) },
  { weight: 1, arbitrary: fc.record({ do: fc.constant('restart' as const) }) },
  {
    weight: 2,
    arbitrary: fc.record({ do: fc.constant('edit' as const), key: keys, text: fc.option(someAddress, { nil: '' }) }),
  },
  { weight: 8, arbitrary: fc.record({ do: fc.constant('quiet' as const) }) },
)

test('random histories have the same result as with a simple allocator', async () => {
  const property = fc.property(
    fc.nat(POOL_SETS.length - 1),
    fc.array(steps, { maxLength: 60, size: 'max' }),
    (first, history) => {
      const model = new History()
      model.setPools(POOL_SETS[first]!)
      for (const [age, step] of history.entries()) {
        if (step.do === 'put') model.put(serviceOf(step.sketch, age), step.fails)
        else if (step.do === 'remove') model.remove(step.key)
        else if (step.do === 'pools') model.setPools(POOL_SETS[step.set]!)
        else if (step.do === 'restart') model.restart()
        else if (step.do === 'edit') model.edit(step.key, step.text)
        else model.checkQuiet()
        model.check()
      }
    },
  )
  await fc.assert(property, { numRuns: Number(process.env.FUZZ_RUNS ?? 300) })
})
