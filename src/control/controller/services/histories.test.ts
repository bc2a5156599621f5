/**
 * Random histories of deleted and applied pools, deleted and restored Services, and restarts. A Service has its first
 * address in the end, unless one of the rules in `History.#mayChange` took it.
 */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { formatTimestamp } from '../../../core/kubernetes/timestamp.ts'
import { DUAL, poolOf, type ServiceFields, ServiceSetup } from '../../../testing/controller/service-setup.ts'

const GRACE_MS = 60_000
/** Each has room for all Services, so that none has to take what another remembers. */
const POOLS = [0, 1, 2].map(n => poolOf(`p${n}`, [`10.${n}.0.0/28`, `fd00:${n + 1}::/124`], { autoAssign: n < 2 }))
const SERVICES: Readonly<Record<string, ServiceFields>> = {
  a: {},
  b: {},
  c: {},
  dual: { cluster: DUAL, policy: 'RequireDualStack' },
  tcp: { key: 'dns', ports: ['TCP/53'] },
  udp: { key: 'dns', ports: ['UDP/53'] },
  first: { pool: 'p0' },
  manual: { pool: 'p2' },
  manual2: { pool: 'p2' },
}
const NAMES = Object.keys(SERVICES)

const areRivals = (a: string, b: string) => a !== b && !(SERVICES[a]!.key && SERVICES[b]!.key)
const overlap = (a = '', b = '') => a !== '' && a.split(' ').some(ip => b.split(' ').includes(ip))

class History {
  readonly #options: { noPoolsGraceMs: number; poolReturnGraceMs: number }
  #setup: ServiceSetup
  #nowMs = 0
  /** Counts across restarts, because age decides between two records of one address. */
  #created = 0
  /** By deleted pool: when its Services may move at the earliest. */
  readonly #missing = new Map<string, number>()
  readonly #present = new Set<string>()
  readonly #backups = new Map<string, Record<string, string>>()
  readonly #expected = new Map<string, { ips: string; pool: string }>()
  /** Services that have had no address since they were deleted, or since a limited time without pools. */
  readonly #cleared = new Set<string>()
  /** Services whose address another one got while they were deleted, or an older one has recorded too. */
  readonly #displaced = new Set<string>()

  constructor(noPoolsGraceMs: number) {
    this.#options = { noPoolsGraceMs, poolReturnGraceMs: GRACE_MS }
    this.#setup = new ServiceSetup(this.#options)
  }

  async togglePool(name: string): Promise<void> {
    if (!this.#missing.delete(name)) this.#missing.set(name, this.#nowMs + GRACE_MS)
    if (this.#missing.size === POOLS.length && this.#options.noPoolsGraceMs === 0)
      for (const service of this.#present) this.#cleared.add(service)
    await this.applyPools()
    await this.wait(1500) // the controller writes a Service ten times in 10 s at most
  }

  async applyPools(): Promise<void> {
    await this.#setup.setPools(...POOLS.filter(({ name }) => !this.#missing.has(name)))
    this.#check()
  }

  async toggleService(name: string): Promise<void> {
    if (this.#present.delete(name)) {
      this.#backups.set(name, { ...this.#setup.resource(name).metadata.annotations })
      this.#cleared.add(name)
      await this.#setup.remove(name)
    } else {
      this.#present.add(name)
      const created = formatTimestamp(1000 * this.#created++)
      await this.#setup.put(name, { ...SERVICES[name], created, annotations: this.#backups.get(name) })
    }
    this.#check()
  }

  async restart(): Promise<void> {
    await this.#setup.controller.stop()
    this.#setup = new ServiceSetup({ ...this.#options, kube: this.#setup.kube })
    await this.applyPools()
  }

  async wait(ms: number): Promise<void> {
    this.#nowMs += ms
    await this.#setup.advance(ms)
    this.#check()
  }

  async finish(): Promise<void> {
    this.#missing.clear()
    await this.applyPools()
    for (const name of NAMES) if (!this.#present.has(name)) await this.toggleService(name)
    await this.wait(GRACE_MS)
    for (const name of NAMES) assert.equal(this.#setup.ips(name), this.#expected.get(name)?.ips, name)
  }

  /** Backups of different times can record one address twice. `#present` is in the order of age. */
  #hasOlderRival(name: string): boolean {
    const older = [...this.#present].slice(0, [...this.#present].indexOf(name))
    return older.some(
      other => areRivals(name, other) && overlap(this.#expected.get(name)?.ips, this.#expected.get(other)?.ips),
    )
  }

  #mayChange(name: string, pool: string): boolean {
    if (this.#displaced.has(name)) return true
    const graceEnd = this.#missing.get(pool)
    return graceEnd !== undefined && (this.#nowMs >= graceEnd || this.#cleared.has(name))
  }

  #check(): void {
    for (const name of this.#present) {
      const ips = this.#setup.ips(name)
      const before = this.#expected.get(name)
      if (ips === '' && this.#hasOlderRival(name)) this.#displaced.add(name)
      if (ips === '' && this.#cleared.has(name)) continue
      if (before !== undefined && ips !== before.ips)
        assert.ok(this.#mayChange(name, before.pool), `${name} went from ${before.ips} to "${ips}"`)
      if (ips !== '') this.#noteAddresses(name, ips)
    }
  }

  #noteAddresses(name: string, ips: string): void {
    const pool = this.#setup.poolOf(name)!
    const isNew = this.#cleared.delete(name) || ips !== this.#expected.get(name)?.ips
    assert.ok(!isNew || !this.#missing.has(pool), `${name} got ${ips} from a deleted pool`)
    this.#expected.set(name, { ips, pool })
    this.#displaced.delete(name)
    for (const other of NAMES.filter(one => areRivals(name, one))) {
      if (this.#present.has(other)) assert.ok(!overlap(ips, this.#setup.ips(other)), `${name} and ${other} have ${ips}`)
      else if (overlap(ips, this.#expected.get(other)?.ips)) this.#displaced.add(other)
    }
  }
}

const steps = fc.oneof(
  { weight: 4, arbitrary: fc.record({ pool: fc.constantFrom(...POOLS.map(({ name }) => name)) }) },
  { weight: 5, arbitrary: fc.record({ service: fc.constantFrom(...NAMES) }) },
  { weight: 2, arbitrary: fc.record({ waitMs: fc.constantFrom(3000, 40_000, GRACE_MS) }) },
  { weight: 1, arbitrary: fc.constant('restart' as const) },
)

test('a Service has its first address after any history, unless a stated rule took it', async () => {
  const property = fc.property(
    fc.constantFrom(Number.POSITIVE_INFINITY, 0),
    fc.shuffledSubarray(NAMES, { minLength: 5 }),
    fc.array(steps, { maxLength: 40, size: 'max' }),
    async (noPoolsGraceMs, first, list) => {
      const history = new History(noPoolsGraceMs)
      await history.applyPools()
      for (const name of first) await history.toggleService(name)
      for (const step of list) {
        if (step === 'restart') await history.restart()
        else if ('pool' in step) await history.togglePool(step.pool)
        else if ('service' in step) await history.toggleService(step.service)
        else await history.wait(step.waitMs)
      }
      await history.finish()
    },
  )
  await fc.assert(property, { numRuns: Number(process.env.FUZZ_RUNS ?? 50) })
})
