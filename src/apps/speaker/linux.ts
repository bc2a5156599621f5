/** The sockets and threads of a speaker on Linux. */
import { readFileSync } from 'node:fs'
import {
  type Exclusions,
  exclusionsOf,
  LinuxHeartbeats,
  type LinuxLayer2Options,
  LinuxLayer2Responder,
  NO_EXCLUSIONS,
  shareProbePort,
} from '../../adapters/linux/index.ts'
import { systemPortProbe } from '../../adapters/system/port-probe.ts'
import { systemStreams } from '../../adapters/system/tcp.ts'
import { openUdp } from '../../adapters/system/udp.ts'
import { parseYaml } from '../../adapters/system/yaml.ts'
import { Fatal, type Platform } from '../daemon.ts'
import { composeBgpMode } from './bgp-modes.ts'
import type { SpeakerFlags } from './flags.ts'
import type { Host } from './platform.ts'
import { responderWorkerUrl } from './responder-worker-url.ts'

const EXCLUSIONS = '/etc/metallb/excludel2.yaml'

/** @throws Fatal */
export async function linuxHost(platform: Platform<SpeakerFlags>): Promise<Host> {
  const { log, metrics, clock } = platform
  const exclusions = await readExclusions()
  let coScheduledTask: LinuxLayer2Options['coScheduledTask']
  return {
    streams: systemStreams,
    portProbe: systemPortProbe,
    excludes: name => exclusions.some(pattern => pattern.test(name)),
    openUdp,
    createHeartbeats(options) {
      const heartbeats = new LinuxHeartbeats(options)
      coScheduledTask = () => taskDataOf(heartbeats, platform)
      return heartbeats
    },
    createResponder: timing =>
      new LinuxLayer2Responder({
        ...timing,
        worker: responderWorkerUrl,
        coScheduledTask,
        exclusions,
        debug: log.level === 'debug' || log.level === 'all',
        log,
        metrics,
        clock,
      }),
    createBgp: (routes, interfaces) => composeBgpMode(platform, routes, interfaces, process.env.METALLB_BGP_TYPE),
    restart: () => process.kill(process.pid, 'SIGTERM'),
  }
}

/** The heartbeats include the watchdog of the main thread, so their thread may answer liveness probes. */
function taskDataOf(heartbeats: LinuxHeartbeats, { probes }: Platform<SpeakerFlags>) {
  const { data, transfer } = heartbeats.taskData()
  const healthz = shareProbePort(probes.server)
  return { data: { ...data, healthz }, transfer: [...transfer, healthz.port] }
}

async function readExclusions(): Promise<Exclusions> {
  try {
    return exclusionsOf(await parseYaml(readFileSync(EXCLUSIONS, 'utf8')))
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return NO_EXCLUSIONS
    throw new Fatal({ op: 'startup', error, msg: 'failed to parse announcedInterfacesToExclude from configMap' })
  }
}
