/** The parts of the speaker that its features build on: caches, membership, responder and the two protocols. */
import { readFileSync } from 'node:fs'
import { type Exclusions, exclusionsOf, LinuxLayer2Responder, NO_EXCLUSIONS } from '../../adapters/linux/index.ts'
import { systemPortProbe } from '../../adapters/system/port-probe.ts'
import { parseYaml } from '../../adapters/system/yaml.ts'
import { SpeakerNodes } from '../../control/shared/node-verdict/index.ts'
import { Fatal, type Platform } from '../daemon.ts'
import { StateAnnotations } from '../feature.ts'
import { composeBgp } from './bgp.ts'
import { cachesOf } from './caches.ts'
import { readDuration, type SpeakerFlags } from './flags.ts'
import { readHealthAddress } from './health-address.ts'
import { composeLayer2 } from './layer2.ts'
import { composeMembership } from './membership.ts'
import { responderWorkerUrl } from './responder-worker-url.ts'

const EXCLUSIONS = '/etc/metallb/excludel2.yaml'

export type SpeakerParts = Readonly<Awaited<ReturnType<typeof composeParts>>>

/** @throws Fatal */
export async function composeParts(platform: Platform<SpeakerFlags>) {
  const { flags, log, metrics, clock } = platform
  const exclusions = await readExclusions()
  const excludes = (name: string) => exclusions.some(pattern => pattern.test(name))
  const membershipSide = composeMembership(platform)
  const { membership, heartbeatTask } = membershipSide
  const responder = new LinuxLayer2Responder({
    worker: responderWorkerUrl,
    ...(heartbeatTask && { coScheduledTask: heartbeatTask }),
    log,
    metrics,
    clock,
    exclusions,
    debug: log.level === 'debug' || log.level === 'all',
    realtime: true,
    refreshMs: readDuration(flags, 'gratuitous-arp-interval'),
    arpFramesPerSecond: flags['arp-frames-per-second'],
  })
  const bgpSide = composeBgp(platform, responder, membership, process.env.METALLB_BGP_TYPE)
  const caches = cachesOf(platform.informers, platform.namespace, flags['node-name'])
  const bindAddress = membershipSide.watchAddress?.(responder)
  const verdicts = new SpeakerNodes({
    node: flags['node-name'],
    membership,
    nodes: caches.nodes,
    portProbe: systemPortProbe,
    kubeProxyPort: readHealthAddress(flags)?.port,
    clock,
    log,
  })
  const layer2Side = composeLayer2(platform, {
    responder,
    membership,
    verdicts,
    services: caches.services,
    excludes,
    hasLostAddress: () => bindAddress?.isLost ?? false,
  })
  return {
    ...platform,
    node: flags['node-name'],
    caches,
    annotations: new StateAnnotations(),
    membership,
    membershipSide,
    verdicts,
    bindAddress,
    subnets: membershipSide.watchSubnets?.(responder, excludes),
    responder,
    excludes,
    bgpSide,
    layer2Side,
  }
}

async function readExclusions(): Promise<Exclusions> {
  try {
    return exclusionsOf(await parseYaml(readFileSync(EXCLUSIONS, 'utf8')))
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return NO_EXCLUSIONS
    throw new Fatal({ op: 'startup', error, msg: 'failed to parse announcedInterfacesToExclude from configMap' })
  }
}
