/** The speaker's BGP part: the back end that METALLB_BGP_TYPE selects, and the configuration objects that BGP needs. */
import { LinuxDefaultRoutes, linuxRouterWatch } from '../../adapters/linux/index.ts'
import { linuxStreams } from '../../adapters/linux/sockets/tcp.ts'
import { bfdProfiles, bgpAdvertisements, bgpPeers, configMaps, secrets } from '../../api/index.ts'
import type { BgpMode } from '../../api/parse/index.ts'
import type { SpeakerController } from '../../control/speaker/announce/index.ts'
import { BgpProtocol, FirstRoutes, GatewayPeers, Rib } from '../../control/speaker/bgp/index.ts'
import { FormerConfiguration } from '../../control/speaker/frr-k8s/index.ts'
import type { BgpConfig } from '../../core/config/index.ts'
import type { Interfaces, Membership } from '../../ports/index.ts'
import { Fatal, type Platform } from '../daemon.ts'
import type { ComposeBackend } from './bgp-backend.ts'
import { readDuration, type SpeakerFlags } from './flags.ts'
import { composeFrr } from './frr.ts'
import { composeFrrK8s } from './frr-k8s.ts'
import { composeNative, listenAt } from './native.ts'

const BACKENDS: Readonly<Record<BgpMode, ComposeBackend>> = {
  native: composeNative,
  frr: composeFrr,
  'frr-k8s': composeFrrK8s,
}

/** @throws Fatal for an unknown back end, invalid frr-k8s flags, or an invalid listen address */
export function checkBgpType(flags: SpeakerFlags, type = 'native'): void {
  if (!Object.hasOwn(BACKENDS, type))
    throw new Fatal({ op: 'startup', msg: `unsupported BGP implementation type: ${type}` })
  checkPassThrough(flags, type)
  listenAt(flags)
}

function checkPassThrough(flags: SpeakerFlags, type: string): void {
  if (!flags['frrk8s-secret-passthrough']) return
  const flag = '--frrk8s-secret-passthrough requires'
  if (type !== 'frr-k8s') throw new Fatal({ op: 'startup', error: `${flag} METALLB_BGP_TYPE=frr-k8s` })
  if (flags['frrk8s-namespace'] === '')
    throw new Fatal({ op: 'startup', error: `${flag} --frrk8s-namespace to be set` })
}

/** `type` must have passed `checkBgpType`. */
export function composeBgp(
  platform: Platform<SpeakerFlags>,
  interfaces: Interfaces,
  membership: Membership,
  type = 'native',
) {
  const { flags, kube, log, informers, namespace, clock } = platform
  const node = flags['node-name']
  const rib = new Rib()
  const frrNamespace = flags['frrk8s-namespace'] || namespace
  const former = type === 'frr-k8s' ? undefined : new FormerConfiguration({ node, frrNamespace, kube, clock, log })
  const { backend, tasks, daemon, ...composition } = BACKENDS[type as BgpMode](platform, rib, interfaces, former)
  const gateways = new GatewayPeers({ ...platform, node, interfaces, openRoutes: () => new LinuxDefaultRoutes() })
  const testPorts = { streams: linuxStreams, clock, routerWatch: linuxRouterWatch }
  const bgp = new BgpProtocol({ node, clock, log, rib, backend, membership, watches: informers, gateways, testPorts })
  const timeoutMs = readDuration(flags, 'bgp-ready-timeout')
  const firstRoutes = new FirstRoutes({ timeoutMs, routes: rib, backend, daemon, clock, log })
  const sources = {
    peers: informers.of(bgpPeers, { namespace }),
    bgpAdvertisements: informers.of(bgpAdvertisements, { namespace }),
    bfdProfiles: informers.of(bfdProfiles, { namespace }),
    secrets: informers.of(secrets, { namespace }),
    configMaps: informers.of(configMaps, { namespace }),
  }
  return {
    ...composition,
    bgp,
    firstRoutes,
    former,
    sources,
    tasks: [...(former ? [former] : []), ...tasks, firstRoutes],
  }
}

interface PeerUsers {
  readonly bgp: Pick<BgpProtocol, 'resolve' | 'setPeers' | 'complete'>
  readonly firstRoutes: Pick<FirstRoutes, 'expect'>
  readonly former?: FormerConfiguration
}

/**
 * Returns a function that applies the configured peers. The routes are complete when all Services have been processed
 * with a BGP configuration. That may be late, because a speaker starts without one while a BGPAdvertisement is invalid.
 */
export function followPeers(
  { bgp, firstRoutes, former }: PeerUsers,
  announcing: Pick<SpeakerController, 'whenLoaded' | 'whenIdle'>,
): (config: BgpConfig) => void {
  let isLoaded = false
  let hadAllPeers = false
  let released: Promise<void> | undefined
  void announcing.whenLoaded().then(() => {
    isLoaded = true
  })
  return config => {
    const isFirst = released === undefined
    // A routing daemon may still have these sessions from the previous speaker, and no valid peer waits for routes.
    if (isFirst && config.peers.length === 0 && config.invalidPeers !== undefined) return
    released ??= former?.whenReleased(bgp.resolve(config)) ?? Promise.resolve()
    const applied = released.then(() => bgp.setPeers(config))
    if (hadAllPeers) return
    hadAllPeers = config.invalidPeers === undefined
    const processed = Promise.all([applied, isLoaded ? announcing.whenIdle() : announcing.whenLoaded()])
    const complete = processed.then(() => (isFirst ? bgp.complete() : undefined))
    // An invalid peer has stopped the rollout. That must not go on before the repaired peer has the routes.
    if (hadAllPeers && config.peers.length > 0) firstRoutes.expect(complete)
  }
}
