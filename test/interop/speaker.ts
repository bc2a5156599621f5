/** The BGP part of a speaker in this process, with real sockets and clock. */
import { LinuxDefaultRoutes } from '../../src/adapters/linux/index.ts'
import { linuxStreams } from '../../src/adapters/linux/sockets/tcp.ts'
import { systemClock as clock } from '../../src/adapters/system/clock.ts'
import { systemRandom as random } from '../../src/adapters/system/random.ts'
import { BgpProtocol, GatewayPeers, NativeSessions, Rib, type Routers } from '../../src/control/speaker/bgp/index.ts'
import type { ServiceRoute } from '../../src/core/announcement/index.ts'
import type { BfdProfile, ConfiguredPeer, Peer } from '../../src/core/config/index.ts'
import { type Address, parseAddress, parsePrefix } from '../../src/core/ip/index.ts'
import type { Interfaces, Liveness } from '../../src/ports/index.ts'
import { FakeRecorder } from '../../src/testing/kubernetes/fake-kube.ts'
import { anInterface, FakeInterfaces } from '../../src/testing/speaker/fake-speaker.ts'
import { FakeLog } from '../../src/testing/system/fake-log.ts'
import { FakeMetrics } from '../../src/testing/system/fake-metrics.ts'
import { OURS, THEIRS } from '../framework/routers/router.ts'

export function aPeer(over: 'ipv4' | 'ipv6', change: Partial<Peer> = {}): Peer {
  return {
    name: 'tor',
    myAsn: 64500,
    remoteAs: 64501,
    endpoint: { address: parseAddress(THEIRS[over])! },
    port: 179,
    holdMs: 9000,
    nodeSelectors: [],
    gracefulRestart: false,
    ebgpMultiHop: false,
    disableMP: false,
    dualStackAddressFamily: true,
    ...change,
  }
}

/** A detection time of 150 ms. */
export const FAST: BfdProfile = {
  name: 'fast',
  receiveIntervalMs: 50,
  transmitIntervalMs: 50,
  echoMode: false,
  passiveMode: false,
}

export interface SpeakerOptions {
  /** False for a speaker that has just started and does not know all Services yet. */
  readonly complete?: boolean
  /** Whether routers can connect to port 179. */
  readonly listens?: boolean
  /** Default: all. */
  readonly listenAddress?: Address
  /** Default: eth0 with both of our addresses. */
  readonly interfaces?: Interfaces
  readonly routers?: Routers
  readonly liveness?: Liveness
}

export class BgpSpeaker {
  readonly log = new FakeLog()
  readonly metrics = new FakeMetrics()
  readonly native: NativeSessions
  readonly protocol: BgpProtocol

  constructor(options: SpeakerOptions = {}) {
    const { complete = true, listens = false, interfaces = usualInterfaces(), routers, liveness } = options
    const { log, metrics } = this
    const seams = { clock, random, streams: linuxStreams, interfaces, metrics, recorder: new FakeRecorder(), log }
    const rib = new Rib()
    const context = {
      node: 'node-a',
      namespace: 'metallb-system',
      ...(listens && { listenAt: { port: 179, address: options.listenAddress } }),
      ...(routers && { routers }),
      ...(liveness && { liveness }),
      ...seams,
    }
    this.native = new NativeSessions(context, rib)
    const gateways = new GatewayPeers({ ...context, openRoutes: () => new LinuxDefaultRoutes() })
    this.protocol = new BgpProtocol({ node: 'node-a', clock, log, rib, backend: this.native, gateways })
    if (complete) this.protocol.complete()
  }

  peer(...peers: ConfiguredPeer[]): void {
    this.protocol.setPeers({ peers, bfdProfiles: [FAST] })
  }

  /** Announces a Service with these prefixes. Without prefixes it is withdrawn. */
  announce(service: string, ...prefixes: string[]): Promise<void> {
    return this.announceWith({}, service, ...prefixes)
  }

  async announceWith(options: Partial<ServiceRoute>, service: string, ...prefixes: string[]) {
    const routes = prefixes.map(text => ({
      advertisement: 'ad',
      peers: 'all' as const,
      communities: [{ kind: 'standard' as const, parts: [64500, 7] as const }],
      ...options,
      prefix: parsePrefix(text)!,
    }))
    if (routes.length > 0) this.protocol.setBalancer(service, { pool: 'p', addresses: [], routes })
    else this.protocol.deleteBalancer(service)
    await this.protocol.commit()
  }

  /** The reasons or errors in the log lines with this message. */
  logged(msg: string): string[] {
    const lines = this.log.lines.filter(({ fields }) => fields.msg === msg)
    return lines.map(({ fields }) => String(fields.reason ?? fields.error ?? ''))
  }

  get updates(): number {
    return this.metrics.series.get(`metallb_bgp_updates_total{peer="${THEIRS.ipv4}:179"}`) ?? 0
  }
}

function usualInterfaces(): Interfaces {
  const interfaces = new FakeInterfaces()
  const addresses = [OURS.ipv4, OURS.ipv6].map(text => ({
    address: parseAddress(text)!,
    length: text.includes(':') ? 64 : 24,
  }))
  interfaces.set(anInterface('eth0', { addresses }))
  return interfaces
}
