/** The BGP part of a speaker on a fake network, with routers as its neighbors. */
import assert from 'node:assert/strict'
import { BgpProtocol, type KnownRouters, NativeSessions, Rib, type Routers } from '../../control/speaker/bgp/index.ts'
import type { ServiceRoute } from '../../core/announcement/index.ts'
import type { BfdProfile, Peer } from '../../core/config/index.ts'
import { type Address, formatPrefix, parseAddress, parsePrefix } from '../../core/ip/index.ts'
import type { Liveness, LivenessChange, LivenessStatus, LivenessTarget } from '../../ports/index.ts'
import { Session, type Settings } from '../../protocols/bgp/index.ts'
import { FakeRecorder } from '../kubernetes/fake-kube.ts'
import { FakeStreams } from '../network/fake-stream.ts'
import { anInterface, FakeInterfaces } from '../speaker/fake-speaker.ts'
import { FakeClock } from '../system/fake-clock.ts'
import { FakeLog } from '../system/fake-log.ts'
import { FakeMetrics } from '../system/fake-metrics.ts'
import { FakeRandom } from '../system/fake-random.ts'
import { theirSettings } from './bgp-settings.ts'

const ip = (text: string) => parseAddress(text)!
export const OURS = ip('192.0.2.10')
const PEER = '{peer="192.0.2.1:179"}'

/** A speaker at 192.0.2.10. Its routers run the same BGP implementation. */
export class BgpSetup {
  readonly clock = new FakeClock()
  readonly random: FakeRandom
  readonly streams: FakeStreams
  readonly log = new FakeLog()
  readonly metrics = new FakeMetrics()
  readonly recorder = new FakeRecorder()
  readonly interfaces = new FakeInterfaces()
  readonly targets: LivenessTarget[] = []
  liveness: readonly LivenessStatus[] = []
  readonly native: NativeSessions
  readonly bgp: BgpProtocol
  readonly sources: (Address | undefined)[] = []
  /** The source address that the node's routes choose. */
  systemSource: Address | undefined = OURS
  changeLiveness = (_change: LivenessChange) => {}
  /** The routers discovered on each interface, for BGP unnumbered. */
  readonly routers = new FakeRouters()

  /** `listens`: the speaker accepts connections on port 179. */
  constructor({ listens = false, seed = 1, shutdownGraceMs = 0 } = {}) {
    this.random = new FakeRandom(seed)
    this.streams = new FakeStreams(this.clock, this.random)
    this.interfaces.set(anInterface('eth0', { addresses: [{ address: OURS, length: 24 }] }))
    const { clock, random, interfaces, metrics, recorder, log } = this
    const host = this.streams.host(OURS)
    const streams: typeof host = {
      ...host,
      sourceFor: () => this.systemSource,
      connect: (target, events) => {
        this.sources.push(target.source)
        return host.connect(target, events)
      },
    }
    const liveness: Liveness = {
      watch: (target, _profile, listener) => {
        this.targets.push(target)
        this.changeLiveness = listener
        return { state: 'down', change() {}, close: () => void this.targets.pop() }
      },
      sessions: () => this.liveness,
    }
    const listenAt = listens ? { port: 179 } : undefined
    const seams = {
      clock,
      random,
      streams,
      interfaces,
      metrics,
      recorder,
      log,
      liveness,
      listenAt,
      routers: this.routers,
    }
    const rib = new Rib()
    this.native = new NativeSessions({ node: 'worker-a', namespace: 'metallb-system', shutdownGraceMs, ...seams }, rib)
    this.bgp = new BgpProtocol({ node: 'worker-a', clock, log, rib, backend: this.native })
  }

  /** Starts a router at this address. Unless it is passive, it connects to the speaker at port `dials`. */
  async router(text = '192.0.2.1', change: Partial<Settings> = {}, dials = 1): Promise<Session> {
    const address = ip(text)
    const waits = { connectRetryMs: 10_000, passive: true, listens: true }
    const settings = theirSettings({ identifier: address, ...waits, ...change })
    const { clock, random } = this
    const localAddresses = () => ({ connection: address })
    const options = { settings, target: { address: OURS, port: dials }, localAddresses }
    const session = new Session(options, { clock, random, streams: this.streams.host(address) })
    await this.streams.host(address).listen({ port: 179 }, stream => session.accept(stream))
    session.start()
    return session
  }

  setPeers(...peers: Peer[]): void {
    const bfdProfiles: BfdProfile[] = [{ name: 'fast', echoMode: false, passiveMode: false }]
    this.bgp.setPeers({ peers, bfdProfiles })
  }

  async announce(service: string, ...prefixes: string[]): Promise<void> {
    const routes = prefixes.map(
      (text): ServiceRoute => ({ prefix: parsePrefix(text)!, advertisement: 'A', peers: 'all', communities: [] }),
    )
    this.bgp.setBalancer(service, { pool: 'p', addresses: [], routes })
    await this.bgp.commit()
  }

  until(condition: () => boolean, limitMs = 60_000): void {
    for (let ms = 0; ms < limitMs && !condition(); ms += 10) this.clock.advance(10)
    assert.ok(condition(), `the condition did not hold within ${limitMs} ms`)
  }

  untilEstablished(name = 'tor-a'): void {
    this.until(() => this.native.sessions.get(name)?.status.state === 'established')
  }

  advertised(name = 'tor-a'): string[] {
    return [...this.native.sessions.get(name)!.bgp.advertisedRoutes()].map(({ prefix }) => formatPrefix(prefix)).sort()
  }

  metric(name: string): number | undefined {
    return this.metrics.series.get(`metallb_bgp_${name}${PEER}`)
  }

  logLines(msg: string) {
    return this.log.lines.filter(({ fields }) => fields.msg === msg)
  }
}

/** Router discovery whose results the test sets. */
class FakeRouters implements Routers {
  readonly #listeners = new Map<string, (known: KnownRouters) => void>()

  get watched(): string[] {
    return [...this.#listeners.keys()]
  }

  watch(name: string, listener: (known: KnownRouters) => void): () => void {
    this.#listeners.set(name, listener)
    listener({ routers: [] })
    return () => void this.#listeners.delete(name)
  }

  discover(name: string, ...addresses: string[]): void {
    this.#listeners.get(name)?.({ routers: addresses.map(ip) })
  }

  fail(name: string, problem: string): void {
    this.#listeners.get(name)?.({ routers: [], problem })
  }
}
