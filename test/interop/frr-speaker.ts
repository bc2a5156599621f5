import { systemClock as clock } from '../../src/adapters/system/clock.ts'
import { FrrFiles } from '../../src/adapters/system/frr-files.ts'
import { BgpProtocol, Rib } from '../../src/control/speaker/bgp/index.ts'
import { FrrBackend } from '../../src/control/speaker/frr/index.ts'
import type { ServiceRoute } from '../../src/core/announcement/index.ts'
import type { Community, Peer } from '../../src/core/config/index.ts'
import { parsePrefix } from '../../src/core/ip/index.ts'
import { FakeRecorder } from '../../src/testing/kubernetes/fake-kube.ts'
import { FakeLog } from '../../src/testing/system/fake-log.ts'
import type { FrrPod } from '../framework/routers/frr-pod.ts'
import { FAST } from './speaker.ts'

/** The BGP side of a speaker in FRR mode. */
export class FrrSpeaker {
  readonly log = new FakeLog()
  readonly recorder = new FakeRecorder()
  readonly backend: FrrBackend
  readonly protocol: BgpProtocol
  /** What FRR has refused, and why. */
  readonly refusals: string[] = []

  constructor(pod: FrrPod) {
    const { log, recorder } = this
    const reloader = new FrrFiles({ config: `${pod.volume}/frr.conf`, pidFile: `${pod.volume}/reloader.pid` })
    const rib = new Rib()
    const names = { node: 'node-a', namespace: 'metallb-system', hostname: 'node-a', logLevel: 'informational' }
    this.backend = new FrrBackend({ ...names, debounceMs: 100, reloader, clock, log, recorder }, rib)
    this.backend.onRefusal(why => this.refusals.push(why ?? ''))
    this.protocol = new BgpProtocol({ node: 'node-a', clock, log, rib, backend: this.backend })
  }

  follow(peers: readonly Peer[], extras = '', bfdProfiles = [FAST]): void {
    this.protocol.setPeers({ peers, bfdProfiles, extras })
  }

  announce(service: string, prefix: string, ...communities: Community[]): Promise<void> {
    return this.announceWith({ communities }, service, prefix)
  }

  async announceWith(options: Partial<ServiceRoute>, service: string, prefix: string): Promise<void> {
    const usual = { advertisement: 'ad', peers: 'all' as const, communities: [] }
    const routes = [{ ...usual, ...options, prefix: parsePrefix(prefix)! }]
    this.protocol.setBalancer(service, { pool: 'p', addresses: [], routes })
    await this.protocol.commit()
  }

  async withdraw(service: string): Promise<void> {
    this.protocol.deleteBalancer(service)
    await this.protocol.commit()
  }

  state(): string | undefined {
    return this.protocol.state()[0]?.state
  }
}
