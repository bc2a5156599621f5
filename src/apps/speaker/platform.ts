/** What a speaker is built on. The daemon has Kubernetes and Linux (`linux.ts`), the simulation has its own. */
import type { Informers } from '../../adapters/kube/index.ts'
import type { LinuxHeartbeatOptions, LinuxHeartbeats } from '../../adapters/linux/index.ts'
import type { BgpOptions, Routes } from '../../control/speaker/bgp/index.ts'
import type { FormerConfiguration } from '../../control/speaker/frr-k8s/index.ts'
import type { Subscribe } from '../../core/collections/listeners.ts'
import type {
  Clock,
  DatagramSocket,
  EventRecorder,
  Heartbeats,
  Interfaces,
  KubeApi,
  Logger,
  Metrics,
  PortProbe,
  Random,
  StreamPort,
  Watches,
} from '../../ports/index.ts'
import type { AnnouncementTiming, ResponderClient } from '../../protocols/node-responder/index.ts'
import type { FoundPod } from '../own-pod.ts'
import type { BackendComposition } from './bgp-backend.ts'
import type { SpeakerFlags } from './flags.ts'

export interface SpeakerPlatform {
  readonly flags: SpeakerFlags
  readonly namespace: string
  readonly pod: Omit<FoundPod, 'hasPlainMetrics'>
  readonly kube: KubeApi & { within(ms: number): KubeApi }
  readonly informers: Pick<Informers, 'of'> & Watches
  readonly recorder: EventRecorder
  readonly metrics: Metrics & { onScrape: Subscribe }
  readonly log: Logger
  readonly clock: Clock
  readonly random: Random
  readonly host: Host
}

/** The sockets and threads of the node. */
export interface Host {
  readonly streams: StreamPort
  readonly portProbe: PortProbe
  /** Whether nothing is to be announced on the interface. */
  readonly excludes: (name: string) => boolean
  openUdp(at: { address: string; port: number }): Promise<DatagramSocket>
  /** They run in the responder's thread. */
  createHeartbeats(
    options: LinuxHeartbeatOptions,
  ): Heartbeats & Partial<Pick<LinuxHeartbeats, 'secrets' | 'pulse' | 'isShortOfCpu'>>
  /** Call it after `createHeartbeats`. */
  createResponder(timing: AnnouncementTiming): ResponderClient
  createBgp(routes: Routes, interfaces: Interfaces): BgpHost
  /** Ends the process, so that kubelet starts it again. */
  restart(): void
}

export interface BgpHost extends BackendComposition, Pick<BgpOptions, 'gateways' | 'testPorts'> {
  readonly former?: FormerConfiguration
}
